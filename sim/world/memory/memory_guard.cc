#include "sim/world/memory/memory_guard.h"

#include <algorithm>
#include <ctime>
#include <initializer_list>
#include <string_view>

#include "sim/core/process/files.h"
#include "sim/core/process/proc.h"
#include "sim/core/real_machine.h"
#include "sim/core/text.h"
#include "sim/world/sandbox/processes.h"

namespace cmapsim {
inline namespace world {
namespace {

// A process can fill about 100 MiB in this time.
constexpr Nanos kLeastMemoryInterval = 40 * kMillisecond;
// With many processes the interval grows, so that measuring takes at most this share of the time.
constexpr int kMemoryIntervalPerCost = 50;

struct MeasuredProcess {
  std::string directory;  // in /proc, of a thread that has not ended
  pid_t inner_pid = 0;
  uint64_t bytes = 0;
};

// The numbers in the line of a /proc file that begins with `name`.
std::vector<int64_t> NumbersAfter(std::string_view text, std::string_view name) {
  while (!text.empty()) {
    const std::string_view line = TakeTo(text, "\n");
    if (line.starts_with(name)) return NumbersIn(std::string(line.substr(name.size())));
  }
  return {};
}

// Adds up lines such as "RssAnon: 12 kB".
uint64_t BytesIn(std::string_view text, std::initializer_list<std::string_view> names) {
  uint64_t bytes = 0;
  for (const std::string_view name : names) {
    for (const int64_t kibibytes : NumbersAfter(text, name))
      bytes += static_cast<uint64_t>(kibibytes) << 10;
  }
  return bytes;
}

std::vector<MeasuredProcess> MeasureTrees(const std::vector<pid_t>& roots) {
  std::vector<pid_t> waiting(roots.size());
  std::ranges::transform(roots, waiting.begin(), &ProcIdOf);
  std::set<pid_t> seen;
  std::vector<MeasuredProcess> processes;
  while (!waiting.empty()) {
    const pid_t pid = waiting.back();
    waiting.pop_back();
    if (!seen.insert(pid).second) continue;
    MeasuredProcess& process = processes.emplace_back();
    for (const std::string& thread : ThreadsOf(pid)) {
      for (const int64_t child : NumbersIn(FirstLineOf(thread + "/children")))
        waiting.push_back(static_cast<pid_t>(child));
      // A main thread that has ended shows no memory, so try the next one.
      if (process.bytes > 0) continue;
      const std::string status = ReadWhole(thread + "/status").value_or("");
      const std::vector<int64_t> pids = NumbersAfter(status, "NStgid:");
      process = {thread, pids.empty() ? pid : static_cast<pid_t>(pids.back()),
                 BytesIn(status, {"RssAnon:", "RssShmem:", "VmSwap:"})};
    }
  }
  return processes;
}

// Counts a page that several processes share only once, as after a fork. This is slow, because
// Linux walks the page tables. A process that cannot be read is counted as 0.
uint64_t ProportionalBytesOf(const std::vector<MeasuredProcess>& processes) {
  uint64_t bytes = 0;
  for (const MeasuredProcess& process : processes) {
    bytes += BytesIn(ReadWhole(process.directory + "/smaps_rollup").value_or(""),
                     {"Pss_Anon:", "Pss_Shmem:", "SwapPss:"});
  }
  return bytes;
}

std::optional<MemoryExcess> FindMemoryExcess(std::vector<MeasuredProcess> processes,
                                             const std::set<pid_t>& program, uint64_t limit) {
  uint64_t of_program = 0;
  for (const MeasuredProcess& process : processes) {
    const bool is_program = program.contains(process.inner_pid);
    if (process.bytes > limit)
      return MemoryExcess{is_program, FirstLineOf(process.directory + "/comm")};
    if (is_program) of_program += process.bytes;
  }
  if (of_program <= limit) return std::nullopt;
  std::erase_if(processes, [&](const auto& each) { return !program.contains(each.inner_pid); });
  if (ProportionalBytesOf(processes) <= limit) return std::nullopt;
  return MemoryExcess{.is_program = true};
}

}  // namespace

MemoryGuard::MemoryGuard(uint64_t limit)
    : limit_(limit), due_ns_(RealNow() + kLeastMemoryInterval) {}

bool MemoryGuard::IsDue() const { return limit_ != 0 && RealNow() >= due_ns_; }

std::optional<MemoryExcess> MemoryGuard::Check(const std::vector<pid_t>& roots,
                                               const std::set<pid_t>& program) {
  const Nanos before_ns = RealNow(CLOCK_THREAD_CPUTIME_ID);
  auto excess = FindMemoryExcess(MeasureTrees(roots), program, limit_);
  const Nanos cost_ns = RealNow(CLOCK_THREAD_CPUTIME_ID) - before_ns;
  due_ns_ = RealNow() + std::clamp(cost_ns * kMemoryIntervalPerCost, kLeastMemoryInterval, kSecond);
  return excess;
}

}  // namespace world
}  // namespace cmapsim
