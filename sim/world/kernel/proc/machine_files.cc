#include "sim/world/kernel/proc/machine_files.h"

#include <cerrno>
#include <utility>

#include "sim/core/random.h"
#include "sim/core/text.h"
#include "sim/world/kernel/clock.h"
#include "sim/world/kernel/proc/text.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

long OpenUptime() {
  const auto ticks = static_cast<uint64_t>(UptimeOf(Me().node) / kClockTick);
  Text<64> text;
  text << ticks / 100 << "." << ticks / 10 % 10 << ticks % 10 << " 0.00\n";
  return FileOf(text.view());
}

long OpenCounters() {
  Text<256> text("cpu  0 0 0 0 0 0 0 0 0 0\ncpu0 0 0 0 0 0 0 0 0 0 0\nctxt 0\nbtime ");
  text << static_cast<uint64_t>((DateNow() - UptimeOf(Me().node)) / kSecond);
  return FileOf((text << "\nprocesses 1\nprocs_running 1\nprocs_blocked 0\n").view());
}

long OpenMemory() {
  constexpr uint64_t kUsed = kMemoryOfNode - kFreeMemoryOfNode;
  constexpr std::pair<std::string_view, uint64_t> kLines[] = {{"MemTotal", kMemoryOfNode},
                                                              {"MemFree", kFreeMemoryOfNode},
                                                              {"MemAvailable", kFreeMemoryOfNode},
                                                              {"Buffers", 0},
                                                              {"Cached", 0},
                                                              {"SwapCached", 0},
                                                              {"Active", kUsed},
                                                              {"Inactive", 0},
                                                              {"Active(anon)", kUsed},
                                                              {"Inactive(anon)", 0},
                                                              {"Active(file)", 0},
                                                              {"Inactive(file)", 0},
                                                              {"SwapTotal", 0},
                                                              {"SwapFree", 0},
                                                              {"Dirty", 0},
                                                              {"Writeback", 0},
                                                              {"AnonPages", kUsed},
                                                              {"Mapped", 0},
                                                              {"Shmem", 0},
                                                              {"Slab", 0},
                                                              {"SReclaimable", 0},
                                                              {"SUnreclaim", 0},
                                                              {"CommitLimit", kMemoryOfNode},
                                                              {"Committed_AS", kUsed},
                                                              {"Hugepagesize", 2 << 20}};
  constexpr size_t kWidth = 24;  // columns for a name and its number together
  Path text;
  for (const auto& [name, bytes] : kLines) {
    const Text<24> number = Text<24>() << bytes / 1024;
    text << name << ":";
    for (size_t i = name.size() + 1 + number.size(); i < kWidth; ++i) text << " ";
    text << number.view() << " kB\n";
  }
  return FileOf(text.view());
}

// /proc/cpuinfo with only the machine's first processor, and with a fixed speed.
long OpenProcessors() {
  const Contents all = ContentsOf("/proc/cpuinfo");
  Contents text;
  std::string_view rest = all.view();
  for (std::string_view line; !(line = TakeTo(rest, "\n")).empty();) {
    const std::string_view name = line.substr(0, line.find('\t'));
    const std::string_view value = name == "cpu MHz"                           ? "2000.000"
                                   : name == "bogomips"                        ? "4000.00"
                                   : name == "siblings" || name == "cpu cores" ? "1"
                                                                               : "";
    (value.empty() ? text << line : text << line.substr(0, line.find(':')) << ": " << value)
        << "\n";
  }
  return FileOf((text << "\n").view());
}

// A file with a UUID of version 4 (RFC 4122), generated from `seed`.
long OpenUuid(uint64_t seed) {
  Text<64> text;
  for (const char place : std::string_view("xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx\n")) {
    const uint64_t number = NextRandom(seed);
    text << (place == 'x'   ? kHexDigits.substr(number % 16, 1)
             : place == 'y' ? kHexDigits.substr(8 + number % 4, 1)
                            : std::string_view(&place, 1));
  }
  return FileOf(text.view());
}

}  // namespace

long OpenMachineFile(std::string_view name) {
  if (!name.starts_with("/proc/") && !name.starts_with("/sys/")) return 0;
  if (name == "/proc/loadavg") return FileOf("0.00 0.00 0.00 1/100 100\n");
  if (name == "/proc/uptime") return OpenUptime();
  if (name == "/proc/stat") return OpenCounters();
  if (name == "/proc/meminfo") return OpenMemory();
  if (name == "/proc/cpuinfo") return OpenProcessors();
  if (name == "/sys/devices/system/cpu/online" || name == "/sys/devices/system/cpu/possible" ||
      name == "/sys/devices/system/cpu/present") {
    return FileOf("0\n");
  }
  if (name == "/proc/sys/kernel/random/uuid") return OpenUuid(RandomNumber());
  if (name == "/proc/sys/kernel/random/boot_id") {
    const auto node = static_cast<size_t>(Me().node);
    return OpenUuid(TheClock().boots[node].restarts * TheClock().boots.size() + node);
  }
  if (name == "/proc/sys/kernel/hostname") {
    return FileOf((Text<128>(MachineAt(Me().node).name.data()) << "\n").view());
  }
  // Hides a container's limits and counters, as at the root of a machine's control groups.
  for (const std::string_view kind : {"/sys/fs/cgroup/memory", "/sys/fs/cgroup/cpu"}) {
    if (name.starts_with(kind)) return -ENOENT;
  }
  return 0;
}

}  // namespace kernel
}  // namespace cmapsim
