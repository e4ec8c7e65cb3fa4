// Counts the calls with which a program writes by stdio. The C library makes the system calls
// itself, so no interposed call shows that a loop gets on which writes a log with times.
//
// The arguments of these functions are not known here, and some are floating-point numbers. So the
// code saves all registers that can hold arguments while it looks up the C library's function. Then
// it jumps there.
#include "sim/host/calls/real_calls.h"

extern "C" {

struct [[gnu::visibility("hidden")]] OutputCall {
  const char* name;
  void* real;
};

[[gnu::visibility("hidden"), gnu::used]] void cmapsim_find_output(OutputCall* call) {
  call->real = cmapsim::FindNext(call->name);
}

#define OUTPUT(function)                                                                      \
  [[gnu::visibility("hidden"), gnu::used]] OutputCall cmapsim_output_##function = {#function, \
                                                                                   nullptr};  \
  __asm__(                                                                                    \
      ".pushsection .text\n"                                                                  \
      ".globl " #function                                                                     \
      "\n"                                                                                    \
      ".type " #function ", @function\n" #function                                            \
      ":\n"                                                                                   \
      "incq cmapsim_outputs(%rip)\n"                                                          \
      "cmpq $0, 8+cmapsim_output_" #function                                                  \
      "(%rip)\n"                                                                              \
      "jne 1f\n"                                                                              \
      "push %rax; push %rdi; push %rsi; push %rdx; push %rcx; push %r8; push %r9\n"           \
      "sub $128, %rsp\n"                                                                      \
      "movups %xmm0, (%rsp); movups %xmm1, 16(%rsp); movups %xmm2, 32(%rsp)\n"                \
      "movups %xmm3, 48(%rsp); movups %xmm4, 64(%rsp); movups %xmm5, 80(%rsp)\n"              \
      "movups %xmm6, 96(%rsp); movups %xmm7, 112(%rsp)\n"                                     \
      "lea cmapsim_output_" #function                                                         \
      "(%rip), %rdi\n"                                                                        \
      "call cmapsim_find_output\n"                                                            \
      "movups (%rsp), %xmm0; movups 16(%rsp), %xmm1; movups 32(%rsp), %xmm2\n"                \
      "movups 48(%rsp), %xmm3; movups 64(%rsp), %xmm4; movups 80(%rsp), %xmm5\n"              \
      "movups 96(%rsp), %xmm6; movups 112(%rsp), %xmm7\n"                                     \
      "add $128, %rsp\n"                                                                      \
      "pop %r9; pop %r8; pop %rcx; pop %rdx; pop %rsi; pop %rdi; pop %rax\n"                  \
      "1: jmp *8+cmapsim_output_" #function                                                   \
      "(%rip)\n"                                                                              \
      ".size " #function ", .-" #function                                                     \
      "\n"                                                                                    \
      ".popsection\n");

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

}  // extern "C"
