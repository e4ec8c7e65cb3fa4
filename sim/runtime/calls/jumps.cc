#include "sim/runtime/calls/jumps.h"

#include <csetjmp>

#include "sim/injection/c_library.h"
#include "sim/runtime/calls/wrapper.h"

namespace cmapsim {
inline namespace runtime {
namespace {

using JumpFunction = void (*)(__jmp_buf_tag* buffer, int value);

struct NextJumps {
  JumpFunction plain = NextFunction{"longjmp"};
  JumpFunction without_mask = NextFunction{"_longjmp"};
  JumpFunction with_mask = NextFunction{"siglongjmp"};
  JumpFunction checked = NextFunction{"__longjmp_chk"};
};

// Most jumps come from signal handlers, in which dlsym(3) is not safe.
[[gnu::constructor]] void FindNextJumps() { static_cast<void>(RealOf<NextJumps>()); }

// glibc keeps the stack pointer at this place, disguised (PTR_MANGLE in its sysdep.h).
uintptr_t StackOfJump(const __jmp_buf_tag* buffer) {
  constexpr int kStackPointer = 6;
  auto stack = static_cast<uintptr_t>(buffer->__jmpbuf[kStackPointer]);
  __asm__("ror $17, %0\n\txor %%fs:0x30, %0" : "+r"(stack));
  return stack;
}

[[noreturn]] void Jump(JumpFunction NextJumps::*next, __jmp_buf_tag* buffer, int value) {
  const uintptr_t stack = StackOfJump(buffer);
  if (g_before_jump != nullptr) g_before_jump(stack);
  CallWrapper::BeforeJump(stack);
  (RealOf<NextJumps>().*next)(buffer, value);
  __builtin_unreachable();
}

}  // namespace
}  // namespace runtime
}  // namespace cmapsim

using namespace cmapsim;  // NOLINT(google-build-using-namespace): the C library's names follow

extern "C" {

void longjmp(__jmp_buf_tag* buffer, int value) noexcept { Jump(&NextJumps::plain, buffer, value); }
void _longjmp(__jmp_buf_tag* buffer, int value) noexcept {
  Jump(&NextJumps::without_mask, buffer, value);
}
void siglongjmp(__jmp_buf_tag* buffer, int value) noexcept {
  Jump(&NextJumps::with_mask, buffer, value);
}
void __longjmp_chk(__jmp_buf_tag* buffer, int value) { Jump(&NextJumps::checked, buffer, value); }

}  // extern "C"
