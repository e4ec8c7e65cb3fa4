#include "conformance/programs/runs/baseline.h"

#include <algorithm>
#include <array>
#include <csignal>
#include <optional>
#include <set>
#include <utility>

#include "conformance/judge/trace_lines.h"
#include "conformance/programs/judges/judges.h"
#include "conformance/programs/runs/responses.h"
#include "conformance/programs/runs/statements.h"
#include "conformance/programs/runs/subject.h"
#include "conformance/programs/trials/daemon_trials.h"
#include "conformance/programs/trials/disturbance.h"
#include "conformance/programs/trials/steps.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/core/value.h"
#include "sim/plan/fault.h"
#include "sim/plan/operations.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace programs {
namespace {

// If a program waits for ever, the changes come this long after the last step, and the signal this
// long after the changes.
constexpr Nanos kQuiet = kHour;
// The quiet time shrinks for a trace of more than kLinesEnough lines, down to kQuietLeast.
constexpr Nanos kQuietLeast = 720 * kSecond;
constexpr int64_t kLinesEnough = 2000;
constexpr size_t kChangesMax = 8;
constexpr Nanos kHarmlessDelay = 50 * kMillisecond;
constexpr Nanos kHarmlessWait = 1100 * kMillisecond;  // long enough to change printed seconds
// A difference that changes each field of a date.
constexpr Nanos kOtherTime = (400 * 24 + 11) * kHour + 17 * 60 * kSecond + 23 * kSecond;

void SetDefaultHorizonAndClock(Plan& plan) {
  if (plan.horizon_ns == 0) plan.horizon_ns = LastStep(plan.steps) + kQuiet;
  if (!plan.clock_reading_ns) plan.clock_reading_ns = kMicrosecond;  // the default of `run`
}

// Returns another value of the same type. A text keeps its length, and differs from what OtherMaps
// makes of it.
Value ChangedValue(const Value& value) {
  if (value.type == ValueType::kString || value.type == ValueType::kBinary) {
    Value changed = OtherValue(OtherValue(value));
    if (changed == value) changed.bytes += 'x';
    return changed;
  }
  return value.bytes.empty() ? Value::Integer(ValueType::kUInt32, 7) : OtherValue(value);
}

// Returns the first key of the map that the tracker covers, with another value. If there is none,
// returns a new key.
std::optional<FirstKey> KeyChangeForTracker(const TrackedKey& tracked,
                                            const std::vector<FirstKey>& keys,
                                            const PossibleChanges& possible) {
  const bool prefix = (tracked.mask & kTrackPrefix) != 0;
  for (const FirstKey& one : keys) {
    const bool covers = prefix ? one.key.starts_with(tracked.key) : one.key == tracked.key;
    if (covers && (tracked.mask & kTrackModify) != 0)
      return FirstKey{one.key, ChangedValue(one.value)};
  }
  if ((tracked.mask & kTrackAdd) == 0) return std::nullopt;
  return possible.NewKey(tracked.key, prefix);
}

// Returns the program's trackers, and the keys that it reads or lists again and again, as if it
// tracked them.
std::vector<TrackedKey> WatchedKeys(const ProgramOutcome& run, Nanos settled_ns) {
  std::vector<TrackedKey> watched = run.tracked;
  std::set<std::pair<std::string, int32_t>> met;
  for (const Call& call : run.history().calls) {
    const bool reads = call.Reads() && call.name != kTraceNull;
    if (call.begin_ns < settled_ns || (!reads && call.op != Op::kIterInit)) continue;
    const int32_t mask = kTrackAdd | (reads ? kTrackModify : kTrackPrefix);
    if (met.emplace(call.key, mask).second) watched.push_back({call.key, mask});
  }
  return watched;
}

void AddChangesAndSignal(const ProgramOutcome& waiting, Plan& plan) {
  const int64_t lines = std::count(waiting.trace.begin(), waiting.trace.end(), '\n');
  const Nanos quiet_ns =
      std::clamp(kQuiet / std::max<int64_t>(lines / kLinesEnough, 1), kQuietLeast, kQuiet);
  const Nanos begin_ns = LastStep(plan.steps) + quiet_ns;
  const std::vector<FirstKey> keys = KeysAtEnd(waiting);
  const PossibleChanges possible = PossibleChangesIn(plan, waiting, /*real_corosync=*/false);
  std::set<std::string> changed;
  for (const TrackedKey& tracked : WatchedKeys(waiting, LastStep(plan.steps) + quiet_ns / 2)) {
    const auto change = KeyChangeForTracker(tracked, keys, possible);
    if (!change || changed.size() == kChangesMax || !changed.insert(change->key).second) continue;
    plan.steps.push_back(
        ChangeAt(change->key, change->value, begin_ns + std::ssize(changed) * kSecond));
  }
  plan.steps.push_back(SignalAt(SIGTERM, begin_ns + quiet_ns));
  plan.horizon_ns = begin_ns + 2 * quiet_ns;
  NumberSteps(plan);
}

// Corosync acts on these keys, or refuses to change them.
bool IsKeyOfCorosync(std::string_view key) {
  constexpr std::array kSections = {"config",  "internal_configuration",
                                    "logging", "nodelist",
                                    "quorum",  "resources",
                                    "runtime", "stats",
                                    "system",  "totem",
                                    "uidgid"};
  return std::ranges::count(kSections, TakeTo(key, ".")) > 0;
}

void AddLastStepsOfDaemon(const ProgramOutcome& waiting, Plan& plan) {
  const Nanos signal_ns = LastStep(plan.steps) + kDaemonsTime;
  const std::vector<FirstKey> keys = KeysAtEnd(waiting);
  const PossibleChanges possible = PossibleChangesIn(plan, waiting, /*real_corosync=*/true);
  std::set<std::string> changed;
  for (const TrackedKey& tracked : waiting.tracked) {
    const auto change = KeyChangeForTracker(tracked, keys, possible);
    if (!change || IsKeyOfCorosync(change->key) || changed.size() == kChangesMax) continue;
    if (!changed.insert(change->key).second) continue;
    plan.steps.push_back(ChangeAt(change->key, change->value, signal_ns - kLastChanges));
    plan.steps.back().by = Actor::kPeer;
  }
  plan.steps.push_back(SignalAt(SIGTERM, signal_ns));
  plan.horizon_ns = signal_ns + kSettle;
  NumberSteps(plan);
}

std::string DifferenceOfRuns(const Plan& plan, const ProgramOutcome& one,
                             const ProgramOutcome& other, const IgnoredLines& ignored) {
  if (one.ending != other.ending)
    return "in one run it " + HowItEnds(plan, one) + ", and in another it " +
           HowItEnds(plan, other);
  const std::string output =
      FirstDifference(OutputAndFilesOf(one), OutputAndFilesOf(other), ignored);
  if (!output.empty()) return "one run printed " + output;
  const std::string errors = FirstDifference(one.errors, other.errors, ignored);
  if (!errors.empty()) return "on standard error, one run printed " + errors;
  return {};
}

// Adds this delay to every reply.
Plan WithLateReplies(Plan plan, Nanos delay_ns) {
  plan.faults.push_back({.kind = FaultKind::kServiceReplyDelay, .from = 1, .delay_ns = delay_ns});
  return plan;
}

// Returns the lines that both maps have.
std::string CommonLines(std::string_view keys, std::string_view steady) {
  if (keys == steady) return std::string(keys);
  const std::vector<std::string> others = SplitLines(steady);
  const std::set<std::string_view> there(others.begin(), others.end());
  std::string common;
  for (const std::string& line : SplitLines(keys)) {
    if (there.count(line) != 0) common += line + "\n";
  }
  return common;
}

// Returns what the program has read or heard of the keys that its plan changes, in order.
std::vector<std::string> ValuesSeen(const Plan& plan, const ProgramOutcome& run) {
  std::set<std::string, std::less<>> changed;
  bool all = false;
  for (const Step& step : plan.steps) {
    if (!IsChange(step)) continue;
    all = all || !step.key;
    if (step.key) changed.insert(KeyText(*step.key));
  }
  std::vector<std::string> seen;
  for (const Callback& one : run.history().callbacks) seen.emplace_back(one.value);
  for (const Call& call : run.history().calls) {
    if (call.op == Op::kIterNext) seen.push_back(call.key);
    if (!call.Reads() || (!all && !changed.contains(call.name))) continue;
    seen.push_back(call.value ? FormatValue(*call.value) : std::string(call.result));
  }
  return seen;
}

// Tells whether a delay has moved the program past a change of its plan.
bool SeesOtherValues(const Baseline& baseline, const ProgramOutcome& run) {
  if (std::ranges::none_of(baseline.plan.steps, IsChange)) return false;
  return ValuesSeen(baseline.plan, baseline.run) != ValuesSeen(baseline.plan, run);
}

// The same plan with late replies, another time of day and another seed.
Plan PlanAtOtherTime(const Plan& plan) {
  Plan other = WithLateReplies(plan, kHarmlessWait);
  other.seed ^= 1;
  other.faults.push_back({.kind = FaultKind::kHostClockJump, .nth = 1, .delay_ns = kOtherTime});
  return other;
}

// Two runs of a plan without changes, which differ only in time.
struct StillRuns {
  ProgramOutcome usual;
  ProgramOutcome late;
  VaryingNumbers values;  // numbers that the map changes, and time does not
};

class BaselineMaker {
 public:
  BaselineMaker(ProgramRunner& runner, const BaselineOptions& options)
      : runner_(runner), options_(options) {}

