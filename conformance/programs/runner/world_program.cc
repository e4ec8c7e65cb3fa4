#include "conformance/programs/runner/world_program.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <map>
#include <mutex>
#include <numeric>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "conformance/debug/unwind.h"
#include "conformance/programs/runner/inherited.h"
#include "conformance/programs/runner/locator.h"
#include "conformance/programs/runner/written_files.h"
#include "conformance/programs/trials/daemon_trials.h"
#include "sim/core/text.h"
#include "sim/plan/plan_codec.h"
#include "sim/plan/trace/line.h"
#include "sim/plan/trace/trace.h"
#include "sim/world/files/writable.h"
#include "sim/world/snapshot.h"

namespace cmapsim {
inline namespace programs {
namespace {

// The trackers that the program has not deleted, on connections that it has not closed.
std::vector<TrackedKey> TrackersLeftIn(std::string_view trace) {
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

std::string LinesOfKeys(std::string_view encoded) {
  const auto keys = DecodeKeys(encoded);
  if (!keys) return {};
  std::string text;
  for (const FirstKey& one : *keys) {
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

// Returns the kinds of a plan's faults and steps, which predict whether its run loses a snapshot.
std::string RiskKeyOf(const Plan& plan) {
  std::set<std::string> parts;
  for (const Fault& fault : plan.faults) parts.insert(FaultName(fault));
  for (const Step& step : plan.steps) {
    parts.insert(std::string(OpName(step.op)) + std::to_string(step.signal) +
                 std::string(ServiceActionName(step.action)));
  }
  return std::accumulate(parts.begin(), parts.end(), std::string());
}

constexpr int64_t kEarlySample = 32;  // the first run from a snapshot that is compared

// Pins this thread to its world's processor: the two take turns, and wake each other faster there.
void PinToProcessor(int processor) {
  thread_local int t_processor = -1;
  if (std::exchange(t_processor, processor) == processor && sched_getcpu() == processor) return;
  cpu_set_t only;
  CPU_ZERO(&only);
  CPU_SET(processor, &only);
  sched_setaffinity(0, sizeof only, &only);
}

std::string TextOfObstacle(SnapshotObstacle obstacle, const std::string& function) {
  using enum SnapshotObstacle;
  switch (obstacle) {
    case kNeverThere:
      return "the program never reaches that point";
    case kNoFunction:
      return "neither the program nor its libraries have a function named " + function;
    case kBegun:
      return "the program waits or connects before that point";
    case kChildren:
      return "the program starts processes before that point";
    case kFiles:
      return "the program writes to files before that point";
    case kUnread:
      return "data or signals are pending at that point";
    case kMemory:
      return "the program uses too much memory, or memory that fork does not copy";
    case kRefused:
      return "the kernel does not let a parent read its child's memory";
    case kNone:
      break;
  }
  return "the program does something that cannot be undone, such as calling exec, or closing a "
         "socket that is older than the snapshot";
}

// Returns where to try the snapshot that has failed at `function`. Empty: nowhere.
std::string_view NextPointOfScript(std::string_view function, SnapshotObstacle obstacle) {
  if (function.empty()) return obstacle == SnapshotObstacle::kNeverThere ? kBeforeChild : "";
  if (function == kBeforeChildAndService && obstacle == SnapshotObstacle::kBegun)
    return kBeforeChild;
  return function == kBeforeChildAndService || function == kBeforeChild ? kAtStart : "";
}

// Leaves the check for leaks to sim/preload/facts/leak_check.h. A script may start a sanitized
// program, so each program gets the options. Colours would break the parsing of reports.
void TakeOverLeakCheck(std::vector<std::string>& variables) {
  constexpr std::string_view kName = "LSAN_OPTIONS=";
  auto at = std::ranges::find_if(variables, [&](auto& each) { return each.starts_with(kName); });
  if (at == variables.end()) at = variables.emplace(at, kName);
  at->append(":leak_check_at_exit=0:color=never");
}

bool IsCoverageFile(const std::string& path) {
  return path.ends_with(".gcda") || path.ends_with(".profraw");
}

// Most runs of a search have the same leaks, and libdw takes milliseconds for each.
void AddStack(MemoryLeak& leak) {
  thread_local std::map<std::vector<std::string>, CallStack> t_known;
  const auto [known, is_new] = t_known.try_emplace(leak.frames);
  if (is_new) known->second = StackOf(leak.frames);
  leak.stack = known->second;
}

auto ErrorWithProgramOutput(const std::string& error, const MemoryFile& errors) {
  const std::string said = errors.Read();
  return Error(said.empty() ? error : "\n" + said + error);
}

}  // namespace

ErrorOr<std::vector<std::unique_ptr<WorldProgram>>> MakeWorldPrograms(
    const PreparedWorld& prepared, int jobs, const ProgramRunLimits& bounds,
    const std::string& snapshot, const std::string& check) {
  std::vector<std::unique_ptr<WorldProgram>> programs;
  const auto shared = std::make_shared<WorldProgram::Jobs>();
  for (int job = 0; job < jobs; ++job) {
    WorldProgram& program = *programs.emplace_back(std::make_unique<WorldProgram>());
    program.prepared_ = prepared;
    program.snapshot_ = snapshot;
    program.jobs_ = shared;
    WorldSpec& spec = program.prepared_.spec;
    ExecEntry& exec = std::get<ExecEntry>(spec.entry);
    spec.recording = {.traces = true, .keys = true, .notes = true};
    exec.own_input = true;
    spec.files.changes = FileSpec::kPrivate;
    // Python must not write its cache: it would do so in each run, and then no run could begin at a
    // snapshot.
    spec.variables.emplace_back("PYTHONDONTWRITEBYTECODE=1");
    TakeOverLeakCheck(spec.variables);
    if (!check.empty()) {
      auto host = SandboxHost::Make(jobs > 1 ? job : -1);
      if (!host) return Error(host.error());
      program.check_ = std::make_unique<RunCheck>(check, std::move(*host));
    }
    program.stand_ins_ = StandInsForInherited(exec.arguments);
    spec.bounds.until_by = TimeBoundSource::kPlan;
    spec.bounds.call_limit = 4 * kMostIdleCalls;
    spec.bounds.cpu_limit_ns = bounds.cpu_seconds * kSecond;
    spec.bounds.real_limit_ns = bounds.real_seconds * kSecond;
    spec.bounds.output_limit = static_cast<uint64_t>(bounds.output_bytes);
    spec.bounds.idle_limit = kMostIdleCalls;
    // The sanitizers reserve terabytes of address space, so their allocations cannot be limited.
    spec.bounds.memory_limit = bounds.memory_bytes;
    if (!prepared.has_sanitizer) spec.bounds.LimitAllocations(bounds.memory_bytes);
    for (size_t i = 0; i < program.start_points_.size(); ++i) {
      WorldProgram::StartPoint& start = program.start_points_[i];
      start.place = static_cast<SnapshotPoint>(i);
      if (start.place == SnapshotPoint::kFunction && snapshot == "main") continue;
      // kService shares the host of kNone: a new host costs as much as several runs, and runs
      // seldom alternate between these two start points.
      if (start.place == SnapshotPoint::kService) {
        start.host = program.start_points_.front().host;
        continue;
      }
      auto host = SandboxHost::Make(jobs > 1 ? job : -1);
      if (!host) return Error(host.error());
      start.host = std::move(*host);
    }
    if (job == 0)
      program.jobs_->first_main = &program.start_points_[static_cast<size_t>(SnapshotPoint::kMain)];
  }
  return programs;
}

bool WorldProgram::ShouldVerifyRun(const StartPoint& start) {
  constexpr int64_t kEach = 512;
  std::atomic<bool>& has_early = jobs_->has_early_sample[static_cast<size_t>(start.place)];
  return (start.runs == kEarlySample && !has_early.exchange(true)) || start.runs % kEach == 0;
}

std::string_view WorldProgram::FunctionFor(const Plan& plan) const {
  if (snapshot_ != kFirstCmapCall) return snapshot_;
  const std::string_view point =
      script_point_.empty() && jobs_->is_script ? kBeforeChildAndService : script_point_;
  // A real corosync takes time to accept initial keys.
  const bool sets_keys = prepared_.spec.corosync &&
                         (plan.keys || !plan.added_keys.empty() || !plan.removed_keys.empty());
  const auto is_early = [](const Step& step) { return step.after_ns.value_or(0) <= 2 * kSecond; };
  const bool needs_service = sets_keys || std::ranges::any_of(plan.steps, is_early);
  return point == kBeforeChildAndService && needs_service ? kBeforeChild : point;
}

bool WorldProgram::FitsSnapshotAtFunction(const Plan& plan) {
  // A new snapshot costs several runs. So it is taken only for a plan that was asked for this many
  // times more than the plan of the current snapshot.
  constexpr int64_t kWorthwhile = 3;
  // Bounds asked_, because fuzzing generates many plans that come only once.
  constexpr size_t kMostAsked = 1000;
  // Do not use this snapshot for service faults: the real corosync reads its faults only once.
  const auto of_service = [](const Fault& fault) { return !RowOf(fault.kind).OfHost(); };
  const bool has_plan = FunctionFor(plan) != kBeforeChildAndService;
  if (has_plan && prepared_.spec.corosync && std::ranges::any_of(plan.faults, of_service))
    return false;
  Plan without = plan;
  without.faults.clear();
  without.horizon_ns = 0;
  if (!has_plan) {
    without.steps.clear();
    without.keys.reset();
    without.added_keys.clear();
    without.removed_keys.clear();
  }
  std::string common(has_plan ? "" : kBeforeChildAndService);
  EncodePlan(without, common);
  if (asked_.size() > kMostAsked) asked_.clear();
  const int64_t asked = ++asked_[common];
  // A run without faults must count no fault points, but the snapshot does, since it has NoFault().
  if (has_plan && plan.faults.empty()) return false;
  if (common == common_) return true;
  // A job other than the first takes this snapshot at once. It starts after the baseline run, and
  // so may never need a snapshot at main. So does each job of a script, whose start is costly.
  const bool begins =
      common_.empty() &&
      (!has_plan || &start_points_[static_cast<size_t>(SnapshotPoint::kMain)] != jobs_->first_main);
  if (!begins && asked < asked_[common_] + kWorthwhile) return false;
  common_ = std::move(common);
  start_points_.back().world.reset();
  return true;
}

ErrorOr<RunResult> WorldProgram::RunNew(const Plan& plan, StartPoint& start) {
  start.world.reset();
  for (StartPoint& each : start_points_) {
    if (each.host == start.host) each.world.reset();
  }
  if (!start.output.Fill({}) || !start.errors.Fill({}))
    return SystemError("cannot allocate memory for a run");
  WorldSpec& spec = prepared_.spec;
  spec.bounds.until_ns = plan.horizon_ns;
  const ReopenedFiles inherited(stand_ins_);
  spec.descriptors = inherited.pairs();
  spec.output = start.output.fd();
  spec.errors = start.errors.fd();
  spec.snapshot = {start.place,
                   std::string(start.place == SnapshotPoint::kFunction ? FunctionFor(plan) : "")};
  WorldSpec for_plan = spec;
  if (for_plan.corosync) for_plan.corosync->AddJoiningNodes(plan);
  auto world = World::Start(start.host, for_plan, std::cref(plan));
  if (!world) return Error(world.error());
  start.world = std::move(*world);
  auto ended = start.world->Run();
  if (!ended) return ErrorWithProgramOutput(ended.error(), start.errors);
  return ended;
}

ErrorOr<void> WorldProgram::TakeSnapshot(const Plan& plan, StartPoint& start) {
  Plan harmless = plan;
  harmless.faults = {NoFault()};
  auto ended = RunNew(harmless, start);
  if (!ended) return Error(ended.error());
  if (ended->paused && start.place == SnapshotPoint::kMain) jobs_->reaches_main = true;
  if (ended->paused) return {};
  if (start.place == SnapshotPoint::kFunction && (jobs_->reaches_main || jobs_->is_script)) {
    const std::string_view failed = FunctionFor(plan);
    const std::string_view next = NextPointOfScript(failed, ended->obstacle);
    // kAtStart is of no use with the real corosync, which already runs at main.
    if (!next.empty() && (next != kAtStart || !prepared_.spec.corosync)) {
      script_point_ = next;
      if (failed != kBeforeChildAndService) return TakeSnapshot(plan, start);
      common_.clear();  // fewer plans fit the next snapshot, and this one may not
      return {};
    }
  }
  start.obstacle = ended->obstacle;
  return {};
}

ErrorOr<std::optional<RunResult>> WorldProgram::RunFrom(const Plan& plan, StartPoint& start,
                                                        WorldWatcher* watcher) {
  if (!start.host || start.obstacle != SnapshotObstacle::kNone || start.LosesSnapshotTooOften()) {
    return std::nullopt;
  }
  // A run must not kill a service in its snapshot. The snapshot at main lacks the simulated one.
  const bool has_service = prepared_.spec.corosync || (start.place == SnapshotPoint::kFunction &&
                                                       FunctionFor(plan) != kBeforeChildAndService);
  if (has_service && KillsService(plan)) return std::nullopt;
  const std::string risk = RiskKeyOf(plan);
  if (start.risks[risk] > 0 ||
      (start.place == SnapshotPoint::kFunction && !FitsSnapshotAtFunction(plan))) {
    return std::nullopt;
  }
  if (start.snapshot() == nullptr) {
    if (auto taken = TakeSnapshot(plan, start); !taken) return Error(taken.error());
  }
  if (start.snapshot() == nullptr || !start.snapshot()->IsEarlyFor(plan)) return std::nullopt;
  if (watcher != nullptr && !start.snapshot()->IsEarlyFor(watcher->Request())) return std::nullopt;
  PinToProcessor(start.snapshot()->processor());
  const auto restored = start.world->Restore(plan, {}, watcher);
  if (!restored) return Error(restored.error());
  std::optional<RunResult> ended;
  if (*restored) {
    auto run = start.world->Run();
    if (!run) return ErrorWithProgramOutput(run.error(), start.errors);
    ended = std::move(*run);
  }
  const bool lost = start.snapshot() == nullptr;
  ++start.runs;
  start.losses += lost ? 1 : 0;
  // A lost snapshot counts twice, because a new one costs about as much as two new worlds.
  start.risks[risk] += lost ? 2 : -1;
  return ended;
}

WorldProgram::StartPoint* WorldProgram::StartPointAt(SnapshotPoint place, SharedLock& lock) {
  // Beyond this many shared runs, or this wait for the lock, a job's own snapshot is cheaper.
  constexpr int64_t kMostShared = 8;
  constexpr std::chrono::milliseconds kLongestWait(20);
  StartPoint* const own = &start_points_[static_cast<size_t>(place)];
  if (place != SnapshotPoint::kMain) return own;
  const bool is_first = own == jobs_->first_main;
  const bool shares = is_first || (start_points_.back().snapshot() != nullptr &&
                                   own->snapshot() == nullptr && ++shared_runs_ <= kMostShared);
  if (shares) lock = SharedLock(jobs_->first_main_mutex, kLongestWait);
  if (lock) return jobs_->first_main;
  return is_first ? nullptr : own;
}

bool WorldProgram::NeedsNewWorld(const Plan& plan) const {
  const std::optional<CorosyncSetup>& corosync = prepared_.spec.corosync;
  const auto needs_machine = [&corosync](const Step& step) {
    return StartsNode(step) && std::ranges::count(corosync->nodes, step.node, &ListedNode::id) == 0;
  };
  if (corosync && std::ranges::any_of(plan.steps, needs_machine)) return true;
  // Corosync's own calls are counted from its start, so a fault in them needs a new world.
  return jobs_->afresh || std::ranges::any_of(plan.faults, &HitsCorosync);
}

ErrorOr<ProgramOutcome> WorldProgram::Run(const Plan& plan) {
  const bool afresh = NeedsNewWorld(plan);
  for (size_t i = start_points_.size() - 1; i > 0 && !afresh; --i) {
    SharedLock lock;
    StartPoint* const found = StartPointAt(static_cast<SnapshotPoint>(i), lock);
    if (found == nullptr) continue;
    StartPoint& start = *found;
    auto ended = RunFrom(plan, start);
    if (!ended) return Error(ended.error());
    if (!*ended) continue;
    ProgramOutcome outcome = OutcomeOf(std::move(**ended), plan, start);
    // A run that a limit has ended may stop anywhere, so its trace cannot be compared.
    if (!ShouldVerifyRun(start) || outcome.ending.kind == EndingKind::kHang ||
        outcome.ending.limit) {
      return outcome;
    }
    // The early sample may be compared with a run from main instead of one in a new world, because
    // the baseline has just shown that these two agree.
    const bool with_main =
        start.place > SnapshotPoint::kMain && start.runs == kEarlySample && jobs_->reaches_main;
    return VerifySample(std::move(outcome), plan, with_main);
  }
  return RunAfresh(plan);
}

ErrorOr<ProgramOutcome> WorldProgram::VerifySample(ProgramOutcome sample, const Plan& plan,
                                                   bool with_main) {
  if (SharedLock lock;
      StartPoint* const main = with_main ? StartPointAt(SnapshotPoint::kMain, lock) : nullptr) {
    const auto ended = RunFrom(plan, *main);
    if (!ended) return Error(ended.error());
    if (*ended && (*ended)->trace == sample.trace) return sample;
  }
  auto fresh = RunAfresh(plan);
  if (fresh && fresh->trace != sample.trace) jobs_->afresh = true;
  return fresh;
}

ErrorOr<ProgramOutcome> WorldProgram::RunAfresh(const Plan& plan) {
  StartPoint& start = start_points_.front();
  ++start.runs;
  auto ended = RunNew(plan, start);
  if (!ended) return Error(ended.error());
  return OutcomeOf(std::move(*ended), plan, start);
}

ProgramOutcome WorldProgram::OutcomeOf(RunResult ended, const Plan& plan, const StartPoint& start) {
  ProgramOutcome outcome;
  outcome.ending =
      ended.ending.limit == RunLimit::kCpuTime ? RunEnding::Parse("hang") : ended.ending;
  outcome.end_ns = ended.end_ns;
  outcome.output = start.output.Read();
  outcome.errors = start.errors.Read();
  outcome.trace = std::move(ended.trace);
  ReadNotes(ended.notes, EndSignalOf(plan), outcome);
  std::ranges::for_each(outcome.leaks, &AddStack);
  if (WritableDirectories().empty() && std::ranges::any_of(outcome.wrote, &IsCoverageFile)) {
    outcome.told.emplace_back(
        "the program's coverage data is discarded after each run; to keep the data, name its "
        "directory with --writable=DIR");
  }
  outcome.crashed = ended.crash;
  std::ranges::move(TrackersLeftIn(outcome.trace), std::back_inserter(outcome.tracked));
  if (ended.encoded_keys != last_keys_) {
    last_keys_ = ended.encoded_keys;
    last_lines_ = LinesOfKeys(last_keys_);
  }
  outcome.keys = last_lines_;
  // Always read the files that the first run wrote, even if this run has not written them.
  std::set<std::string> paths(outcome.wrote.begin(), outcome.wrote.end());
  std::call_once(jobs_->has_usual, [&] {
    jobs_->usual = paths;
    const std::string_view counts = SummaryIn(outcome.trace, "counts");
    jobs_->is_script = !ended.counts_system_calls && !NumberIn(counts, "connect");
  });
  paths.insert(jobs_->usual.begin(), jobs_->usual.end());
  const std::string& directory = start.host->facts().directory;
  outcome.files = LinesOfFiles(directory, paths);
  if (ended.may_have_files) outcome.files += LinesBelowRun(directory);
  if (check_) outcome.checked = check_->Of(outcome, ended.may_have_files ? directory : "");
  return outcome;
}

ErrorOr<std::vector<FirstCallAtSite>> WorldProgram::FindPlaces(const Plan& plan) {
  // Taking a call stack at each call slows the run, so it gets more processor time.
  constexpr int kSlower = 4;
  WorldSpec& spec = prepared_.spec;
  const RunBounds bounds = spec.bounds;
  spec.recording.lists_calls = true;
  spec.bounds.cpu_limit_ns *= kSlower;
  auto run = RunAfresh(plan);
  spec.recording.lists_calls = false;
  spec.bounds = bounds;
  if (!run) return Error(run.error());
  return std::move(run->places);
}

RunStacks WorldProgram::Locate(const Plan& plan, const WantedStacks& wanted) {
  for (size_t i = start_points_.size(); i-- > 0;) {
    StartPoint& start = start_points_[i];
    if (start.snapshot() == nullptr || NeedsNewWorld(plan)) continue;
    Locator locator(wanted);
    if (RunFrom(plan, start, &locator).value_or(std::nullopt)) return locator.places();
  }
  Locator locator(wanted);
  prepared_.spec.watcher = &locator;
  static_cast<void>(RunNew(plan, start_points_.front()));
  prepared_.spec.watcher = nullptr;
  start_points_.front().world.reset();
  return locator.places();
}

int64_t WorldProgram::RunsFrom(SnapshotPoint place) const {
  return start_points_[static_cast<size_t>(place)].runs;
}

std::string WorldProgram::WhySlow() const {
  if (jobs_->afresh) {
    return "runs that started from the snapshot were affected by earlier runs, so the program was "
           "restarted for each run, which is slower";
  }
  const auto is_unused = [this](SnapshotPoint place) {
    const StartPoint& start = start_points_[static_cast<size_t>(place)];
    return start.obstacle != SnapshotObstacle::kNone || start.LosesSnapshotTooOften();
  };
  if (is_unused(SnapshotPoint::kMain) &&
      (is_unused(SnapshotPoint::kFunction) || !start_points_.back().host)) {
    const SnapshotObstacle obstacle =
        start_points_[static_cast<size_t>(SnapshotPoint::kMain)].obstacle;
    // PrepareWorld has already told the user that cmapsim cannot interpose in such a program.
    if (obstacle == SnapshotObstacle::kNeverThere) return {};
    return "cannot use a snapshot at main, because " + TextOfObstacle(obstacle, snapshot_) +
           "; the program was restarted for each run, which is slower";
  }
  // Make no note if the program never calls libcmap itself, as is normal for a script.
  const SnapshotObstacle obstacle = start_points_.back().obstacle;
  const bool never_calls =
      snapshot_ == kFirstCmapCall &&
      (jobs_->is_script || !script_point_.empty() || obstacle == SnapshotObstacle::kNeverThere);
  if (!is_unused(SnapshotPoint::kFunction) || never_calls) return {};
  return "cannot use a snapshot at " + snapshot_ + ", because " +
         TextOfObstacle(obstacle, snapshot_) + "; all runs started at main instead";
}

}  // namespace programs
}  // namespace cmapsim
