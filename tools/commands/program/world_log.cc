#include "tools/commands/program/world_log.h"

#include <cstdint>

#include "sim/core/files/read_file.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace tools {
namespace {

std::string_view TakeLogLine(std::string_view& log) {
  std::string_view line = TakeTo(log, "\n");
  if (line.ends_with('\r')) line.remove_suffix(1);
  return line;
}

}  // namespace

ErrorOr<std::string> ReadWorldLog(const std::string& path) {
  auto log = ReadFile(path);
  if (!log) return log;
  std::string_view rest = *log;
  if (ParseNumber<int64_t>(TakeTo(rest, " ")) && ParseNumber<int64_t>(TakeTo(rest, " ")))
    return log;
  return Error("line 1 is not a system call; expected a file written by --world-log");
}

std::string FirstDifference(std::string_view earlier, std::string_view log) {
  const auto shown = [](std::string_view call) {
    return call.empty() ? std::string("no more calls") : std::string(call);
  };
  for (uint64_t number = 1; !earlier.empty() || !log.empty(); ++number) {
    const std::string_view then = TakeLogLine(earlier);
    const std::string_view call = TakeLogLine(log);
    if (then == call) continue;
    return "call " + std::to_string(number) +
           " is the first that differs\n  earlier:  " + shown(then) +
           "\n  this run: " + shown(call);
  }
  return {};
}

}  // namespace tools
}  // namespace cmapsim
