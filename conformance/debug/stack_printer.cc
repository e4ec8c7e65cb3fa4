// Prints the stacks of a stuck program for a unit test or a fuzzer: see sim/stacks/stuck_threads.h.
//
// `stack_printer --first-of-user "0x1234 /path/of/module"...` prints only the first of these frames
// that is in the user's code, for the SUMMARY line of a fuzzer.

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

}  // namespace
}  // namespace debug
}  // namespace cmapsim

int main(int argc, char** argv) {
  if (argc > 1 && argv[1] == std::string_view("--first-of-user")) {
    std::puts(cmapsim::FirstFrameOfUser({argv + 2, argv + argc}).c_str());
    return 0;
  }
  for (const std::string& line : cmapsim::LinesOf(cmapsim::StuckThreadsIn({argv + 1, argv + argc})))
    std::puts(line.c_str());
}