  // The notes on the plan also follow an error, which they may explain.
  ErrorOr<Baseline> MakeWithNotes(const Plan& plan) {
    auto baseline = Make(plan);
    if (baseline) {
      for (const Step& change : baseline->harmful) {
        baseline->told.push_back("the program fails when " + *change.key + " becomes " +
                                 FormatValue(*change.value) +
                                 ", so the other runs omit this change");
      }
      baseline->told.insert(baseline->told.begin(), notes_.begin(), notes_.end());
      return baseline;
    }
    std::string error = baseline.error();
    for (const std::string& note : notes_) error.append("\n").append(note);
    return Error(error);
  }

 private:
  void CollectPlanNotes(const ProgramOutcome& run) {
    notes_ = options_.plan_notes ? options_.plan_notes(run) : std::vector<std::string>();
    notes_.insert(notes_.end(), run.told.begin(), run.told.end());
    for (std::string& note : notes_) note.insert(0, "note: ");
  }

  ErrorOr<Baseline> Make(const Plan& plan) {
    Baseline baseline;
    baseline.ignored = options_.ignored;
    baseline.real_corosync = options_.real_corosync;
    baseline.plan = plan;
    if (!(options_.real_corosync ? RunBaselineWithRealCorosync(baseline) : RunToEnd(baseline))) {
      return Error(error_);
    }
    CollectPlanNotes(baseline.run);
    if (const std::string why = WhyUnfit(baseline.run, exits()); !why.empty())
      return Error(why + StacksOfFailure(baseline));
    baseline.told = NotesAbout(baseline.run);
    for (const std::string& word : options_.command) baseline.words.AddName(word);
    for (const Call& call : baseline.run.history().calls) baseline.words.AddName(call.key);
    for (const Callback& one : baseline.run.history().callbacks) baseline.words.AddName(one.name);
    baseline.words.AddUsualWords(AllTextOf(baseline.run));
    baseline.expected = options_.expected;
    if (const std::string why = NotAsExpected(options_.expected, baseline.run); !why.empty()) {
      return Error("the expectations are not met even without faults: " + why);
    }
    if (!options_.expected.keys.empty() && baseline.run.keys.empty()) {
      return Error(
          "cannot check --expect-key, because corosync is not running at the end of the baseline "
          "run; use a plan that leaves it running");
    }
    baseline.waits = !EndsItself(baseline.run);
    // Check that the run is deterministic. Except for a daemon, repeat it twice, to see whether one
    // run leaves state for the next.
    for (int i = 0; i < (baseline.daemon ? 1 : 2); ++i) {
      ProgramOutcome again;
      if (!Run(baseline.plan, again)) return Error(error_);
      const std::string differs =
          DifferenceOfRuns(baseline.plan, baseline.run, again, options_.ignored);
      // State that a snapshot did not undo may cause the difference, so retry without snapshots.
      if (!differs.empty() && runner_.StartAfresh()) return Make(plan);
      if (!differs.empty()) {
        return Error("the program is not repeatable even without faults: " + differs +
                     "; use --ignore=RE to skip lines that vary");
      }
    }
    if (const std::string why = WhyUnused(baseline.run); options_.needs_service && !why.empty()) {
      return Error(why);
    }
    if (baseline.daemon) return CompleteDaemonBaseline(std::move(baseline));
    if (!FindSteadyOutput(baseline) || !FindMapDependentLines(baseline) ||
        !FindResponsesToChanges(baseline)) {
      return Error(error_);
    }
    auto between =
        FindRacingChanges(baseline.run, {&baseline.plan, baseline.change_ns, baseline.signal_ns},
                          baseline.possible_changes(), runner_, baseline.ignored);
    if (!between) return Error(between.error());
    baseline.between = std::move(*between);
    auto survived = FindSurvivedSignals(baseline.run, baseline.plan, runner_);
    if (!survived) return Error(survived.error());
    baseline.survived = std::move(*survived);
    return baseline;
  }

