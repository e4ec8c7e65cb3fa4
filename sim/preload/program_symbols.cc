// Programs that look up corosync's functions themselves, as Python's ctypes does, get functions
// that write a trace (program_calls.cc).
//
// The result of dlsym(3) depends on its caller, which it finds by the return address. So this dlsym
// jumps to the C library's, with the stack as the caller left it.
#include <dlfcn.h>

#include <optional>
#include <string_view>

#include "sim/core/text.h"
#include "sim/preload/program_calls.h"
#include "sim/runtime/calls/functions.h"

extern "C" {
__attribute__((visibility("hidden"))) void* (*cmapsim_real_dlsym)(void*, const char*) = nullptr;
__attribute__((visibility("hidden"), used)) void* cmapsim_own_symbol(void* handle,
                                                                     const char* name);
}

asm(R"(
  .text
  .globl dlsym
  .type dlsym, @function
dlsym:
  push %rdi
  push %rsi
  sub $8, %rsp
  call cmapsim_own_symbol
  add $8, %rsp
  pop %rsi
  pop %rdi
  test %rax, %rax
  jnz 1f
  jmp *cmapsim_real_dlsym(%rip)
1:
  ret
  .size dlsym, . - dlsym
)");

// Returns null if the C library's dlsym must answer.
void* cmapsim_own_symbol(void* handle, const char* name) {
  if (cmapsim_real_dlsym == nullptr) {
    void* const real = dlvsym(RTLD_NEXT, "dlsym", "GLIBC_2.2.5");
    cmapsim_real_dlsym = reinterpret_cast<decltype(cmapsim_real_dlsym)>(real);
  }
  const bool special = handle == RTLD_DEFAULT || handle == RTLD_NEXT;
  const auto library = special || name == nullptr ? std::nullopt : cmapsim::LibraryOf(name);
  if (!library) return nullptr;
  void* const function = cmapsim_real_dlsym(handle, name);
  Dl_info module = {};
  if (function == nullptr || dladdr(function, &module) == 0) return nullptr;
  const std::string_view file = cmapsim::FileOf(*library);
  const std::string_view without_version = file.substr(0, file.rfind('.'));
  if (!cmapsim::BaseNameOf(module.dli_fname).starts_with(without_version)) return nullptr;
  void* const own = cmapsim_real_dlsym(RTLD_DEFAULT, name);
  if (own == nullptr || own == function) return nullptr;
  cmapsim::RememberFunction(name, function);
  return own;
}
