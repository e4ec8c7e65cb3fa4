#include "testing/unit/body_leaks.h"

#include <fcntl.h>
#include <sys/wait.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <span>
#include <string_view>

#include "sim/core/lists.h"
#include "sim/core/machine/runfiles.h"
#include "sim/core/text.h"
#include "sim/injection/counted/real_calls.h"
#include "sim/injection/counted/world_client.h"
#include "sim/plan/fairness/leaks.h"
#include "sim/runtime/calls/handle_notes.h"
#include "sim/stacks/stuck_threads.h"
#include "sim/world/init/service/corosync_state.h"
#include "sim/world/kernel/shared/record.h"
#include "testing/unit/engines/body_process.h"

namespace cmapsim {
inline namespace unit {
namespace {

constexpr size_t kMostNamed = 8;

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

// The id of a process that still runs, or that nobody has waited for. 0: there is none.
pid_t LeakedProcess() {
  for (const Thread& thread : UsedThreads()) {
    if (thread.state != State::kFree && thread.of_program &&
        thread.process != RunningThread().process && !IsSymbolizer(thread))
      return thread.process;
  }
  siginfo_t exited = {};
  return waitid(P_ALL, 0, &exited, WEXITED | WNOHANG | WNOWAIT | __WALL) == 0 ? exited.si_pid : 0;
}

// The calls that the C library makes for itself, as in popen, are not in the trace.
std::string CreatorOfProcess(pid_t process, std::string_view trace) {
  bool has_spawned = false;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.mark != '|') continue;
    if (line.Word(0) == "fork" && NumberIn(line.rest, "result") == process) return "fork";
    has_spawned = has_spawned || line.Word(0) == "posix_spawn";
  }
  return has_spawned ? "posix_spawn" : "popen or system";
}

// The trace has only the files of libqb, so the name must tell.
std::string CreatorOfFile(const std::string& path) {
  return path.starts_with("/dev/shm/sem.") ? "sem_open" : "shm_open or open";
}

// Returns "handle h1 (cmap_initialize)" for each of these names.
std::vector<std::string> WithOpeners(const std::set<std::string>& connections) {
  const CallWrapper& calls = TheCallWrapper();
  std::map<std::string, std::string> openers;
  for (const auto& [id, opener] : calls.handles().StillOpen(HandleKind::kConnection)) {
    openers[std::string(WordsFor(id.kind).prefix) + std::to_string(calls.NumberInTrace(id))] =
        " (" + std::string(opener.function) + ")";
  }
  std::vector<std::string> texts;
  texts.reserve(connections.size());
  for (const std::string& name : connections) texts.push_back("handle " + name + openers[name]);
  return texts;
}

// The cases of a property that is being shrunk all have the same leak, so the result is kept.
const std::string& PlaceOfOpener(const std::string& frame) {
  static auto* const places = new std::map<std::string, std::string>{{"", ""}};
  const auto [at, is_new] = places->try_emplace(frame);
  if (!is_new) return at->second;
  const std::string printer =
      RootOfFile(PathOfTestHost(), kTestHost) + "/" + std::string(kStackPrinter);
  // Without a source file, the output begins with "in".
  const std::string place = DescribeFirstFrameOfUser(printer, {frame});
  return at->second = place.starts_with("in ") ? place.substr(3) : place;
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

// Adds "The test leaked 2 file descriptors: 5 (eventfd), 6 (socket)."
void AppendLeaks(std::string& text, std::string_view noun, const std::vector<std::string>& names) {
  if (names.empty()) return;
  AddListed(text,
            "The test leaked " + Count(names.size(), noun) + ": " + Few(names, kMostNamed) + ".",
            "\n");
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
    const OpenDescriptor open = traced.contains(fd) ? traced.at(fd) : OpenDescriptor();
    has_rings = has_rings || open.has_rings;
    if (open.concerns_library) continue;
    if (open.handle.empty()) {
      descriptors.push_back(std::to_string(fd) + " (" + std::string(LibcCallName(OpenerOf(fd))) +
                            ")");
    } else {
      connections.insert(open.handle);
    }
  }
  std::vector<std::string> mappings;
  for (const auto& [address, mapping] : g_world_client->mappings) {
    if (!has_rings) mappings.push_back(std::to_string(mapping.size) + " bytes (mmap)");
  }
  std::ranges::sort(mappings);
  std::vector<std::string> files = LeakedShmFiles();
  for (std::string& path : files) path += " (" + CreatorOfFile(path) + ")";
  std::string text;
  AppendLeaks(text, "connection", WithOpeners(connections));
  AppendLeaks(text, "file descriptor", descriptors);
  AppendLeaks(text, "mapping", mappings);
  AppendLeaks(text, "file", files);
  return text;
}

}  // namespace

std::vector<std::string> LeaksOfBody(const std::set<int>& own_threads) {
  std::vector<std::string> leaks;
  if (const int64_t threads = CountLeakedThreads(own_threads); threads > 0)
    leaks.push_back("The test left " + Count(threads, "thread") + " running (pthread_create).");
  if (const pid_t process = LeakedProcess(); process != 0) {
    leaks.push_back("The test started a process (" +
                    CreatorOfProcess(process, TraceOf(TheMemory())) +
                    ") and did not wait for it to exit.");
  }
  if (const std::string open = leaks.empty() ? ListOpenResources() : ""; !open.empty())
    leaks.push_back(open);
  if (!leaks.empty())
    leaks.back() += "\nIf that is intended, call AllowLeaks(), or cmapsim_allow_leaks() in C.";
  return leaks;
}

std::string NotesOnOpenConnections(const CallWrapper& calls) {
  const UntimedCalls unnoticed;
  const std::string executable = OwnExecutable();
  std::string text;
  const HandleNotes notes(
      executable.c_str(),
      [](void* all, std::string_view part) { static_cast<std::string*>(all)->append(part); },
      &text);
  const std::vector<OpenHandle> open = calls.handles().StillOpen(HandleKind::kConnection);
  for (const auto& [id, opener] : std::span(open).first(std::min(open.size(), kMostNamed))) {
    if (const int64_t number = calls.NumberInTrace(id); number > 0)
      notes.Opened(static_cast<uint64_t>(number), opener);
  }
  return text;
}

std::string SentencesOnOpeners(std::string_view notes) {
  std::string text;
  for (const auto& [number, opener] : ReadHandleNotes(notes).open) {
    text += "\nConnection h" + std::to_string(number) + " is still open. It was opened by " +
            opener.Text(PlaceOfOpener(opener.frame)) + ".";
  }
  return text;
}

}  // namespace unit
}  // namespace cmapsim
