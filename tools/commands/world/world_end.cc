#include "tools/commands/world/world_end.h"

#include <algorithm>
#include <cstdio>
#include <string_view>

#include "sim/client/worker_protocol.h"
#include "sim/core/text.h"
#include "sim/kernel/shared/record.h"
#include "sim/plan/fault.h"
#include "sim/plan/host_calls.h"
#include "sim/trace/ending.h"
#include "tools/commands/world/call_names.h"

namespace cmapsim {
inline namespace tools {
namespace {

// Whether a thread waits for what others could do: an event, a signal, a request. One that waits
// for a lock, or for another's end, does not.
bool IsIdle(const Thread& thread) {
  using enum LibcCall;
  if (!thread.of_program || thread.state == State::kFree) return false;
  const auto call = static_cast<LibcCall>(thread.libc_call - 1);
  return call != pthread_mutex_lock && call != pthread_join && call != pthread_rwlock_rdlock &&
         call != pthread_rwlock_wrlock && call != pthread_barrier_wait;
}

// With --until, a daemon that waits for others is not in a deadlock.
bool IdlesUntilBound(const World& world, const RunBounds& bounds) {
  return world.closing == WorldEnd::kDeadlock && bounds.until_by == UntilBy::kUser &&
         world.stopping_signal == 0 &&
         std::any_of(world.threads.begin(), world.threads.begin() + world.top, &IsIdle);
}

ErrorOr<std::string> EndingWithin(const World& world, const RunBounds& bounds) {
  // The service has done nothing since the program's start.
  constexpr Nanos kStart = 10 * kMillisecond;
  const bool stalls = bounds.until_by != UntilBy::kUser && !HasCorosync(world) &&
                      world.of_program.last_event - world.program_start < kStart;
  if (IdlesUntilBound(world, bounds)) return "until";
  return EndingOf(world, world.status, stalls, &NameOfCall);
}

// The last lines of the host level (docs/traces.md).
std::string SummaryOf(const World& world, const WorldStart& start, const ProgramRun& run) {
  std::string text = FrameLines(run) + CountLines(world, run.end_ns, !start.plan.faults.empty());
  if (!run.frames.empty()) return text;
  return text + std::to_string(run.end_ns) +
         " | left fds=" + std::to_string(world.of_program.open_fds) +
         " connections=" + std::to_string(SharedOf(world).connections_left) + "\n";
}

// Takes out of the notes what is for the user.
void ReadNotes(const World& world, WorldRun& ended) {
  const ProgramState& state = world.of_program;
  std::string_view notes(state.notes.data(), std::min(state.notes_size, state.notes.size()));
  const auto add = [](std::vector<std::string>& to, const std::string& text) {
    if (std::find(to.begin(), to.end(), text) == to.end()) to.push_back(text);
  };
  while (!notes.empty()) {
    const std::string_view line = TakeTo(notes, "\n");
    std::string_view rest = line;
    const std::string_view word = TakeTo(rest, " ");
    if (word == "told") add(ended.run.told, std::string(rest));
    if (word == "refused") add(ended.run.refused, std::string(rest));
    ended.notes.append(line).append("\n");
  }
  ended.run.missed_events = state.tracks && state.has_events && !state.dispatches;
  ended.notes += "blocks " + std::to_string(state.blocks) + "\n";
  constexpr int kLastPlainSignal = 31;  // the next two are the C library's
  for (int signal = 1; signal <= kLastPlainSignal; ++signal) {
    if ((state.handled >> (signal - 1) & 1) != 0)
      ended.notes += "handler " + SignalName(signal) + "\n";
  }
}

}  // namespace

std::string LogOf(const World& world, const MemoryFile& file) {
  std::string bytes = file.Read();
  const size_t left = world.recorded % world.records.size();
  bytes.append(reinterpret_cast<const char*>(world.records.data()), left * sizeof(LogRecord));
  std::string text;
  LogRecord record = {};
  for (size_t at = 0; at + sizeof record <= bytes.size(); at += sizeof record) {
    bytes.copy(reinterpret_cast<char*>(&record), sizeof record, at);
    text += std::to_string(record.at) + " " + std::to_string(record.thread) + " " +
            NameOfCall(record.call) + " = " + std::to_string(record.result);
    if (record.data != 0) {
      char data[32];
      std::snprintf(data, sizeof data, " data=%016lx", record.data);
      text += data;
    }
    text += '\n';
  }
  return text;
}

ErrorOr<WorldRun> ReadWorld(const World& world, const WorldStart& start,
                            const std::string& stopped) {
  const auto ending = stopped.empty() ? EndingWithin(world, start.bounds) : stopped;
  if (!ending) return Error(ending.error());
  const SharedState& shared = SharedOf(world);
  WorldRun ended;
  ended.crash = world.of_program.crash;
  ProgramRun& run = ended.run;
  run.ending = *ending;
  const bool orderly =
      stopped.empty() && (world.closing != WorldEnd::kNone || world.end == WorldEnd::kNone);
  run.end_ns = std::max<Nanos>((orderly ? world.closed_at : world.now) - world.program_start, 0);
  if (IdlesUntilBound(world, start.bounds)) run.end_ns = start.bounds.until_ns;
  run.counts_system_calls = world.of_program.programs == 0;
  run.calls = run.counts_system_calls ? world.calls : shared.calls.load();
  run.keys = KeysOf(world);
  run.in_exit = shared.phase == ProgramPhase::kExits;
  if (run.ending.starts_with("exit")) run.connections_left = shared.connections_left;
  run.frames = FramesIn(shared);
  ReadNotes(world, ended);
  run.trace = TraceOf(world);
  if (start.traces) run.trace += SummaryOf(world, start, run);
  run.trace += EndingLine(run.end_ns, run.ending);
  return ended;
}

}  // namespace tools
}  // namespace cmapsim
