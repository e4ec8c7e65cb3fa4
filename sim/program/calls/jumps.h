// Defines functions of the C library whose parameters are not known here.
//
//   JUMP_AFTER(puts, "incq counter(%rip)\n", Look)     // void* Look(Jump* jump)
//
// Such a function runs these instructions, and then jumps to `jump->next`, which returns to the
// caller. While that is null it first calls `Look`, and goes to the address that this returns. All
// registers that can hold arguments are saved meanwhile.
#pragma once

#include "sim/host/calls/real_calls.h"

namespace cmapsim::inline program {

struct Jump {
  const char* name;
  void* next;
  void* real;  // the C library's function; null until it is looked up

  [[nodiscard]] void* Real() { return real != nullptr ? real : real = FindNext(name); }
};

}  // namespace cmapsim::program

#define JUMP_AFTER(function, instructions, look)                                     \
  [[gnu::visibility("hidden"), gnu::used]] cmapsim::Jump cmapsim_jump_##function = { \
      #function, nullptr, nullptr};                                                  \
  __asm__(                                                                           \
      ".pushsection .text\n"                                                         \
      ".globl " #function                                                            \
      "\n"                                                                           \
      ".type " #function ", @function\n" #function ":\n" instructions                \
      "mov 8+cmapsim_jump_" #function                                                \
      "(%rip), %r11\n"                                                               \
      "test %r11, %r11; jnz 1f\n"                                                    \
      "push %rax; push %rdi; push %rsi; push %rdx; push %rcx; push %r8; push %r9\n"  \
      "sub $128, %rsp\n"                                                             \
      "movups %xmm0, (%rsp); movups %xmm1, 16(%rsp); movups %xmm2, 32(%rsp)\n"       \
      "movups %xmm3, 48(%rsp); movups %xmm4, 64(%rsp); movups %xmm5, 80(%rsp)\n"     \
      "movups %xmm6, 96(%rsp); movups %xmm7, 112(%rsp)\n"                            \
      "lea cmapsim_jump_" #function                                                  \
      "(%rip), %rdi\n"                                                               \
      "call " #look                                                                  \
      "; mov %rax, %r11\n"                                                           \
      "movups (%rsp), %xmm0; movups 16(%rsp), %xmm1; movups 32(%rsp), %xmm2\n"       \
      "movups 48(%rsp), %xmm3; movups 64(%rsp), %xmm4; movups 80(%rsp), %xmm5\n"     \
      "movups 96(%rsp), %xmm6; movups 112(%rsp), %xmm7\n"                            \
      "add $128, %rsp\n"                                                             \
      "pop %r9; pop %r8; pop %rcx; pop %rdx; pop %rsi; pop %rdi; pop %rax\n"         \
      "1: jmp *%r11\n"                                                               \
      ".size " #function ", .-" #function                                            \
      "\n"                                                                           \
      ".popsection\n");
