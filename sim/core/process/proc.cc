#include "sim/core/process/proc.h"

#include <dirent.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>

#include "sim/core/process/files.h"
#include "sim/core/real_machine.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace core {

std::vector<int> NumberedEntriesOf(const std::string& directory) {
  std::vector<int> numbers;
  DIR* const stream = opendir(directory.c_str());
  if (stream == nullptr) return numbers;
  while (const dirent* const entry = readdir(stream)) {
    if (const auto number = ParseNumber<int>(entry->d_name)) numbers.push_back(*number);
  }
  closedir(stream);
  return numbers;
}

std::vector<std::string> ThreadsOf(pid_t pid) {
  std::vector<std::string> threads;
  const std::string tasks = ProcOf(pid) + "/task/";
  for (const int thread : NumberedEntriesOf(tasks))
    threads.push_back(tasks + std::to_string(thread));
  return threads;
}

std::string FieldOf(const std::string& path, std::string_view name) {
  const std::string text = ReadWhole(path).value_or("");
  for (std::string_view rest = text; !rest.empty();) {
    const std::string_view line = TakeTo(rest, "\n");
    if (!line.starts_with(name)) continue;
    return std::string(
        line.substr(std::min(line.find_first_not_of(" \t", name.size()), line.size())));
  }
  return {};
}

std::vector<int64_t> NumbersIn(const std::string& text) {
  std::vector<int64_t> numbers;
  const char* at = text.c_str();
  for (char* end = nullptr;; at = end) {
    const int64_t number = std::strtoll(at, &end, 10);
    if (end == at) return numbers;
    numbers.push_back(number);
  }
}

// proc(5): the second field is a name in brackets, which may contain any character. The state
// follows, and then numbers, from the fourth field on.
ProcStat StatOf(const std::string& directory) {
  const std::string text = ReadWhole(directory + "/stat").value_or("");
  const size_t bracket = text.rfind(") ");
  if (bracket == text.npos || bracket + 3 > text.size()) return {};
  const std::vector<int64_t> numbers = NumbersIn(text.substr(bracket + 3));
  const auto field = [&numbers](size_t nth) {
    return nth - 4 < numbers.size() ? numbers[nth - 4] : 0;
  };
  const Nanos tick_ns = kSecond / sysconf(_SC_CLK_TCK);
  return {.state = text[bracket + 2],
          .page_faults = field(10) + field(12),
          .user_ns = field(14) * tick_ns,
          .system_ns = field(15) * tick_ns};
}

Nanos ProcessCpuTime(pid_t pid) {
  clockid_t clock = 0;
  return pid > 0 && clock_getcpuclockid(pid, &clock) == 0 ? RealNow(clock) : 0;
}

bool IsTraced(const std::string& directory) {
  const std::string tracer = FieldOf(directory + "/status", "TracerPid:");
  return !tracer.empty() && tracer != "0";
}

}  // namespace core
}  // namespace cmapsim
