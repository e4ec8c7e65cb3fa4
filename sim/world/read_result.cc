#include "sim/world/read_result.h"

#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>

#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/plan/client/worker_protocol.h"
#include "sim/plan/ending/run_ending.h"
#include "sim/plan/fault.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/trace/ending.h"
#include "sim/world/init/service/corosync_state.h"
#include "sim/world/kernel/shared/record.h"

namespace cmapsim {
inline namespace world {
namespace {

// The name of a system call that the kernel knows, or else its number.
std::string NameOfKnownCall(int number) {
  switch (number) {
#define CMAPSIM_MISSING(name) \
  case SYS_##name:            \
    return #name;
#define CMAPSIM_CALL(name, paths, undo, Function) CMAPSIM_MISSING(name)
#define CMAPSIM_PASS(name, paths, undo) CMAPSIM_MISSING(name)
#include "sim/world/kernel/calls/calls.inc"
#undef CMAPSIM_CALL
#undef CMAPSIM_PASS
#undef CMAPSIM_MISSING
    default:
      return std::to_string(number);
  }
}

const Thread& At(const WorldMemory& world, int index) {
  return world.scheduler.threads[static_cast<size_t>(std::clamp(index, 0, kMostThreads - 1))];
}

// What the program waits in.
std::string WaitingCall(const WorldMemory& world) {
  const Thread& thread = At(world, world.end.detail);
  if (world.end.stopping_signal != 0) return SignalName(world.end.stopping_signal);
  const bool has_left_call = thread.libc_call == 0 && world.end.closing != WorldEnd::kNone;
  return has_left_call ? NameOfKnownCall(world.end.waiting_call) : NameOfCallOf(thread);
}

std::string UnknownCall(const WorldMemory& world, CallNamer name) {
  const std::string program = At(world, world.scheduler.running).program.data();
  if (world.end.detail < 0) {
    return program +
           " made a 32-bit system call, which is not supported in a world; use a 64-bit program";
  }
  return program + " made the system call " +
         (name == nullptr ? &NameOfKnownCall : name)(world.end.detail) +
         ", which is not supported in a world";
}

// The text of the run's ending, such as "deadlock poll". `status` is the program's, as from wait.
// `stalls`: it is a stall if virtual time has come to its bound. Fails if the world could not do
// its part, such as a system call that it does not know: `name` names that one.
ErrorOr<std::string> EndingOf(const WorldMemory& world, int status, bool stalls, CallNamer name) {
  if (world.end.reason[0] != '\0') return Error(world.end.reason.data());
  const WorldEnd end = world.end.how.load();
  switch (end == WorldEnd::kNone ? world.end.closing : end) {
    case WorldEnd::kDeadlock:
      return "deadlock " + WaitingCall(world);
    case WorldEnd::kUntil:
      return stalls ? "stall " + WaitingCall(world) : "until";
    case WorldEnd::kCalls:
      return "livelock calls";
    case WorldEnd::kProcessor:
      return "limit cpu-time";
    case WorldEnd::kProcesses:
      return "limit processes";
    case WorldEnd::kOutput:
      return "limit output";
    case WorldEnd::kTrace:
      return "limit trace";
    case WorldEnd::kUnknownCall:
      return Error(UnknownCall(world, name));
    case WorldEnd::kRefused:
      return Error(std::string("cannot intercept system calls: ") +
                   std::strerror(world.end.detail) +
                   "; cmapsim needs syscall user dispatch (Linux 5.11) or seccomp");
    case WorldEnd::kGivenUp:
    case WorldEnd::kCheckpoint:
    case WorldEnd::kNone:
      break;
  }
  return EndingOfStatus(status);
}

// With --until, a daemon that waits for others is not in a deadlock.
bool IdlesUntilBound(const WorldMemory& world, const RunBounds& bounds) {
  return world.end.closing == WorldEnd::kDeadlock && bounds.until_by == TimeBoundSource::kUser &&
         world.end.stopping_signal == 0 &&
         std::any_of(world.scheduler.threads.begin(),
                     world.scheduler.threads.begin() + world.scheduler.top, &IsIdle);
}

ErrorOr<std::string> EndingOfProgram(const WorldMemory& world, const RunBounds& bounds, int status,
                                     CallNamer name) {
  // A run can be a stall only if the service's last event came this soon after the program's start.
  constexpr Nanos kStart = 10 * kMillisecond;
  const bool stalls = bounds.until_by != TimeBoundSource::kUser && !HasCorosync(world) &&
                      world.program.last_event - world.init.program_start < kStart;
  if (IdlesUntilBound(world, bounds)) return "until";
  return EndingOf(world, status, stalls, name);
}

// An adopted process gets the same endings as a plan on the virtual host.
ErrorOr<std::string> EndingOfAdopted(const WorldMemory& world, int status) {
  const WorldEnd how = world.end.how == WorldEnd::kNone ? world.end.closing : world.end.how.load();
  if (how == WorldEnd::kProcessor) return "hang";
  if (how == WorldEnd::kNone && !world.adopted.ended && !world.adopted.leaves) {
    return Error("a process in the world was killed from outside the simulation");
  }
  const bool has_own =
      how == WorldEnd::kNone && WIFEXITED(status) && world.adopted.ending[0] != '\0';
  return has_own ? world.adopted.ending.data() : EndingOf(world, status, /*stalls=*/true, nullptr);
}

std::string Fields(const CallCounts& counts) {
  std::string fields;
  for (size_t i = 0; i < counts.size(); ++i) {
    if (counts[i] == 0) continue;
    fields.append(" ").append(LibcCallName(static_cast<LibcCall>(i)));
    fields += "=" + std::to_string(counts[i]);
  }
  return fields;
}

std::string Fields(const PointCounts& points) {
  std::string fields;
  for (size_t i = 0; i < points.size(); ++i) {
    if (points[i] == 0) continue;
    fields.append(" ").append(RowOf(static_cast<FaultKind>(i)).name);
    fields += "=" + std::to_string(points[i]);
  }
  return fields;
}

// The lines that count calls.
std::string CountLines(const WorldMemory& world, Nanos end_ns) {
  const ProgramState& state = world.program;
  std::string text;
  const auto add = [&](const std::string& line) {
    text += std::to_string(end_ns) + " | " + line + "\n";
  };
  if (state.untraced > 0) add("untraced calls=" + std::to_string(state.untraced));
  for (size_t i = 0; i < state.programs; ++i) {
    const NamedProgram& program = state.named[i];
    if (program.has_first && program.processes == 1) continue;
    add(std::string("program ") + program.name.data() + (program.has_first ? " first" : " later") +
        (program.is_client ? " client" : " other") + Fields(program.counts));
  }
  add("counts" + Fields(state.counts));
  if (!FaultsOf(world).faults.empty()) {
    add("reached" + Fields(state.points));
    add("struck-at" + Fields(state.counts_at_injection) + Fields(state.points_at_injection));
  }
  return text;
}

// The frames of a crash, such as "5 | frame 0x11a9 client". They do not depend on directories.
std::string FrameLines(const RunResult& run) {
  std::string lines;
  for (const std::string& frame : run.frames) {
    const size_t path = frame.find(' ') + 1;
    const size_t name = std::max(path, frame.rfind('/') + 1);
    lines += std::to_string(run.end_ns) + " | frame " + frame.substr(0, path) + frame.substr(name) +
             "\n";
  }
  return lines;
}

std::vector<std::string> FramesIn(const SharedState& shared) {
  return SplitLines({shared.crash, std::min<size_t>(shared.crash_size.load(), kCrashCapacity)});
}

// The last lines of the host level (docs/reference/traces.md).
std::string SummaryOf(const WorldMemory& world, const RunResult& run) {
  const std::string left = std::to_string(run.end_ns) + " | left ";
  if (world.adopted.expected) {
    if (run.ending.kind == EndingKind::kCrash) return {};
    const std::string fields = world.adopted.left.data();
    return CountLines(world, run.end_ns) + (fields.empty() ? "" : left + fields + "\n");
  }
  std::string text = FrameLines(run) + CountLines(world, run.end_ns);
  if (!run.frames.empty()) return text;
  return text + left + "fds=" + std::to_string(world.program.open_fds) +
         " connections=" + std::to_string(SharedOf(world).connections_left) + "\n";
}

// Takes out of the notes what is for the user.
void ParseProgramNotes(const WorldMemory& world, RunResult& run) {
  const ProgramState& state = world.program;
  std::string_view notes(state.notes.data(), std::min(state.notes_size, state.notes.size()));
  while (!notes.empty()) {
    const std::string_view line = TakeTo(notes, "\n");
    std::string_view rest = line;
    const std::string_view word = TakeTo(rest, " ");
    if (word == "told") AddIfNew(rest, run.told);
    if (word == "lacks-votequorum") run.lacks_votequorum = true;
    if (word == "corosync-failed") run.corosync_failed = true;
    run.notes.append(line).append("\n");
  }
  run.missed_events = state.tracks && state.has_events && !state.dispatches;
  run.notes += "blocks " + std::to_string(state.blocks) + "\n";
  if (state.lacking_call != 0) run.notes += "lacks " + NameOfKnownCall(state.lacking_call) + "\n";
  constexpr int kLastPlainSignal = 31;  // signals 32 and 33 belong to the C library
  for (int signal = 1; signal <= kLastPlainSignal; ++signal) {
    if ((state.handled >> (signal - 1) & 1) != 0)
      run.notes += "handler " + SignalName(signal) + "\n";
  }
}

}  // namespace

std::string NameOfCallOf(const Thread& thread) {
  if (thread.libc_call == 0) return NameOfKnownCall(thread.call);
  return std::string(LibcCallName(static_cast<LibcCall>(thread.libc_call - 1)));
}

bool IsIdle(const Thread& thread) {
  using enum LibcCall;
  if (!thread.of_program || thread.state == State::kFree) return false;
  const auto call = static_cast<LibcCall>(thread.libc_call - 1);
  return call != pthread_mutex_lock && call != pthread_join && call != pthread_rwlock_rdlock &&
         call != pthread_rwlock_wrlock && call != pthread_barrier_wait;
}

std::string LogOf(const WorldMemory& world, std::string bytes, CallNamer name) {
  const size_t left = world.log.recorded % world.log.records.size();
  bytes.append(reinterpret_cast<const char*>(world.log.records.data()), left * sizeof(LogRecord));
  std::string text;
  LogRecord record = {};
  for (size_t at = 0; at + sizeof record <= bytes.size(); at += sizeof record) {
    bytes.copy(reinterpret_cast<char*>(&record), sizeof record, at);
    text += std::to_string(record.at) + " " + std::to_string(record.thread) + " " +
            (name == nullptr ? &NameOfKnownCall : name)(record.call) + " = " +
            std::to_string(record.result);
    if (record.data != 0) {
      char data[32];
      std::snprintf(data, sizeof data, " data=%016lx", record.data);
      text += data;
    }
    text += '\n';
  }
  return text;
}

ErrorOr<RunResult> ReadResult(const WorldMemory& world, const WorldSpec& spec, int status,
                              const std::string& stopped, CallNamer name) {
  const auto ending = !stopped.empty()         ? stopped
                      : world.adopted.expected ? EndingOfAdopted(world, status)
                                               : EndingOfProgram(world, spec.bounds, status, name);
  if (!ending) return Error(ending.error());
  const SharedState& shared = SharedOf(world);
  RunResult run;
  run.crash = world.program.crash;
  run.status = status;
  run.obstacle = world.snapshot.obstacle;
  run.may_have_files =
      ((world.snapshot.used_directories | world.snapshot.used_before) & kUsedOtherDirectories) != 0;
  run.ending = RunEnding::Parse(*ending);
  const bool orderly =
      stopped.empty() && (world.end.closing != WorldEnd::kNone || world.end.how == WorldEnd::kNone);
  run.end_ns = std::max<Nanos>(
      (orderly ? world.end.closed_at : world.clock.now) - world.init.program_start, 0);
  if (IdlesUntilBound(world, spec.bounds)) run.end_ns = spec.bounds.until_ns;
  run.counts_system_calls = world.program.programs == 0;
  run.calls = run.counts_system_calls ? world.scheduler.calls : shared.calls.load();
  run.encoded_keys = KeysOf(world);
  run.in_exit = shared.phase == ProgramPhase::kExits;
  if (run.ending.kind == EndingKind::kExit) run.connections_left = shared.connections_left;
  run.frames = FramesIn(shared);
  ParseProgramNotes(world, run);
  run.trace = TraceOf(world);
  if (spec.recording.traces) run.trace += SummaryOf(world, run);
  run.trace += EndingLine(run.end_ns, run.ending.text);
  return run;
}

std::string WhyEnded(const WorldMemory& world) {
  switch (world.end.how.load()) {
    case WorldEnd::kUnknownCall:
      return UnknownCall(world, nullptr);
    case WorldEnd::kRefused:
      return std::string("the kernel refused an operation that a world needs: ") +
             strerror(world.end.detail);
    case WorldEnd::kProcesses:
      return "too many threads or timers for a world";
    default:
      return "no thread in the world can make progress";
  }
}

std::string WhyNotExecuted(int error) {
  if (error == ENOEXEC) {
    return "not an executable; expected an ELF file, or a script that starts with #!";
  }
  if (error == ENOENT) {
    return "its dynamic linker does not exist (readelf -l shows the path); rebuild the program for "
           "this machine";
  }
  return std::strerror(error);
}

}  // namespace world
}  // namespace cmapsim
