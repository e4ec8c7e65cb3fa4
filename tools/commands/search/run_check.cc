#include "tools/commands/search/run_check.h"

#include <unistd.h>

#include <vector>

#include "sim/core/machine/memory_file.h"
#include "sim/core/process/process.h"

namespace cmapsim {
inline namespace tools {
namespace {

// A check that hangs must not hang the search.
constexpr const char* kSeconds = "60";
constexpr int kTimedOut = 124;  // the status of timeout(1)

// Any process that the check starts can open this path.
std::string Variable(const std::string& name, const MemoryFile& file) {
  return name + "=/proc/" + std::to_string(getpid()) + "/fd/" + std::to_string(file.fd());
}

std::string LastLine(std::string text) {
  while (text.ends_with('\n')) text.pop_back();
  return text.substr(text.rfind('\n') + 1);
}

}  // namespace

std::string RunCheck::operator()(const ProgramOutcome& run) const {
  const MemoryFile output("cmapsim-output");
  const MemoryFile errors("cmapsim-errors");
  const MemoryFile keys("cmapsim-keys");
  const MemoryFile trace("cmapsim-trace");
  if (!output.Fill(run.output) || !errors.Fill(run.errors) || !keys.Fill(run.keys) ||
      !trace.Fill(run.trace)) {
    return "there is no memory for the files of the check";
  }
  const auto ended = RunToEnd({"timeout", kSeconds, "sh", "-c", "exec 2>&1\n" + command_},
                              {Variable("CMAPSIM_OUTPUT", output),
                               Variable("CMAPSIM_ERRORS", errors), Variable("CMAPSIM_KEYS", keys),
                               Variable("CMAPSIM_TRACE", trace), "CMAPSIM_ENDING=" + run.ending});
  if (!ended) return "the check cannot be started";
  if (ended->status == 0) return {};
  if (ended->status == kTimedOut) return std::string("the check did not end within 60 s");
  const std::string said = LastLine(ended->output);
  return "the check ended with status " + std::to_string(ended->status) +
         (said.empty() ? "" : ": " + said);
}

}  // namespace tools
}  // namespace cmapsim
