#include "testing/unit/body_leaks.h"

#include <fcntl.h>
#include <sys/wait.h>

#include <algorithm>
#include <filesystem>
#include <string_view>

#include "sim/core/text.h"
#include "sim/injection/counted/real_calls.h"
#include "sim/injection/counted/world_client.h"
#include "sim/plan/fairness/leaks.h"
#include "sim/world/init/service/corosync_state.h"
#include "sim/world/kernel/shared/record.h"

namespace cmapsim {
inline namespace unit {
namespace {

int64_t CountLeakedThreads(const std::set<int>& own_threads) {
  const Thread& me = RunningThread();
  return std::ranges::count_if(UsedThreads(), [&](const Thread& thread) {
    return thread.state != State::kFree && thread.process == me.process && &thread != &me &&
           !own_threads.contains(thread.number);
  });
}

// A sanitizer starts such a process for its first report, even a suppressed one, and keeps it.
bool IsSymbolizer(const Thread& thread) {
  const std::string_view name = thread.program.data();
  return name == "llvm-symbolizer" || name == "addr2line";
}

bool HasLeakedProcess() {
  const bool runs = std::ranges::any_of(UsedThreads(), [](const Thread& thread) {
    return thread.state != State::kFree && thread.of_program &&
           thread.process != RunningThread().process && !IsSymbolizer(thread);
  });
  siginfo_t exited = {};
  return runs || (waitid(P_ALL, 0, &exited, WEXITED | WNOHANG | WNOWAIT | __WALL) == 0 &&
                  exited.si_pid != 0);
}

std::vector<std::string> LeakedShmFiles() {
  std::vector<std::string> files;
  if (HasCorosync()) return files;  // the real daemon has files in /dev/shm too
  std::error_code error;
  for (const auto& entry : std::filesystem::recursive_directory_iterator("/dev/shm", error)) {
    if (!entry.is_directory(error) && !IsFileOfLibqb(entry.path().native()))
      files.push_back(entry.path());
  }
  std::ranges::sort(files);
  return files;
}

// Adds "fds=2 (5 of eventfd, 6 of socket)".
void AppendCountAndNames(std::string& text, const std::string& kind,
                         const std::vector<std::string>& names) {
  constexpr size_t kMostNamed = 8;
  if (names.empty()) return;
  text += (text.empty() ? "" : ", ") + kind + "=" + std::to_string(names.size());
  for (size_t i = 0; i < std::min(names.size(), kMostNamed); ++i)
    text += (i == 0 ? " (" : ", ") + names[i];
  text += names.size() > kMostNamed ? ", ...)" : ")";
}

std::string ListOpenResources() {
  const std::string_view trace = TraceOf(TheMemory());
  const auto traced = OpenDescriptorsIn(trace);
  std::set<std::string> connections;
  std::vector<std::string> descriptors;
  bool has_rings = false;  // an open connection explains the mappings of its rings
  for (int fd = 0; fd < std::ssize(g_world_client->counted_fds); ++fd) {
    // A raw close(2) bypasses the counting.
    if (!IsCounted(fd) || Real().fcntl(fd, F_GETFD) < 0) continue;
    const OpenDescriptor open =
        traced.contains(fd) ? traced.at(fd) : OpenDescriptor{"pipe or another call"};
    has_rings = has_rings || open.has_rings;
    if (open.concerns_library) continue;
    if (open.handle.empty()) {
      descriptors.push_back(std::to_string(fd) + " of " + std::string(open.call));
    } else {
      connections.insert("handle " + std::string(open.handle));
    }
  }
  std::vector<std::string> mappings;
  for (const auto& [address, mapping] : g_world_client->mappings) {
    if (!has_rings) mappings.push_back(std::to_string(mapping.size) + " bytes");
  }
  std::ranges::sort(mappings);
  std::string text;
  AppendCountAndNames(text, "connections", {connections.begin(), connections.end()});
  AppendCountAndNames(text, "fds", descriptors);
  AppendCountAndNames(text, "maps", mappings);
  AppendCountAndNames(text, "files", LeakedShmFiles());
  return text;
}

}  // namespace

std::vector<std::string> LeaksOfBody(const std::set<int>& own_threads) {
  std::vector<std::string> leaks;
  if (const int64_t threads = CountLeakedThreads(own_threads); threads > 0) {
    leaks.push_back("the body left " + Count(threads, "thread") + " running; join them");
  }
  if (HasLeakedProcess()) {
    leaks.emplace_back(
        "the body started a process and did not wait for its end; end it by _exit(2) and call "
        "waitpid(2)");
  }
  if (const std::string open = leaks.empty() ? ListOpenResources() : ""; !open.empty()) {
    leaks.push_back("the body left something open: " + open + "; release it");
  }
  for (std::string& leak : leaks) leak += ", or call cmapsim_allow_leaks";
  return leaks;
}

}  // namespace unit
}  // namespace cmapsim
