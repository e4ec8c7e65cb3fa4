// Counts the calls with which a program writes by stdio. The C library makes the system calls
// itself, so no interposed call would show the progress of a loop that logs the time.
#include "sim/injection/c_library.h"

// OUTPUT(function) counts, and jumps to the C library's function with the caller's registers and
// stack.
#define OUTPUT(function)                                                                \
  __asm__(".lcomm cmapsim_next_" #function ", 8\n.pushsection .text\n.globl " #function \
          "\n.type " #function ", @function\n" #function                                \
          ":\nincq cmapsim_outputs(%rip)\nlea cmapsim_next_" #function                  \
          "(%rip), %r11\n"                                                              \
          "lea 1f(%rip), %r10\njmp cmapsim_jump\n1: .asciz \"" #function "\"\n.popsection");

extern "C" [[gnu::visibility("hidden"), gnu::used]] void* cmapsim_find(const char* name,
                                                                       void** at) {
  return *at = cmapsim::FindNext(name);
}

// Jumps to *r11. While that is null, it first looks up the name at r10.
__asm__(R"(
  .pushsection .text
cmapsim_jump:
  cmpq $0, (%r11); je 1f; jmp *(%r11)
1:
  push %rax; push %rdi; push %rsi; push %rdx; push %rcx; push %r8; push %r9; sub $128, %rsp
  .irp n,0,1,2,3,4,5,6,7; movups %xmm\n, 16*\n(%rsp); .endr
  mov %r10, %rdi; mov %r11, %rsi; call cmapsim_find; mov %rax, %r11
  .irp n,0,1,2,3,4,5,6,7; movups 16*\n(%rsp), %xmm\n; .endr
  add $128, %rsp; pop %r9; pop %r8; pop %rcx; pop %rdx; pop %rsi; pop %rdi; pop %rax
  jmp *%r11
  .popsection
)");

OUTPUT(printf)
OUTPUT(vprintf)
OUTPUT(fprintf)
OUTPUT(vfprintf)
OUTPUT(dprintf)
OUTPUT(vdprintf)
OUTPUT(__printf_chk)
OUTPUT(__vprintf_chk)
OUTPUT(__fprintf_chk)
OUTPUT(__vfprintf_chk)
OUTPUT(__dprintf_chk)
OUTPUT(__vdprintf_chk)
OUTPUT(puts)
OUTPUT(fputs)
OUTPUT(fputs_unlocked)
OUTPUT(putchar)
OUTPUT(putc)
OUTPUT(fputc)
OUTPUT(fwrite)
OUTPUT(fwrite_unlocked)
OUTPUT(perror)
