#include "testing/unit/crash_places.h"

#include <algorithm>
#include <cerrno>
#include <string_view>
#include <utility>

#include "sim/core/lists.h"
#include "sim/core/machine/runfiles.h"
#include "sim/core/text.h"
#include "sim/stacks/stuck_threads.h"
#include "testing/unit/engines/body_process.h"

namespace cmapsim {
inline namespace unit {

std::vector<std::string> CrashPlaces(const SharedState& shared) {
  std::vector<std::string> frames =
      SplitLines({shared.crash, std::min<size_t>(shared.crash_size.load(), kCrashCapacity)});
  if (frames.empty()) return {};
  // The dynamic linker names the program by argv[0], which need not be a path.
  for (std::string& frame : frames) {
    const size_t path = frame.find(' ') + 1;
    if (std::string_view(frame).substr(path) == program_invocation_name)
      frame.replace(path, frame.npos, OwnExecutable());
  }
  return DescribeFrames(RootOfFile(PathOfTestHost(), kTestHost) + "/" + std::string(kStackPrinter),
                        std::move(frames));
}

}  // namespace unit
}  // namespace cmapsim