  bool Run(const Plan& plan, ProgramOutcome& outcome) {
    return StoreResult(runner_.Run(plan), outcome);
  }
  bool RunAfresh(const Plan& plan, ProgramOutcome& outcome) {
    return StoreResult(runner_.RunAfresh(plan), outcome);
  }
  template <typename T>
  bool StoreResult(ErrorOr<T> result, T& value) {
    if (!result) {
      error_ = result.error();
      return false;
    }
    value = std::move(*result);
    return true;
  }

  [[nodiscard]] std::vector<int> exits() const {
    return options_.expected.exits.empty() ? std::vector<int>{0} : options_.expected.exits;
  }

  // Runs the plan again for the stack of a crash, or the stacks of a program that has not ended.
  // Each line follows a newline.
  std::string StacksOfFailure(const Baseline& baseline) {
    const EndingKind kind = baseline.run.ending.kind;
    const bool has_crash = kind == EndingKind::kCrash || baseline.run.crashed != 0;
    if (kind == EndingKind::kExit && !has_crash) {
      const SanitizerReport* const report = SanitizerErrorOf(baseline.run);
      return report == nullptr ? "" : "\n" + report->text;
    }
    const RunStacks stacks = runner_.Locate(baseline.plan, {});
    std::string text;
    if (kind != EndingKind::kExit && kind != EndingKind::kCrash) {
      for (const std::string& line : stacks.threads) text += "\n  " + line;
    }
    if (!has_crash || !stacks.crash) return text;
    if (kind != EndingKind::kCrash) text += "\n" + stacks.crash->stack.program + " crashed:";
    for (const std::string& line : LinesOf(stacks.crash->stack)) text += "\n  " + line;
    return text;
  }

