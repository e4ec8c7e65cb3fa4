#include "conformance/sweep/sweep.h"

#include <algorithm>
#include <atomic>
#include <mutex>
#include <optional>
#include <set>
#include <span>
#include <utility>

#include "conformance/sweep/judge_plan.h"
#include "conformance/sweep/repeated_points.h"
#include "sim/plan/occurrences.h"

namespace cmapsim {
inline namespace sweep {
namespace {

// Tells whether each of the faults was injected. A signal counts if its handler ran.
bool WereAllFaultsInjected(std::span<const Fault> faults, const RunRecord& run) {
  std::vector<bool> injected(faults.size(), false);
  bool handled = false;
  for (const TraceEvent& event : run.events) {
    if (event.mark == '!' && !event.Field("signal").empty()) handled = true;
    if (event.mark == '*' && event.step >= 0 && static_cast<size_t>(event.step) < injected.size()) {
      injected[static_cast<size_t>(event.step)] = true;
    }
  }
  if (faults.front().kind == FaultKind::kHostSignal && !handled) return false;
  return std::find(injected.begin(), injected.end(), false) == injected.end();
}

bool BeginsPair(const Fault& fault) {
  return fault.kind != FaultKind::kHostSignal && fault.kind != FaultKind::kHostDelay &&
         fault.kind != FaultKind::kHostClockJump;
}

std::vector<Trial> OneTrialPerFault(const std::vector<Fault>& faults) {
  std::vector<Trial> trials;
  trials.reserve(faults.size());
  for (const Fault& fault : faults) trials.push_back({{fault}, {}});
  return trials;
}

// For signals the plan first sets a handler, which does nothing.
enum class Handler : uint8_t { kNone, kPlain, kRestarts };

Plan WithHandler(Plan plan, Handler handler) {
  if (handler == Handler::kNone) return plan;
  Step step;
  step.op = Op::kSigaction;
  step.signal = kSweepSignal;
  step.restart = handler == Handler::kRestarts;
  plan.steps.insert(plan.steps.begin(), std::move(step));
  NumberSteps(plan);
  return plan;
}

// What the id of a finding has behind the text of its faults.
std::string SuffixOfFaults(Handler handler) {
  return handler == Handler::kRestarts ? " SA_RESTART" : "";
}

void MarkIfKnownDeparture(const RunFinding& finding, SweptFinding& found) {
  if (finding.of_corosync == nullptr) return;
  found.known = finding.of_corosync->reason;
  found.known_as = "departs: " + finding.of_corosync->situation.Id();
}

// A scenario with one kind of handler, on one target. It adds what it finds to the report.
class PlanSubject : public SweepSubject {
 public:
  PlanSubject(const Scenario& scenario, Handler handler, Target& target,
              const SweepOptions& options, LibrarySweepReport& report)
      : scenario_(scenario),
        handler_(handler),
        suffix_(SuffixOfFaults(handler)),
        target_(target),
        options_(options),
        report_(report),
        sweeper_(*this, 1, options.most_hangs) {}

  void SweepSingles() {
    if (auto taken = RunBaseline(); !taken) {
      report_.problem = taken.error();
      return;
    }
    const FaultChoice choice = FaultChoiceCountingRepeats(report_.singles);
    const Occurrences& counts = baseline_.run->counts;
    const std::vector<Fault> faults =
        handler_ == Handler::kNone ? FaultsAfter({}, counts, choice) : SignalsOf(counts, choice);
    if (faults.empty() && handler_ == Handler::kNone) {
      report_.problem = "the plan makes no call that can fail, so there is nothing to sweep";
      return;
    }
    std::map<std::string, std::vector<Fault>> classes;
    for (const Fault& fault : faults) classes[PointClass(fault) + suffix_].push_back(fault);
    for (const auto& [name, of_class] : classes) {
      report_.classes[name].points += CountPoints(of_class);
      report_.classes[name].faults += std::ssize(of_class);
    }
    sweeper_.InjectEach(OneTrialPerFault(faults));
    report_.singles.Add(sweeper_.swept().singles);
    report_.problem = sweeper_.swept().problem;
  }

  void SweepPairs() {
    // The list is unused: making it counts the points that are skipped as repetitions.
    static_cast<void>(SecondFaultsBetween({}, baseline_.run->counts));
    sweeper_.InjectPairs();
    report_.pairs.Add(sweeper_.swept().pairs);
    report_.problem = sweeper_.swept().problem;
  }

  [[nodiscard]] std::string TextOf(const Trial& trial) const override {
    return FaultsText(trial.faults) + suffix_;
  }

  bool GoesOn(const SweepResult& swept) override {
    const int64_t runs = swept.singles.faults + swept.pairs.faults;
    return options_.go_on(runs - std::exchange(known_runs_, runs));
  }

  ErrorOr<TrialResult> Try(const Trial& trial, const RunPosition& turn) override {
    const auto run = baseline_.RunWith(trial.faults, target_);
    if (!run) return Error(run.error());
    const Fault& last = trial.faults.back();
    const bool injected = WereAllFaultsInjected(trial.faults, *run);
    TrialResult tried = {.takes_point = injected || MayChangeNothing(last),
                         .costly = run->ending == EndingKind::kHang};
    if (!tried.takes_point) {
      tried.not_taken = scenario_.name + ": " + TextOf(trial) + " nth=" + std::to_string(last.nth);
    }
    for (RunFinding& finding : baseline_.Judge(*run)) {
      const auto shows_alone = [&](const Fault& one) {
        return of_one_.contains(finding.kind + ": " + FaultText(one));
      };
      if (turn.is_pair && std::ranges::any_of(trial.faults, shows_alone)) {
        ++tried.of_one;
        continue;
      }
      if (!turn.is_pair) of_one_.insert(finding.kind + ": " + FaultText(last));
      const std::string id = baseline_.SignatureOf(finding, TextOf(trial));
      SweptFinding& found = report_.found[id];
      // Both libraries may have a defect with this id. libqb's known one must not be the example.
      constexpr size_t kAfterAllOfLibcmap = 1 << 24;
      const CallingLibrary caller = CallerOfFaults(*run);
      const size_t rank = caller == CallingLibrary::kLibqb ? kAfterAllOfLibcmap : 0;
      if (!found.AddRuns(1, rank + baseline_.plan.steps.size())) continue;
      found.caller = caller;
      found.id = id;
      found.detail = std::move(finding.detail);
      found.scenario = scenario_.name;
      found.plan = baseline_.plan;
      if (options_.is_corosync) MarkIfKnownDeparture(finding, found);
    }
    if (!options_.pairs || turn.is_pair || !injected || !BeginsPair(last)) return tried;
    tried.ended_early = !run->has_summary || run->ending != EndingKind::kFinished;
    if (tried.ended_early) return tried;
    Occurrences after = run->at_injection;
    PassOver(last, after);
    tried.seconds = [this, after, until = run->counts] {
      return SecondFaultsBetween(after, until);
    };
    return tried;
  }

 private:
  ErrorOr<void> RunBaseline() {
    if (!scenario_.plan.faults.empty()) {
      return Error("cannot sweep a plan that already has faults; remove them");
    }
    if (auto taken = baseline_.RunWithoutFaults(WithHandler(scenario_.plan, handler_), target_);
        !taken) {
      return taken;
    }
    if (!baseline_.run) return Error("cannot parse the trace");
    if (!baseline_.judge) {
      std::string error = "the run ends with " + std::string(EndingName(baseline_.run->ending)) +
                          " even without faults, so there is nothing to sweep";
      if (baseline_.run->ending == EndingKind::kCrash && options_.crash_stack) {
        for (const std::string& line : options_.crash_stack(target_, baseline_.plan))
          error += "\n  " + line;
      }
      return Error(error);
    }
    if (!options_.every_point && StepsById(scenario_.plan).size() > kStepsOfShortPlan) {
      repeated_.emplace(baseline_.trace, baseline_.run->counts);
    }
    return {};
  }

  // The choice counts the points that it leaves out.
  FaultChoice FaultChoiceCountingRepeats(SweepCounts& counts) const {
    FaultChoice choice = options_.choice;
    if (!repeated_) return choice;
    choice.leaves_out = [this, &counts](const Fault& fault) {
      const bool repeats = repeated_->Has(fault);
      counts.repeated += repeats ? 1 : 0;
      return repeats;
    };
    return choice;
  }

  std::vector<Trial> SecondFaultsBetween(const Occurrences& after, const Occurrences& until) {
    FaultChoice choice = FaultChoiceCountingRepeats(report_.pairs);
    choice.timing = false;
    return OneTrialPerFault(FaultsAfter(after, until, choice));
  }

  const Scenario& scenario_;
  const Handler handler_;
  const std::string suffix_;  // behind the text of each fault
  Target& target_;
  const SweepOptions& options_;
  LibrarySweepReport& report_;
  Sweeper sweeper_;
  PlanBaseline baseline_;
  std::optional<RepeatedPoints> repeated_;  // of a long plan
  std::set<std::string> of_one_;  // kinds of findings with the fault that makes them alone
  int64_t known_runs_ = 0;
};

}  // namespace

void LibrarySweepReport::Add(LibrarySweepReport other) {
  singles.Add(other.singles);
  pairs.Add(other.pairs);
  for (const auto& [name, counts] : other.classes) {
    classes[name].points += counts.points;
    classes[name].faults += counts.faults;
  }
  for (auto& [id, one] : std::exchange(other.found, {})) {
    SweptFinding& kept = found[id];
    if (!kept.AddRuns(one.runs, one.rank)) continue;
    one.runs = kept.runs;
    kept = std::move(one);
  }
}

ErrorOr<LibrarySweepReport> SweepUnit(const Scenario& scenario, Target& target,
                                      const SweepOptions& options) {
  LibrarySweepReport report;
  PlanSubject plain(scenario, Handler::kNone, target, options, report);
  plain.SweepSingles();
  for (const Handler handler : {Handler::kPlain, Handler::kRestarts}) {
    if (report.ended()) break;
    PlanSubject(scenario, handler, target, options, report).SweepSingles();
  }
  if (options.pairs && !report.ended()) plain.SweepPairs();
  if (!report.problem.empty()) return Error(scenario.name + ": " + report.problem);
  return report;
}

ErrorOr<std::optional<LibrarySweepReport>> RepeatSweptPlan(const Plan& plan, Target& target,
                                                           bool is_corosync) {
  PlanBaseline baseline;
  if (auto taken = baseline.RunWithoutFaults(plan, target); !taken) return Error(taken.error());
  if (!baseline.judge) return std::nullopt;
  const auto run = baseline.RunWith(plan.faults, target);
  if (!run) return Error(run.error());
  const bool restarts = !plan.steps.empty() && plan.steps[0].op == Op::kSigaction &&
                        plan.steps[0].signal == kSweepSignal && plan.steps[0].restart;
  const std::string faults =
      FaultsText(plan.faults) + SuffixOfFaults(restarts ? Handler::kRestarts : Handler::kNone);
  LibrarySweepReport report;
  for (const RunFinding& finding : baseline.Judge(*run)) {
    const std::string id = baseline.SignatureOf(finding, faults);
    SweptFinding& found = report.found[id];
    found.id = id;
    found.detail = finding.detail;
    found.plan = plan;
    found.caller = CallerOfFaults(*run);
    if (is_corosync) MarkIfKnownDeparture(finding, found);
  }
  return report;
}

ErrorOr<LibrarySweepReport> SweepAll(
    const std::vector<Scenario>& scenarios, const std::vector<Transport>& transports,
    const OpenTarget& open, const SweepOptions& options, int jobs,
    const std::function<void(int64_t done, int64_t total)>& progress) {
  std::vector<std::unique_ptr<Target>> targets(static_cast<size_t>(jobs));
  const auto sweep = [&](std::unique_ptr<Target>& target,
                         size_t unit) -> ErrorOr<LibrarySweepReport> {
    const Transport transport = transports[unit / scenarios.size()];
    if (target == nullptr || target->info().transport != transport) {
      auto opened = open(transport);
      if (!opened) return Error(opened.error());
      target = std::move(*opened);
    }
    return SweepUnit(scenarios[unit % scenarios.size()], *target, options);
  };
  std::vector<ErrorOr<LibrarySweepReport>> reports(scenarios.size() * transports.size());
  std::atomic<bool> failed = false;
  std::mutex mutex;
  int64_t done = 0;
  int64_t good = 0;
  InThreads(reports.size(), targets.size(), [&](size_t job, size_t unit) {
    if (failed || !options.shard.Has(static_cast<int64_t>(unit))) return;
    reports[unit] = sweep(targets[job], unit);
    if (reports[unit]) {
      for (auto& [id, found] : reports[unit]->found) found.unit = unit;
    } else {
      failed = true;
    }
    const std::lock_guard lock(mutex);
    good += reports[unit] ? 1 : 0;
    progress(++done, options.shard.Count(0, std::ssize(reports)));
  });
  LibrarySweepReport all;
  for (ErrorOr<LibrarySweepReport>& report : reports) {
    if (!report && all.problem.empty()) all.problem = report.error();
    if (report) all.Add(std::move(*report));
  }
  if (good == 0 && failed) return Error(all.problem);
  return all;
}

}  // namespace sweep
}  // namespace cmapsim
