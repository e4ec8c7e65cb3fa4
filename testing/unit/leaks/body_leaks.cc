#include "testing/unit/leaks/body_leaks.h"

#include <sys/wait.h>

#include <algorithm>
#include <bit>
#include <filesystem>
#include <map>
#include <set>
#include <string_view>
#include <vector>

#include "sim/core/lists.h"
#include "sim/core/machine/runfiles.h"
#include "sim/core/text.h"
#include "sim/injection/counted/world_client.h"
#include "sim/plan/fairness/leaks.h"
#include "sim/plan/trace/line.h"
#include "sim/runtime/calls/handle_notes.h"
#include "sim/stacks/stuck_threads.h"
#include "sim/world/init/service/corosync_state.h"
#include "sim/world/kernel/shared/record.h"
#include "testing/unit/engines/body_process.h"
#include "testing/unit/leaks/origins.h"

namespace cmapsim {
inline namespace unit {
namespace {

constexpr size_t kMostNamed = 8;
// Such a line of the notes has the beginning of a sentence, and then frames, each after a tab.
constexpr std::string_view kOriginNote = "origin ";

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

// The cases of a property that is being shrunk all have the same leak, so the result is kept.
std::string PlaceOfFrames(const std::vector<std::string>& frames) {
  static auto* const places =
      new std::map<std::vector<std::string>, std::string>{{{}, ""}, {{""}, ""}};
  const auto [at, is_new] = places->try_emplace(frames);
  if (!is_new) return at->second;
  const std::string printer =
      RootOfFile(PathOfTestHost(), kTestHost) + "/" + std::string(kStackPrinter);
  // Without a source file, the output begins with "in".
  const std::string place = DescribeFirstFrameOfUser(printer, frames);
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

// "5 (eventfd)", or "3 (open /etc/hosts)"
std::string NameOfDescriptor(int fd, std::string_view call) {
  std::error_code error;
  const std::string path =
      std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(fd), error);
  return std::to_string(fd) + " (" + std::string(call) + (path.starts_with('/') ? " " + path : "") +
         ")";
}

// Collects the message of the failure, and its notes for SentencesOnOrigins.
class LeakReport {
 public:
  LeakReport(TestEngine& engine, int kinds) : engine_(engine), kinds_(kinds) {}

  void AddThreads() {
    if (!Checks(CMAPSIM_LEAK_THREADS)) return;
    size_t count = 0;
    for (const int thread : engine_.OtherThreads()) {
      const Owner owner = OwnerOf(Resource::kThread, thread);
      if (owner.kind == Owner::kTest && ++count <= kMostNamed)
        NoteOrigin("A thread was created", owner);
    }
    if (count > 0)
      Add(CMAPSIM_LEAK_THREADS,
          "The test left " + Count(count, "thread") + " running (pthread_create).");
  }

  void AddProcess() {
    const pid_t process = Checks(CMAPSIM_LEAK_PROCESSES) ? LeakedProcess() : 0;
    if (process == 0) return;
    Add(CMAPSIM_LEAK_PROCESSES, "The test started a process (" +
                                    CreatorOfProcess(process, engine_.Trace()) +
                                    ") and did not wait for it to exit.");
  }

  void AddConnectionsAndDescriptors() {
    std::vector<std::string> connections;
    std::vector<std::string> descriptors;
    if (Checks(CMAPSIM_LEAK_CONNECTIONS)) connections = NoteOpenHandles();
    for (const int fd : RecordedDescriptors()) {
      const Owner owner = engine_.IsOpen(fd) ? OwnerOf(Resource::kDescriptor, fd) : Owner();
      const bool connects = owner.kind == Owner::kConnection;
      if (owner.kind == Owner::kOther ||
          !Checks(connects ? CMAPSIM_LEAK_CONNECTIONS : CMAPSIM_LEAK_DESCRIPTORS))
        continue;
      auto& list = connects ? connections : descriptors;
      list.push_back((connects ? "descriptor " : "") + NameOfDescriptor(fd, owner.call));
      if (list.size() <= kMostNamed)
        NoteOrigin("Descriptor " + std::to_string(fd) + " was opened", owner);
    }
    AddList(CMAPSIM_LEAK_CONNECTIONS, "connection", connections);
    AddList(CMAPSIM_LEAK_DESCRIPTORS, "file descriptor", descriptors);
  }

  void AddFiles() {
    if (!Checks(CMAPSIM_LEAK_FILES)) return;
    std::vector<std::string> files = LeakedShmFiles();
    for (std::string& path : files) path += " (" + CreatorOfFile(path) + ")";
    AddList(CMAPSIM_LEAK_FILES, "file", files);
  }

  void WriteTo(Reports& reports) const {
    if (text_.empty()) return;
    reports.Add(CMAPSIM_FAILED, "", 0,
                text_ + "\nIf that is intended, call AllowLeaks(" + found_ +
                    "), or cmapsim_allow_leaks_of in C.",
                notes_);
  }

 private:
  [[nodiscard]] bool Checks(cmapsim_leak kind) const { return (kinds_ & kind) != 0; }

  void Add(cmapsim_leak kind, const std::string& sentence) {
    constexpr std::string_view kNames[] = {"CONNECTIONS", "DESCRIPTORS", "FILES", "THREADS",
                                           "PROCESSES"};
    AddListed(text_, sentence, "\n");
    AddListed(found_,
              "CMAPSIM_LEAK_" + std::string(kNames[std::countr_zero(static_cast<unsigned>(kind))]),
              " | ");
  }

  // Adds "The test leaked 2 file descriptors: 5 (eventfd), 6 (socket)."
  void AddList(cmapsim_leak kind, std::string_view noun, const std::vector<std::string>& names) {
    if (names.empty()) return;
    Add(kind, "The test leaked " + Count(names.size(), noun) + ": " + Few(names, kMostNamed) + ".");
  }

  void NoteOrigin(const std::string& sentence, const Owner& owner) {
    if (!origins_.insert(owner.frames).second) return;
    notes_ += std::string(kOriginNote) + sentence;
    for (const std::string& frame : owner.frames) notes_ += "\t" + frame;
    notes_ += "\n";
  }

  // Returns "handle h1 (cmap_initialize)" for each.
  std::vector<std::string> NoteOpenHandles() {
    const CallWrapper& calls = engine_.calls();
    std::vector<std::string> names;
    for (const auto& [id, opener] : calls.handles().StillOpen(HandleKind::kConnection)) {
      const int64_t number = calls.NumberInTrace(id);
      names.push_back((number > 0 ? "handle h" + std::to_string(number) : "a handle") + " (" +
                      std::string(opener.function) + ")");
      if (number == 0 || names.size() > kMostNamed) continue;
      const auto append = [](void* all, std::string_view part) {
        static_cast<std::string*>(all)->append(part);
      };
      HandleNotes(OwnExecutable().c_str(), append, &notes_)
          .Opened(static_cast<uint64_t>(number), opener);
    }
    return names;
  }

  TestEngine& engine_;
  const int kinds_;
  std::string text_;
  std::string found_;  // the names of the kinds in `text_`
  std::string notes_;
  std::set<std::vector<std::string>> origins_;  // each is noted once
};

}  // namespace

void ReportLeaks(TestEngine& engine, int kinds, Reports& reports) {
  const UntimedCalls unnoticed;
  // On the virtual host, a case can neither start a process nor create a file.
  const bool is_in_world = g_world_client != nullptr;
  LeakReport report(engine, kinds);
  report.AddThreads();
  if (is_in_world) report.AddProcess();
  report.AddConnectionsAndDescriptors();
  if (is_in_world) report.AddFiles();
  report.WriteTo(reports);
}

std::string SentencesOnOrigins(std::string_view notes) {
  std::string text;
  for (const auto& [number, opener] : ReadHandleNotes(notes).open) {
    text += "\nConnection h" + std::to_string(number) + " is still open. It was opened by " +
            opener.Text(PlaceOfFrames({opener.frame})) + ".";
  }
  for (const std::string_view line : SplitAt(notes, '\n')) {
    if (!line.starts_with(kOriginNote)) continue;
    const auto fields = SplitAt(line.substr(kOriginNote.size()), '\t');
    const std::string place = PlaceOfFrames({fields.begin() + 1, fields.end()});
    if (!place.empty()) text += "\n" + std::string(fields[0]) + " at " + place + ".";
  }
  return text;
}

}  // namespace unit
}  // namespace cmapsim
