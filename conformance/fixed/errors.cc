#include "conformance/fixed/errors.h"

#include <algorithm>
#include <future>
#include <map>
#include <mutex>
#include <optional>
#include <utility>

#include "conformance/fixed/breakdowns.h"
#include "conformance/judge/function_clauses.h"
#include "conformance/targets/daemon/service_offer.h"
#include "conformance/targets/live/live_faults.h"
#include "sim/core/match/glob.h"
#include "sim/plan/fault.h"
#include "sim/plan/plan.h"
#include "sim/trace/trace.h"

namespace cmapsim::inline fixed {
namespace {

constexpr std::string_view kNoPlan = "nobody has said yet how it comes about, or why it cannot";

// What a trace says about the judged call.
struct Seen {
  bool called = false;
  std::string outcome;       // the code, or how the run ended inside the call
  std::string not_offered;   // an operation of the plan that the library does not have
  bool struck_host = false;  // a fault of the client's host struck in the call
  bool struck_host_before = false;
  // The judged call uses a handle that was never issued, and was refused only for that.
  bool unknown_handle = false;
  bool struck = false;  // any other fault, anywhere
};

bool IsOfHost(const Plan& plan, int32_t fault) {
  const auto index = static_cast<size_t>(fault);
  // A signal need not strike in the judged call.
  return index < plan.faults.size() && RowOf(plan.faults[index].kind).OfHost() &&
         plan.faults[index].kind != FaultKind::kHostSignal;
}

class Reading {
 public:
  Reading(const ErrorPair& pair, const Plan& plan)
      : pair_(pair), plan_(plan), steps_(StepsById(plan)) {}

  void Next(const TraceEvent& event) {
    if (event.mark == '<' && event.word == "NOT_OFFERED")
      seen_.not_offered = FunctionOf(event.step);
    if (event.mark == '>' && IsJudged(event.step)) {
      seen_.struck_host_before = seen_.struck_host_before || seen_.struck_host;
      seen_.struck_host = false;
      seen_.called = true;
      open_ = event.step;
    } else if (event.mark == '<' && event.step == open_) {
      seen_.outcome = event.word;
      seen_.unknown_handle = seen_.outcome == "CS_ERR_BAD_HANDLE" && pair_.code != seen_.outcome &&
                             steps_[static_cast<size_t>(event.step)]->raw_handle.has_value();
      open_ = -1;
    } else if (event.mark == '=' && open_ != -1) {
      seen_.outcome = std::string(event.word);
      for (const TraceField& field : event.fields) {
        seen_.outcome += " " + std::string(field.value);
      }
    } else if (event.mark == '*') {
      const bool inside = open_ != -1;
      if (!IsOfHost(plan_, event.step)) {
        seen_.struck = true;
      } else {
        (inside ? seen_.struck_host : seen_.struck_host_before) = true;
      }
    }
  }

  [[nodiscard]] const Seen& seen() const { return seen_; }

 private:
  [[nodiscard]] bool IsJudged(int32_t step) const {
    const auto index = static_cast<size_t>(step);
    return index < steps_.size() && FunctionClauses(steps_[index]->op).function == pair_.function;
  }

  [[nodiscard]] std::string FunctionOf(int32_t step) const {
    const auto index = static_cast<size_t>(step);
    return index < steps_.size() ? std::string(FunctionClauses(steps_[index]->op).function)
                                 : std::string();
  }

  const ErrorPair& pair_;
  const Plan& plan_;
  const std::vector<const Step*> steps_;
  Seen seen_;
  int32_t open_ = -1;
};

// Returns why the trace shows nothing about the code. Empty: it shows something.
std::string ShowsNothing(const ErrorPair& pair, const Plan& plan, const Seen& seen) {
  if (!seen.not_offered.empty()) return "not offered: " + seen.not_offered;
  if (!seen.called) return "the run ended before " + pair.function + " was called";
  if (seen.unknown_handle) return "the library gave out no handle such as the plan names";
  if (seen.struck_host_before) return "the fault struck before the call that it was meant for";
  if (!plan.faults.empty() && !seen.struck && !seen.struck_host) {
    return "the fault found nothing to strike in " + pair.function;
  }
  return {};
}

std::string PropertyOf(const ErrorPair& pair, const ErrorWitness* witness) {
  std::string name = "errors/" + pair.function + "/" + pair.code;
  if (witness != nullptr && !witness->way.empty()) name += "/" + witness->way;
  return name;
}

// Returns "cmap_set.CS_ERR_TRY_AGAIN.overload" from the plan's path.
std::string StemOf(std::string_view path) {
  path.remove_prefix(path.rfind('/') + 1);
  return std::string(path.substr(0, path.rfind(".yaml")));
}

FixedCase Unseen(const ErrorPair& pair) {
  FixedCase unseen;
  unseen.clause = pair.clause->id;
  unseen.property = PropertyOf(pair, nullptr);
  unseen.detail = pair.reason.empty() ? std::string(kNoPlan) : pair.reason;
  return unseen;
}

// Returns why the plan's faults cannot strike on this target. Empty: they can.
std::string CannotStrike(const Plan& plan, const TargetInfo& info) {
  if (!info.live()) return {};
  if (HasServiceFaults(plan) && !info.no_service_faults.empty()) return info.no_service_faults;
  if (info.is_driver && !plan.faults.empty()) {
    return "a driver has its calls of the C library struck beside the simulated service alone";
  }
  if (std::string beyond = WhyBeyond(plan, info.not_offered); !beyond.empty()) return beyond;
  const auto possible = CheckLiveFaults(plan, info.real_time);
  return possible ? std::string() : possible.error();
}

FixedCase Skipped(const ErrorPair& pair, const ErrorWitness& witness, const std::string& why) {
  FixedCase skipped;
  skipped.clause = pair.clause->id;
  skipped.property = PropertyOf(pair, &witness);
  skipped.plan = witness.path;
  skipped.skipped = true;
  skipped.detail = why;
  return skipped;
}

// Runs witnesses on several targets at once. It judges the traces in the order of the witnesses, so
// that the number of targets does not change which ones are left out.
class WitnessRuns {
 public:
  explicit WitnessRuns(std::vector<FixedCase>& cases) : cases_(cases) {}

