#include "tools/commands/world/world_program.h"

#include <algorithm>
#include <map>
#include <mutex>
#include <numeric>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "conformance/programs/daemons/daemon_trials.h"
#include "conformance/sweep/points.h"
#include "sim/core/text.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/plan_codec.h"
#include "sim/trace/line.h"
#include "sim/trace/trace.h"
#include "tools/commands/world/inherited.h"
#include "tools/commands/world/run_files.h"
#include "tools/commands/world/saved_files.h"

namespace cmapsim {
inline namespace tools {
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
  tracked.reserve(trackers.size());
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

bool KillsService(const Plan& plan) {
  const auto by_fault = [](const Fault& fault) {
    return MeaningOf(fault.kind) == FaultMeaning::kKills ||
           MeaningOf(fault.kind) == FaultMeaning::kRestarts;
  };
  const auto by_step = [](const Step& step) {
    return step.op == Op::kService && step.action == ServiceAction::kKill;
  };
  return std::ranges::any_of(plan.faults, by_fault) || std::ranges::any_of(plan.steps, by_step);
}

// Plans that are equal in this lose a snapshot, or do not.
std::string RiskOf(const Plan& plan) {
  std::set<std::string> parts;
  for (const Fault& fault : plan.faults) parts.insert(FaultName(fault));
  for (const Step& step : plan.steps) {
    parts.insert(std::string(OpName(step.op)) + std::to_string(step.signal) +
                 std::string(ServiceActionName(step.action)));
  }
  return std::accumulate(parts.begin(), parts.end(), std::string());
}

// Whether the nth run from a snapshot is compared with one in a new world.
bool IsSample(int64_t nth) {
  constexpr int64_t kFirst = 16;
  constexpr int64_t kEach = 512;
  return nth == kFirst || nth % kEach == 0;
}

std::string TextOf(Obstacle obstacle, const std::string& function) {
  using enum Obstacle;
  switch (obstacle) {
    case kNeverThere:
      return "it never comes there";
    case kNoFunction:
      return "neither the program nor its libraries have a function " + function;
    case kBegun:
      return "it waits or connects before";
    case kChildren:
      return "it has started processes before";
    case kFiles:
      return "it has written to files before";
    case kUnread:
      return "data or signals are under way there";
    case kMemory:
      return "it has too much memory, or some that a fork does not copy";
    case kRefused:
      return "the kernel does not show the memory of a process to its parent";
    case kNone:
      break;
  }
  return "its runs do what cannot be undone, such as exec, or closing an older socket";
}

auto ErrorOf(const std::string& error, const MemoryFile& errors) {
  const std::string said = errors.Read();
  return Error(said.empty() ? error : "\n" + said + error);
}

}  // namespace

ErrorOr<std::vector<std::unique_ptr<WorldProgram>>> MakeWorldPrograms(const PreparedWorld& prepared,
                                                                      int jobs,
                                                                      const ServedBounds& bounds,
                                                                      const std::string& snapshot) {
  std::vector<std::unique_ptr<WorldProgram>> programs;
  const auto shared = std::make_shared<WorldProgram::Jobs>();
  shared->change_files = jobs == 1;
  for (int job = 0; job < jobs; ++job) {
    WorldProgram& program = *programs.emplace_back(std::make_unique<WorldProgram>());
    program.prepared_ = prepared;
    program.snapshot_ = snapshot;
    program.jobs_ = shared;
    WorldStart& start = program.prepared_.start;
    start.traces = start.own_input = start.dump_keys = start.takes_notes = true;
    start.descriptors = StandInsForInherited(start.arguments);
    start.bounds.until_by = UntilBy::kPlan;
    start.bounds.call_limit = 4 * kMostIdleCalls;
    start.bounds.cpu_limit_ns = bounds.cpu_seconds * kSecond;
    start.bounds.real_limit_ns = bounds.real_seconds * kSecond;
    start.bounds.output_limit = static_cast<uint64_t>(bounds.output_bytes);
    start.idle_limit = kMostIdleCalls;
    // The sanitizers reserve terabytes.
    if (!prepared.has_sanitizer) start.memory_limit = static_cast<uint64_t>(bounds.memory_bytes);
    for (size_t i = 0; i < program.begins_.size(); ++i) {
      WorldProgram::Begin& begin = program.begins_[i];
      begin.place = static_cast<SnapshotPlace>(i);
      if (begin.place == SnapshotPlace::kFunction && snapshot == "main") continue;
      auto worlds = Worlds::Make(jobs > 1 ? job : -1);
      if (!worlds) return Error(worlds.error());
      begin.worlds = std::move(*worlds);
    }
  }
  return programs;
}

bool WorldProgram::FitsFunction(const Plan& plan) {
  // A new snapshot costs as much as several runs.
  constexpr int64_t kWorthwhile = 3;
  // Fuzzing draws many plans that come only once.
  constexpr size_t kMostAsked = 1000;
  // Without any fault the service does not count its points. Corosync reads its faults once.
  const auto of_service = [](const Fault& fault) { return !RowOf(fault.kind).OfHost(); };
  if (plan.faults.empty() || (prepared_.corosync && std::ranges::any_of(plan.faults, of_service))) {
    return false;
  }
  Plan without = plan;
  without.faults.clear();
  without.horizon_ns = 0;
  std::string common;
  EncodePlan(without, common);
  if (asked_.size() > kMostAsked) asked_.clear();
  const int64_t asked = ++asked_[common];
  if (common == common_) return true;
  if (asked < asked_[common_] + kWorthwhile) return false;
  common_ = std::move(common);
  begins_.back().worlds->End();
  return true;
}

const WorldStart& WorldProgram::StartOf(const Plan& plan, const Begin& begin) {
  WorldStart& start = prepared_.start;
  start.plan = plan;
  start.bounds.until_ns = plan.horizon_ns;
  start.output = begin.output.fd();
  start.errors = begin.errors.fd();
  return start;
}

ErrorOr<void> WorldProgram::TakeSnapshot(const Plan& plan, Begin& begin) {
  Plan harmless = plan;
  harmless.faults = {NoFault()};
  if (!begin.output.Fill({}) || !begin.errors.Fill({})) return SystemError("no memory for a run");
  const bool is_named = begin.place == SnapshotPlace::kFunction && snapshot_ != kFirstCmapCall;
  auto ended =
      begin.worlds->TakeSnapshot(StartOf(harmless, begin), begin.place, is_named ? snapshot_ : "");
  if (!ended) return ErrorOf(ended.error(), begin.errors);
  if (!*ended) return {};
  begin.obstacle = (*ended)->obstacle;
  static_cast<void>(OutcomeOf(std::move(**ended), begin));  // notes the files that it wrote
  return RestoreFiles();
}

ErrorOr<std::optional<WorldRun>> WorldProgram::RunFrom(const Plan& plan, Begin& begin) {
  if (!begin.worlds || begin.obstacle != Obstacle::kNone || begin.IsInVain()) {
    return std::nullopt;
  }
  // The simulated service starts when the program is at main.
  const bool has_service = prepared_.corosync || begin.place == SnapshotPlace::kFunction;
  if (has_service && KillsService(plan)) return std::nullopt;
  const std::string risk = RiskOf(plan);
  if (begin.risks[risk] > 0 || (begin.place == SnapshotPlace::kFunction && !FitsFunction(plan))) {
    return std::nullopt;
  }
  Worlds& worlds = *begin.worlds;
  if (worlds.snapshot() == nullptr) {
    if (auto taken = TakeSnapshot(plan, begin); !taken) return Error(taken.error());
  }
  if (worlds.snapshot() == nullptr || !worlds.snapshot()->IsEarlyFor(plan)) return std::nullopt;
  auto ended = worlds.RunFromSnapshot(StartOf(plan, begin));
  if (!ended) return ErrorOf(ended.error(), begin.errors);
  const bool lost = worlds.snapshot() == nullptr;
  ++begin.runs;
  begin.losses += lost ? 1 : 0;
  // A new snapshot costs about as much as two new worlds.
  begin.risks[risk] += lost ? 2 : -1;
  return ended;
}

ErrorOr<ProgramOutcome> WorldProgram::Run(const Plan& plan) {
  return KeepingFiles(&WorldProgram::RunFromLatest, plan);
}

ErrorOr<ProgramOutcome> WorldProgram::RunAfresh(const Plan& plan) {
  return KeepingFiles(&WorldProgram::RunInNewWorld, plan);
}

ErrorOr<ProgramOutcome> WorldProgram::KeepingFiles(Runner run, const Plan& plan) {
  const auto has_saved = [](const Begin& begin) {
    return begin.worlds && HasSavedFiles(begin.worlds->saved_files());
  };
  if (!jobs_->change_files) {
    const std::shared_lock lock(jobs_->files);
    prepared_.start.runs_alone = false;
    auto outcome = (this->*run)(plan);
    if (std::ranges::none_of(begins_, has_saved)) return outcome;
    jobs_->change_files = true;
    if (auto restored = RestoreFiles(); !restored) return Error(restored.error());
  }
  const std::unique_lock lock(jobs_->files);
  prepared_.start.runs_alone = true;
  auto outcome = (this->*run)(plan);
  if (auto restored = RestoreFiles(); !restored) return Error(restored.error());
  return outcome;
}

ErrorOr<void> WorldProgram::RestoreFiles() {
  for (const Begin& begin : begins_) {
    if (!begin.worlds) continue;
    if (auto restored = RestoreSavedFiles(begin.worlds->saved_files()); !restored) return restored;
  }
  return {};
}

ErrorOr<ProgramOutcome> WorldProgram::RunFromLatest(const Plan& plan) {
  // The calls of corosync are counted from its start.
  const bool afresh = jobs_->afresh || std::ranges::any_of(plan.faults, &StrikesCorosync);
  for (size_t i = begins_.size() - 1; i > 0 && !afresh; --i) {
    auto ended = RunFrom(plan, begins_[i]);
    if (!ended) return Error(ended.error());
    if (!*ended) continue;
    ProgramOutcome outcome = OutcomeOf(std::move(**ended), begins_[i]);
    // A bound of real time ends a run anywhere.
    if (!IsSample(begins_[i].runs) || outcome.ending == "hang" ||
        outcome.ending.starts_with("limit")) {
      return outcome;
    }
    if (auto restored = RestoreFiles(); !restored) return Error(restored.error());
    auto fresh = RunInNewWorld(plan);
    if (fresh && fresh->trace != outcome.trace) jobs_->afresh = true;
    return fresh;
  }
  return RunInNewWorld(plan);
}

ErrorOr<ProgramOutcome> WorldProgram::RunInNewWorld(const Plan& plan) {
  Begin& begin = begins_.front();
  ++begin.runs;
  if (!begin.output.Fill({}) || !begin.errors.Fill({})) return SystemError("no memory for a run");
  auto ended = begin.worlds->Run(StartOf(plan, begin));
  if (!ended) return ErrorOf(ended.error(), begin.errors);
  return OutcomeOf(std::move(*ended), begin);
}

ProgramOutcome WorldProgram::OutcomeOf(WorldRun ended, const Begin& begin) {
  ProgramOutcome outcome;
  outcome.ending = ended.run.ending == "limit cpu-time" ? "hang" : ended.run.ending;
  outcome.end_ns = ended.run.end_ns;
  outcome.output = begin.output.Read();
  outcome.errors = begin.errors.Read();
  outcome.trace = std::move(ended.run.trace);
  ReadNotes(ended.notes, EndSignalOf(prepared_.start.plan), outcome);
  if (ended.crash != 0) outcome.crashed = SignalName(ended.crash);
  outcome.tracked = TrackedIn(outcome.trace);
  if (ended.run.keys) outcome.keys = LinesOfKeys(*ended.run.keys);
  files_.Add(outcome.wrote);
  outcome.files = files_.Lines() + LinesBelowRun(begin.worlds->folder());
  return outcome;
}

ErrorOr<std::vector<CallPlace>> WorldProgram::FindPlaces(const Plan& plan) {
  // A call stack for each call takes time.
  constexpr int kSlower = 4;
  WorldStart& start = prepared_.start;
  const RunBounds bounds = start.bounds;
  start.lists_calls = true;
  start.bounds.cpu_limit_ns *= kSlower;
  auto run = RunAfresh(plan);
  start.lists_calls = false;
  start.bounds = bounds;
  if (!run) return Error(run.error());
  return std::move(run->places);
}

int64_t WorldProgram::RunsFrom(SnapshotPlace place) const {
  return begins_[static_cast<size_t>(place)].runs;
}

std::string WorldProgram::WhySlow() const {
  if (jobs_->afresh) {
    return "earlier runs change a run from a snapshot, so it was started for each run, which takes "
           "longer";
  }
  const auto is_unused = [this](SnapshotPlace place) {
    const Begin& begin = begins_[static_cast<size_t>(place)];
    return begin.obstacle != Obstacle::kNone || begin.IsInVain();
  };
  if (is_unused(SnapshotPlace::kMain) &&
      (is_unused(SnapshotPlace::kFunction) || !begins_.back().worlds)) {
    const Obstacle obstacle = begins_[static_cast<size_t>(SnapshotPlace::kMain)].obstacle;
    // Another sentence says that cmapsim has no code in such a program.
    if (obstacle == Obstacle::kNeverThere) return {};
    return "no run began at main, so it was started for each run, which takes longer: " +
           TextOf(obstacle, snapshot_);
  }
  // A script never connects itself.
  const Obstacle obstacle = begins_.back().obstacle;
  const bool never_calls = obstacle == Obstacle::kNeverThere && snapshot_ == kFirstCmapCall;
  if (!is_unused(SnapshotPlace::kFunction) || never_calls) return {};
  return "no run began at " + snapshot_ + ", but all at main: " + TextOf(obstacle, snapshot_);
}

}  // namespace tools
}  // namespace cmapsim
