// Prints the stacks of a stuck program for a unit test or a fuzzer: see sim/stacks/stuck_threads.h.
//
// `stack_printer --first-of-user "0x1234 /path/of/module"...` prints only the first of these frames
// that is in the user's code, for the SUMMARY line of a fuzzer. With `--frames` it prints a line
// for each of them, for a test that has crashed.

#include <algorithm>
#include <cstdio>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/debug/unwind.h"
#include "sim/core/text.h"
#include "sim/stacks/stuck_threads.h"

namespace cmapsim {
inline namespace debug {
namespace {

// libFuzzer and the sanitizers are linked into the program, and may have line numbers.
bool IsOfFuzzerOrSanitizer(const CallFrame& frame) {
  return frame.source.find("/compiler-rt/") != std::string::npos ||
         frame.source.ends_with("aflpp_driver.c") ||
         BeginsWithOneOf(frame.function,
                         {"fuzzer::", "LLVMFuzzerRunDriver", "cmapsim_", "__asan", "__ubsan",
                          "__sanitizer", "__interceptor", "__wrap_main", "printf_common"});
}

// Formats the frame as the sanitizers do: "/src/nodes.c:17 in main".
std::string FirstFrameOfUser(const std::vector<std::string>& addresses) {
  CallStack stack = StackOf(addresses);
  std::erase_if(stack.frames, &IsOfFuzzerOrSanitizer);
  // A sanitizer's internal functions have ordinary names, so prefer any frame with a line number.
  std::ranges::stable_sort(stack.frames, {}, [](const auto& one) { return one.source.empty(); });
  const CallFrame* const own = stack.OwnFrame();
  if (own == nullptr) return {};
  if (own->source.empty()) return "in " + PlaceOf(*own);
  return own->source + ":" + std::to_string(own->line) + " in " + own->function;
}

std::vector<std::string> LinesOfFrames(const std::vector<std::string>& addresses) {
  CallStack stack = StackOf(addresses);
  // Leave out the innermost frames of the C library, such as those of abort(3).
  const auto first = std::ranges::find_if_not(
      stack.frames, [](const CallFrame& one) { return IsSystemLibrary(BaseNameOf(one.module)); });
  if (first != stack.frames.end()) stack.frames.erase(stack.frames.begin(), first);
  return LinesOf(stack);
}

}  // namespace
}  // namespace debug
}  // namespace cmapsim

int main(int argc, char** argv) {
  if (argc > 1 && argv[1] == std::string_view("--first-of-user")) {
    std::puts(cmapsim::FirstFrameOfUser({argv + 2, argv + argc}).c_str());
    return 0;
  }
  const bool has_frames = argc > 1 && argv[1] == std::string_view("--frames");
  const std::vector<std::string> lines =
      has_frames ? cmapsim::LinesOfFrames({argv + 2, argv + argc})
                 : cmapsim::LinesOf(cmapsim::StuckThreadsIn({argv + 1, argv + argc}));
  for (const std::string& line : lines) std::puts(line.c_str());
}