  [[nodiscard]] bool IsFailedRun(const ProgramOutcome& run) const {
    return !WhyUnfit(run, exits()).empty() || !EndsItself(run) || HangsInCallback(run) ||
           !TracebackIn(run).empty() || SanitizerErrorOf(run) != nullptr;
  }

  // Runs a plan to which changes and then a signal were added, behind its `given` steps. Leaves out
  // each change that makes the program fail.
  bool RunWithAddedSteps(Baseline& baseline, size_t given) {
    if (!RunAfresh(baseline.plan, baseline.run)) return false;
    if (!IsFailedRun(baseline.run)) return true;
    Plan plan = baseline.plan;
    const auto first = plan.steps.begin() + static_cast<ptrdiff_t>(given);
    const std::vector<Step> changes(first, plan.steps.end() - 1);
    plan.steps.erase(first, plan.steps.end() - 1);
    NumberSteps(plan);
    ProgramOutcome run;
    if (changes.empty()) return true;
    if (!RunAfresh(plan, run)) return false;
    if (IsFailedRun(run)) return true;
    baseline.plan = plan;
    baseline.run = std::move(run);
    for (const Step& change : changes) {
      plan = baseline.plan;
      plan.steps.insert(plan.steps.end() - 1, change);
      NumberSteps(plan);
      if (!RunAfresh(plan, run)) return false;
      if (IsFailedRun(run)) {
        baseline.harmful.push_back(change);
      } else {
        baseline.plan = plan;
        baseline.run = run;
      }
    }
    return true;
  }

  bool RunToEnd(Baseline& baseline) {
    SetDefaultHorizonAndClock(baseline.plan);
    if (!RunAfresh(baseline.plan, baseline.run)) return false;
    if (EndsItself(baseline.run) || !HangingFunctionIn(baseline.run).empty()) return true;
    const size_t given = baseline.plan.steps.size();
    AddChangesAndSignal(baseline.run, baseline.plan);
    return RunWithAddedSteps(baseline, given);
  }

