// Reports which calls of a program get past the virtual host. Each function of told_calls.inc is
// defined here. It reports that client code called it, and goes on in the C library.
#include <dlfcn.h>

#include "sim/host/machine/caller.h"
#include "sim/program/outside/told.h"

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

struct [[gnu::visibility("hidden")]] ToldCall {
  const char* name;
  void* real;
  bool told;
};

// Returns the C library's function, to which the call goes on.
[[gnu::visibility("hidden"), gnu::used]] void* cmapsim_tell_call(ToldCall* call) {
  if (call->real == nullptr) call->real = dlsym(RTLD_NEXT, call->name);
  if (!InClient() || call->told) return call->real;
  call->told = true;
  TellCall(call->name);
  return call->real;
}

// The arguments of these functions are not known here. So the code saves the registers, restores
// them, and jumps to the C library's function, which returns to the caller. None of the functions
// takes floating-point numbers.
#define TOLD_CALL(function)                                                                        \
  [[gnu::visibility("hidden"), gnu::used]] ToldCall cmapsim_told_##function = {#function, nullptr, \
                                                                               false};             \
  __asm__(                                                                                         \
      ".pushsection .text\n"                                                                       \
      ".globl " #function                                                                          \
      "\n"                                                                                         \
      ".type " #function ", @function\n" #function                                                 \
      ":\n"                                                                                        \
      "push %rax; push %rdi; push %rsi; push %rdx; push %rcx; push %r8; push %r9\n"                \
      "lea cmapsim_told_" #function                                                                \
      "(%rip), %rdi\n"                                                                             \
      "call cmapsim_tell_call\n"                                                                   \
      "mov %rax, %r11\n"                                                                           \
      "pop %r9; pop %r8; pop %rcx; pop %rdx; pop %rsi; pop %rdi; pop %rax\n"                       \
      "jmp *%r11\n"                                                                                \
      ".size " #function ", .-" #function                                                          \
      "\n"                                                                                         \
      ".popsection\n");
#include "sim/program/calls/told_calls.inc"
#undef TOLD_CALL

}  // extern "C"