  void Add(const ErrorPair& pair, const ErrorWitness& witness) {
    runs_.push_back({&pair, &witness, cases_.size()});
    cases_.push_back(Skipped(pair, witness, Breakdowns::kLeftOut));
  }

  [[nodiscard]] ErrorOr<void> Run(Target& target, const std::vector<Target*>& others) {
    std::vector<std::future<void>> working;
    working.reserve(others.size());
    for (Target* other : others) {
      working.push_back(std::async(std::launch::async, [this, other] { Work(*other); }));
    }
    Work(target);
    for (std::future<void>& work : working) work.get();
    if (error_) return Error(*error_);
    return {};
  }

 private:
  struct WitnessRun {
    const ErrorPair* pair;
    const ErrorWitness* witness;
    size_t place;  // the index in the cases
  };

  void Work(Target& target) {
    while (const std::optional<size_t> next = Take()) {
      const ErrorWitness& witness = *runs_[*next].witness;
      const auto trace = target.Run(witness.plan, TraceLevel::kApi);
      const std::lock_guard lock(mutex_);
      if (!trace) {
        if (!error_) error_ = witness.path + ": " + trace.error();
        return;
      }
      traces_.emplace(*next, *trace);
      CountInOrder();
    }
  }

  std::optional<size_t> Take() {
    const std::lock_guard lock(mutex_);
    if (error_ || breakdowns_.Enough() || taken_ == runs_.size()) return std::nullopt;
    return taken_++;
  }

  void CountInOrder() {
    for (auto next = traces_.find(counted_); next != traces_.end() && !breakdowns_.Enough();
         next = traces_.find(++counted_)) {
      const WitnessRun& run = runs_[counted_];
      FixedCase& shown = cases_[run.place];
      shown = JudgeErrorWitness(*run.pair, *run.witness, next->second);
      breakdowns_.CountService(next->second);
      if (shown.seen) breakdowns_.Count(shown.seen->outcome);
      traces_.erase(next);
    }
  }

  std::vector<FixedCase>& cases_;
  std::vector<WitnessRun> runs_;

  std::mutex mutex_;  // guards all below, and the cases while targets run
  size_t taken_ = 0;
  size_t counted_ = 0;
  std::map<size_t, std::string> traces_;  // traces that wait for an earlier one
  Breakdowns breakdowns_;
  std::optional<std::string> error_;
};

}  // namespace

FixedCase JudgeErrorWitness(const ErrorPair& pair, const ErrorWitness& witness,
                            std::string_view trace) {
  FixedCase shown;
  shown.clause = pair.clause->id;
  shown.property = PropertyOf(pair, &witness);
  shown.plan = witness.path;
  Reading reading(pair, witness.plan);
  const auto events = ParseTrace(trace);
  if (!events) {
    shown.detail = "a line of the trace is not a trace line";
    return shown;
  }
  for (const TraceEvent& event : *events) reading.Next(event);
  shown.detail = ShowsNothing(pair, witness.plan, reading.seen());
  if (!shown.detail.empty()) return shown;

  Observation seen;
  seen.clause = pair.clause->id;
  seen.situation = {SituationId::kPlan, StemOf(witness.path)};
  seen.outcome = reading.seen().outcome;
  seen.conformity = seen.outcome == pair.code ? Conformity::kConforms : Conformity::kDeparts;
  shown.detail = witness.means;
  if (!witness.possible) shown.detail += " (Robustness: no correct system does this.)";
  if (seen.conformity == Conformity::kDeparts) {
    shown.detail = "expected " + pair.code + " of " + pair.function + ", got " + seen.outcome +
                   ": " + shown.detail;
  }
  seen.detail = shown.detail;
  shown.seen = std::move(seen);
  return shown;
}

ErrorOr<std::vector<FixedCase>> RunErrorCodes(Target& target, const FixedCaseOptions& options) {
  std::vector<FixedCase> cases;
  WitnessRuns runs(cases);
  const Glob glob = Glob::Checked(options.clause_glob);
  for (const ErrorPair& pair : ErrorPairs()) {
    if (!glob.Matches(pair.clause->id)) continue;
    const size_t before = cases.size();
    for (const ErrorWitness& witness : pair.witnesses) {
      if (!witness.IsOf(target.info().transport)) continue;
      const std::string why = CannotStrike(witness.plan, target.info());
      if (why.empty()) {
        runs.Add(pair, witness);
      } else {
        cases.push_back(Skipped(pair, witness, why));
      }
    }
    if (cases.size() == before) cases.push_back(Unseen(pair));
  }
  if (auto ran = runs.Run(target, options.others); !ran) return Error(ran.error());
  return cases;
}

}  // namespace cmapsim::fixed
