// Replaces longjmp(3) and similar functions, so that a body cannot jump to frames of the test
// program.
//
// Assertions of many C frameworks jump back to their runner. The process of a body has a copy of
// the runner's frames. There it would go on with the next test.
#include <dlfcn.h>

#include <csetjmp>
#include <cstdint>

#include "testing/unit/body.h"
#include "testing/unit/engines/test_engine.h"

namespace cmapsim {
inline namespace unit {
namespace {

// glibc keeps the stack pointer at this place, disguised (PTR_MANGLE in its sysdep.h).
uintptr_t StackOf(const __jmp_buf_tag* buffer) {
  constexpr int kStackPointer = 6;
  auto stack = static_cast<uintptr_t>(buffer->__jmpbuf[kStackPointer]);
  __asm__("ror $17, %0\n\txor %%fs:0x30, %0" : "+r"(stack));
  return stack;
}

[[noreturn]] void Jump(const char* name, __jmp_buf_tag* buffer, int value) {
  Body* const body = Body::Current();
  if (body != nullptr && CallerInBody() == Caller::kClient && body->JumpLeavesBody(StackOf(buffer)))
    body->EndAfterLongjmp();
  using Function = void (*)(__jmp_buf_tag*, int);
  reinterpret_cast<Function>(dlsym(RTLD_NEXT, name))(buffer, value);
  __builtin_unreachable();
}

}  // namespace
}  // namespace unit
}  // namespace cmapsim

extern "C" {

void longjmp(__jmp_buf_tag* buffer, int value) noexcept { cmapsim::Jump("longjmp", buffer, value); }
void _longjmp(__jmp_buf_tag* buffer, int value) noexcept {
  cmapsim::Jump("_longjmp", buffer, value);
}
void siglongjmp(__jmp_buf_tag* buffer, int value) noexcept {
  cmapsim::Jump("siglongjmp", buffer, value);
}
void __longjmp_chk(__jmp_buf_tag* buffer, int value) {
  cmapsim::Jump("__longjmp_chk", buffer, value);
}

}  // extern "C"
