#include "testing/fuzz/stacks/frames.h"

#include <dlfcn.h>
#include <link.h>
#include <unwind.h>

#include <cstdio>
#include <filesystem>
#include <span>
#include <utility>
#include <vector>

#include "sim/core/machine/runfiles.h"
#include "sim/host/process/interposers.h"
#include "sim/stacks/stuck_threads.h"

namespace cmapsim {
inline namespace fuzz {

std::string OffsetAndFileOf(const void* code) {
  Dl_info info = {};
  link_map* file = nullptr;
  if (dladdr1(code, &info, reinterpret_cast<void**>(&file), RTLD_DL_LINKMAP) == 0) return {};
  std::array<char, 24> offset;
  std::snprintf(offset.data(), offset.size(), "0x%tx ",
                static_cast<const char*>(code) - static_cast<const char*>(info.dli_fbase));
  std::error_code error;
  const char* const path = *file->l_name == '\0' ? "/proc/self/exe" : file->l_name;
  return offset.data() + std::filesystem::canonical(path, error).string();
}

Frames Frames::OfThisThread() {
  Frames frames;
  const auto add = [](_Unwind_Context* context, void* given) {
    Frames& all = *static_cast<Frames*>(given);
    int is_exact = 0;  // otherwise it is a return address, which may belong to the next line
    const uintptr_t address = _Unwind_GetIPInfo(context, &is_exact);
    // NOLINTNEXTLINE(performance-no-int-to-ptr)
    all.Add(reinterpret_cast<const void*>(is_exact != 0 ? address : address - 1));
    return all.count < all.instructions.size() ? _URC_NO_REASON : _URC_END_OF_STACK;
  };
  _Unwind_Backtrace(add, &frames);
  return frames;
}

std::string FirstFrameOfUser(const Frames& frames) {
  std::vector<std::string> places;
  const std::string own = PathOfFuzzHost();
  for (const void* const code : std::span(frames.instructions).first(frames.count)) {
    const std::string frame = OffsetAndFileOf(code);
    if (!frame.empty() && !frame.ends_with(own)) places.push_back(frame);
  }
  return DescribeFirstFrameOfUser(PathOfStackPrinter(), std::move(places));
}

std::string DescribeFrameOfUser(std::string_view place) {
  return DescribeFirstFrameOfUser(PathOfStackPrinter(), {std::string(place)});
}

std::string PathOfFuzzHost() {
  const std::string frame = OffsetAndFileOf(reinterpret_cast<const void*>(&PathOfFuzzHost));
  return frame.substr(frame.find(' ') + 1);
}

std::string PathOfStackPrinter() {
  return RootOfFile(PathOfFuzzHost(), kFuzzHost) + "/" + std::string(kStackPrinter);
}

}  // namespace fuzz
}  // namespace cmapsim