  bool RunBaselineWithRealCorosync(Baseline& baseline) {
    Plan& plan = baseline.plan;
    const bool has_signal = EndSignalOf(plan) >= 0;
    const Nanos given_ns = plan.horizon_ns;
    if (given_ns == 0)
      plan.horizon_ns = LastStep(plan.steps) + (has_signal ? kSettle : kDaemonsTime);
    SetDefaultHorizonAndClock(plan);
    if (!RunAfresh(plan, baseline.run)) return false;
    if (!HangingFunctionIn(baseline.run).empty()) return true;
    const bool ends = EndsItself(baseline.run);
    // A program that exits with 0 and leaves processes may have gone into the background.
    const bool leaves = baseline.run.ending.status == 0 &&
                        !SummariseDaemon(baseline.run.trace, 0).CensusAt(INT64_MAX).alive.empty();
    Baseline daemon = baseline;
    if (!has_signal && (!ends || leaves)) {
      AddLastStepsOfDaemon(baseline.run, daemon.plan);
      if (!RunWithAddedSteps(daemon, plan.steps.size())) return false;
    }
    daemon.signal_ns = EndSignalOf(daemon.plan);
    const DaemonSummary life = SummariseDaemon(daemon.run.trace, daemon.signal_ns);
    const ProcessSample census = life.CensusAt(daemon.signal_ns);
    const auto stays = [&](const auto& one) { return census.alive.contains(one.first.program); };
    if (daemon.signal_ns > 0 && census.at_ns >= daemon.signal_ns &&
        (census.has_first || std::ranges::any_of(life.asked, stays))) {
      daemon.daemon = life;
      baseline = std::move(daemon);
    } else if (given_ns == 0) {
      plan.horizon_ns = LastStep(plan.steps) + kDaemonsTime + kSettle;
    }
    return true;
  }

  // Completes a daemon's baseline. Its output serves only to tell whether a run says anything new.
  ErrorOr<Baseline> CompleteDaemonBaseline(Baseline baseline) {
    ProgramOutcome other;
    if (!LearnFromRunAtOtherTime(baseline, other)) return Error(error_);
    baseline.errors = CountLines(baseline.run.errors, baseline.ignored);
    baseline.told = NotesAbout(baseline.run);
    baseline.told.push_back(
        "the program is a daemon, so only its actions are judged, not its output. It is sent "
        "SIGTERM after " +
        FormatDuration(baseline.signal_ns) + ", or later in runs with an outage");
    return baseline;
  }

  // Learns which numbers change with late replies, another time of day and another seed. Such
  // differences are no defects.
  bool LearnFromRunAtOtherTime(Baseline& baseline, ProgramOutcome& run) {
    return Run(PlanAtOtherTime(baseline.plan), run) && LearnVaryingNumbers(baseline, run);
  }

  bool MakeRunsWithoutChanges(const Baseline& baseline) {
    if (still_) return true;
    StillRuns& still = still_.emplace();
    const Plan plan = WithoutChangesFrom(baseline.plan, 1);
    ProgramOutcome other;
    if (!Run(plan, still.usual) || !Run(PlanAtOtherTime(plan), still.late) ||
        !Run(OtherMaps(baseline.plan, baseline.run).front(), other)) {
      return false;
    }
    VaryingNumbers times;
    times.Learn(AllTextOf(still.usual), AllTextOf(still.late));
    still.values.Learn(AllTextOf(baseline.run), AllTextOf(other), &times);
    return true;
  }

  bool LearnVaryingNumbers(Baseline& baseline, const ProgramOutcome& run) {
    if (run.ending != baseline.run.ending) return true;
    const bool moved = !baseline.daemon && SeesOtherValues(baseline, run);
    if (moved && !MakeRunsWithoutChanges(baseline)) return false;
    const VaryingNumbers* const values = moved ? &still_->values : nullptr;
    VaryingNumbers& numbers = baseline.ignored.numbers;
    std::vector<std::string> learned =
        numbers.Learn(OutputAndFilesOf(baseline.run), OutputAndFilesOf(run), values);
    const std::vector<std::string> more = numbers.Learn(baseline.run.errors, run.errors, values);
    learned.insert(learned.end(), more.begin(), more.end());
    baseline.steady_keys = CommonLines(baseline.steady_keys, run.keys);
    if (learned.empty() || learned_) return true;
    learned_ = true;
    baseline.told.push_back(
        "numbers that depend on the time or on reply delays are not compared, for example in the "
        "line \"" +
        learned.front() + "\"");
    return true;
  }

