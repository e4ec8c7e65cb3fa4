#include "tools/commands/world/world_program.h"

#include <map>
#include <string>
#include <string_view>

#include "sim/core/text.h"
#include "sim/plan/host_calls.h"
#include "sim/trace/line.h"
#include "sim/trace/trace.h"

namespace cmapsim::inline tools {
namespace {

// The trackers that the program has not deleted, on connections that it has not closed.
std::vector<TrackedKey> TrackedIn(std::string_view trace) {
  struct Tracker {
    std::string_view handle;
    std::string_view name;
    TrackedKey tracked;
  };
  std::vector<Tracker> trackers;
  std::map<std::string_view, std::string_view> adding;  // the arguments, by the call's number
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    const std::string_view op = line.mark == '>' ? line.Word(1) : "";
    if (op == "track_add") adding[line.Word(0)] = line.rest;
    if (op == "finalize" || op == "track_delete") {
      std::erase_if(trackers, [&](const Tracker& one) {
        return one.handle == FieldIn(line.rest, "handle") &&
               (op == "finalize" || one.name == FieldIn(line.rest, "track"));
      });
    }
    if (line.mark != '<' || line.Word(1) != "CS_OK" || !adding.contains(line.Word(0))) continue;
    const std::string_view call = adding[line.Word(0)];
    const std::string_view key = FieldIn(call, "key");
    trackers.push_back({FieldIn(call, "handle"),
                        FieldIn(line.rest, "track"),
                        {key == kTraceNull ? "" : ParseTraceKey(key).value_or(""),
                         ParseNumber<int32_t>(FieldIn(call, "track")).value_or(0)}});
  }
  std::vector<TrackedKey> tracked;
  for (Tracker& one : trackers) tracked.push_back(std::move(one.tracked));
  return tracked;
}

std::string LinesOfKeys(const std::vector<FirstKey>& keys) {
  std::string text;
  for (const FirstKey& one : keys) {
    AppendTraceKey(one.key, text);
    text += ' ';
    AppendTraceValue(one.value.type, one.value.bytes, text);
    text += '\n';
  }
  return text;
}

}  // namespace

WorldProgram::WorldProgram(PreparedWorld prepared, std::unique_ptr<Worlds> worlds,
                           const ServedBounds& bounds)
    : prepared_(std::move(prepared)), worlds_(std::move(worlds)) {
  WorldStart& start = prepared_.start;
  start.traces = start.own_input = start.dump_keys = start.takes_notes = true;
  start.bounds.until_by = UntilBy::kPlan;
  start.bounds.call_limit = 4 * kMostIdleCalls;
  start.bounds.cpu_limit_ns = bounds.cpu_seconds * kSecond;
  start.bounds.real_limit_ns = bounds.real_seconds * kSecond;
  start.bounds.output_limit = static_cast<uint64_t>(bounds.output_bytes);
  start.idle_limit = kMostIdleCalls;
  // The sanitizers reserve terabytes.
  if (!prepared_.has_sanitizer) start.memory_limit = static_cast<uint64_t>(bounds.memory_bytes);
  start.output = output_.fd();
  start.errors = errors_.fd();
}

ErrorOr<ProgramOutcome> WorldProgram::Run(const Plan& plan) {
  WorldStart& start = prepared_.start;
  start.plan = plan;
  start.bounds.until_ns = plan.horizon_ns;
  if (!output_.Fill({}) || !errors_.Fill({})) return SystemError("no memory for a run");
  auto ended = worlds_->Run(start);
  if (!ended) {
    const std::string said = errors_.Read();
    return Error(said.empty() ? ended.error() : "\n" + said + ended.error());
  }
  ProgramOutcome outcome;
  outcome.ending = ended->run.ending == "limit cpu-time" ? "hang" : ended->run.ending;
  outcome.end_ns = ended->run.end_ns;
  outcome.output = output_.Read();
  outcome.errors = errors_.Read();
  outcome.trace = std::move(ended->run.trace);
  ReadNotes(ended->notes, outcome);
  if (ended->crash != 0) outcome.crashed = SignalName(ended->crash);
  outcome.tracked = TrackedIn(outcome.trace);
  if (ended->run.keys) outcome.keys = LinesOfKeys(*ended->run.keys);
  files_.Add(outcome.wrote);
  outcome.files = files_.Lines();
  files_.Restore();
  return outcome;
}

}  // namespace cmapsim::tools
