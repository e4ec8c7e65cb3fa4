#include "sim/preload/facts/crash_record.h"

#include <dlfcn.h>
#include <ucontext.h>
#include <unwind.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>
#include <cstring>
#include <iterator>

namespace cmapsim {
inline namespace preload {
namespace {

constexpr int kMostFrames = 40;

// `returns`: the address is a return address, which is after the call itself.
void AppendFrame(SharedState& shared, const void* address, bool returns, size_t& size) {
  Dl_info module = {};
  if (dladdr(address, &module) == 0 || module.dli_fname == nullptr) return;
  const auto offset = static_cast<uint64_t>(static_cast<const char*>(address) -
                                            static_cast<const char*>(module.dli_fbase));
  const size_t name_size = std::strlen(module.dli_fname);
  if (size + name_size + 24 > kCrashCapacity) return;
  char* at = shared.crash + size;
  *at++ = '0';
  *at++ = 'x';
  at = std::to_chars(at, at + 17, offset - (returns ? 1 : 0), 16).ptr;
  *at++ = ' ';
  std::memcpy(at, module.dli_fname, name_size);
  at += name_size;
  *at++ = '\n';
  size = static_cast<size_t>(at - shared.crash);
}

// The base address of the module that contains `address`.
void* ModuleOf(const void* address) {
  Dl_info module = {};
  return dladdr(address, &module) == 0 ? nullptr : module.dli_fbase;
}

}  // namespace

void RecordFrames(SharedState& shared, const void* context) {
  void* const where = reinterpret_cast<void*>(  // NOLINT(performance-no-int-to-ptr)
      static_cast<const ucontext_t*>(context)->uc_mcontext.gregs[REG_RIP]);
  std::array<void*, kMostFrames> frames;
  int count = 0;
  const auto visit = [&](_Unwind_Context* frame) {
    frames[static_cast<size_t>(count++)] = reinterpret_cast<void*>(_Unwind_GetIP(frame));
    return count < kMostFrames ? _URC_NO_REASON : _URC_END_OF_STACK;
  };
  _Unwind_Backtrace([](_Unwind_Context* frame,
                       void* given) { return (*static_cast<decltype(&visit)>(given))(frame); },
                    const_cast<void*>(static_cast<const void*>(&visit)));
  // Leave out the frames of this handler, those of the callers of main or of the thread's function,
  // and any frame of this library in between.
  void* const own = ModuleOf(reinterpret_cast<const void*>(&RecordFrames));
  const auto is_own = [own](const void* frame) { return ModuleOf(frame) == own; };
  auto end = frames.begin() + count;
  auto frame = std::find(frames.begin(), end, where);
  const auto last_own =
      std::find_if(std::make_reverse_iterator(end), std::make_reverse_iterator(frame), is_own);
  if (last_own.base() != frame) end = last_own.base() - 1;
  size_t size = 0;
  AppendFrame(shared, where, false, size);
  if (frame != end) ++frame;
  for (; frame != end; ++frame) {
    if (!is_own(*frame)) AppendFrame(shared, *frame, true, size);
  }
  shared.crash_size.store(static_cast<uint32_t>(size), std::memory_order_release);
}

}  // namespace preload
}  // namespace cmapsim