  // Does not compare lines that a harmless change of the plan changes.
  void LeaveOutChangedLines(Baseline& baseline, const ProgramOutcome& run,
                            const std::string& why) const {
    auto lines = MissingLines(baseline.lines, baseline.OutputLines(run));
    if (still_ && SeesOtherValues(baseline, run)) {
      const LineCounts usual = baseline.OutputLines(still_->usual);
      const LineCounts late = baseline.OutputLines(still_->late);
      // Still compare a line that is missing only because the late program read another value.
      std::erase_if(lines, [&](const std::string& line) {
        return still_->values.Masked(line) != line && CountOf(usual, line) <= CountOf(late, line);
      });
    }
    for (const std::string& line : lines) baseline.lines.erase(line);
    if (lines.empty()) return;
    baseline.told.push_back("lines that depend on " + why + " are not compared, for example \"" +
                            lines.front() + "\"");
  }

  bool FindSteadyOutput(Baseline& baseline) {
    ProgramOutcome other;
    ProgramOutcome run;
    baseline.steady_keys = baseline.run.keys;
    if (!LearnFromRunAtOtherTime(baseline, other) ||
        !Run(WithLateReplies(baseline.plan, kHarmlessDelay), run)) {
      return false;
    }
    if (!LearnVaryingNumbers(baseline, run)) return false;
    const auto count = [&](const std::string& text) { return CountLines(text, baseline.ignored); };
    baseline.lines = count(OutputAndFilesOf(baseline.run));
    baseline.errors = count(baseline.run.errors);
    baseline.steady_keys = CommonLines(baseline.steady_keys, run.keys);
    if (run.ending != baseline.run.ending) {
      baseline.told.push_back("if each reply is delayed by 50ms, the program " +
                              HowItEnds(baseline.plan, run));
      return true;
    }
    LeaveOutChangedLines(baseline, run, "reply delays");
    if (other.ending == baseline.run.ending) {
      LeaveOutChangedLines(baseline, other, "random numbers or the time");
    }
    return true;
  }

  bool FindMapDependentLines(Baseline& baseline) {
    baseline.statements = MapDependentLines(baseline.OutputLines(baseline.run));
    for (const Plan& plan : OtherMaps(baseline.plan, baseline.run)) {
      ProgramOutcome run;
      if (!Run(plan, run)) return false;
      baseline.statements.Compare(baseline.OutputLines(run));
    }
    baseline.ignored_in_responses = baseline.ignored;
    baseline.ignored_in_responses.counters = baseline.statements.Counters();
    return true;
  }

  bool FindResponsesToChanges(Baseline& baseline) {
    baseline.change_ns = LastTime(baseline.plan.steps, IsChange);
    baseline.signal_ns = std::max(baseline.signal_ns, LastSignal(baseline.plan));
    if (baseline.change_ns <= 0 || baseline.change_ns > baseline.run.end_ns) {
      baseline.change_ns = -1;
    }
    auto responses =
        FindResponses(baseline.plan, baseline.run, runner_, baseline.ignored_in_responses);
    if (!StoreResult(std::move(responses), baseline.responses)) return false;
    if (baseline.run.listens && baseline.signal_ns >= 0 && baseline.responses.empty()) {
      baseline.told.push_back("cannot check the server: " + AdviceForServers());
    } else if (baseline.change_ns >= 0 && baseline.responses.empty()) {
      baseline.told.emplace_back(
          "cannot check whether the program keeps reacting to changes, because it has no visible "
          "reaction to them: it does not print, log, write a file or set a key");
    }
    return true;
  }

  ProgramRunner& runner_;
  const BaselineOptions& options_;
  std::string error_;
  std::vector<std::string> notes_;
  std::optional<StillRuns> still_;
  bool learned_ = false;  // the user has the note about varying numbers
};

}  // namespace

std::string TextOfOmission(const Baseline& baseline, const std::vector<std::string>& lacking) {
  const std::string& line = lacking.front();
  if (line.starts_with("cmap_")) return "does not call " + line;
  if (line.starts_with("syslog: ")) return "does not log " + QuotedLines(lacking);
  const std::vector<std::string> files = SplitLines(baseline.run.files + baseline.run.removed);
  const bool written = std::ranges::any_of(files, [&](const std::string& one) {
    return baseline.ignored.Masked(one) == line ||
           baseline.ignored_in_responses.Masked(one) == line;
  });
  return (written ? "does not write " : "does not print ") + QuotedLines(lacking);
}

ErrorOr<Baseline> MakeBaseline(const Plan& plan, ProgramRunner& runner,
                               const BaselineOptions& options) {
  return BaselineMaker(runner, options).MakeWithNotes(plan);
}

}  // namespace programs
}  // namespace cmapsim
