#include "sim/plan/review/missed_steps.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <utility>

#include "sim/core/text.h"
#include "sim/plan/fault.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace review {
namespace {

constexpr size_t kMostOfAKind = 10;

using Sentences = std::vector<std::string>;

// The results of others' steps, by step.
std::map<int64_t, std::string_view> ResultsOfOtherActors(std::string_view trace) {
  std::map<int64_t, std::string_view> results;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.mark != '@') continue;
    std::string_view rest = line.rest;
    const auto step = ParseNumber<int64_t>(TakeWord(rest));
    TakeWord(rest);  // skip the operation's name
    if (step) results[*step] = TakeWord(rest);
  }
  return results;
}

// Advice for a step of others that was refused; empty if there is none.
std::string AdviceOnRefusedStep(const Step& step, std::string_view result, PlanService service) {
  if (result != "CS_ERR_ACCESS" || !step.key || !ServiceMay(step.op)) return {};
  if (service == PlanService::kRealOfLibrary || service == PlanService::kRealOfProgram)
    return "; with a real corosync, a client performs this step, and clients cannot change " +
           *step.key;
  if (step.by != Actor::kPeer) return {};
  return "; clients cannot change " + *step.key + ", so use `by: service`";
}

bool EndsOrStopsService(const FaultRow* row) {
  using enum FaultMeaning;
  constexpr FaultMeaning kOfProcess[] = {kKills, kRestarts, kStops, kPauses};
  return row != nullptr && std::ranges::count(kOfProcess, row->meaning) > 0;
}

// Follows the service through a trace, while only steps change its state.
class ServiceLife {
 public:
  explicit ServiceLife(PlanService service) : is_real_(service == PlanService::kRealOfProgram) {}

  void ObserveLine(const TraceLine& line) {
    if (line.mark == '*' && EndsOrStopsService(FindFaultRow(line.Word(1)))) is_known_ = false;
    if (line.mark != '|' || line.Word(0) != "corosync") return;
    const std::string_view word = line.Word(1);
    if ((word == "dies" && state_ != kDead) || (word == "stops" && state_ != kStopped) ||
        (word == "starts" && state_ == kDead)) {
      is_known_ = false;
    }
  }

  // A unit test also takes steps that are not in its plan.
  void ObserveStepOfTest(const TraceLine& line) {
    const auto op = ParseOp(line.Word(1));
    if (op == Op::kService || op == Op::kMember || op == Op::kReload || op == Op::kReset)
      is_known_ = false;
  }

  // Returns why the step has no effect. Empty: it may have one.
  std::string_view WhyStepHasNoEffect(const Step& step) {
    // Record whether a reload adds a node, because that node does not run until a step starts it.
    for (const FirstKey& one : step.keys) adds_nodes_ = adds_nodes_ || one.key.ends_with(".nodeid");
    if (step.op == Op::kMember && is_real_) {
      const bool changes =
          step.joined ? left_.erase(step.node) > 0 : left_.insert(step.node).second;
      if (changes || !is_known_ || has_acted_ || adds_nodes_) return {};
      return step.joined ? "the node was already running" : "the node had already left";
    }
    if (step.op == Op::kReset) is_known_ = false;
    if (step.op != Op::kService) return {};
    has_acted_ = true;
    const State before = std::exchange(state_, StateAfter(step.action));
    if (state_ != before || !is_known_) return {};
    if (state_ == kRunning) return "the service was already running";
    return state_ == kStopped ? "the service was already stopped" : "the service was not running";
  }

 private:
  enum State : uint8_t { kRunning, kStopped, kDead };

  [[nodiscard]] State StateAfter(ServiceAction action) const {
    if (action == ServiceAction::kStart) return state_ == kDead ? kRunning : state_;
    if (action == ServiceAction::kKill || state_ == kDead) return kDead;
    return action == ServiceAction::kStop ? kStopped : kRunning;
  }

  const bool is_real_;
  State state_ = kRunning;
  bool is_known_ = true;
  bool has_acted_ = false;  // on the first node, whose id the plan does not have
  bool adds_nodes_ = false;
  std::set<uint32_t> left_;
};

Sentences NotesOnIneffectiveSteps(const Plan& plan, std::string_view trace, PlanService service) {
  const std::vector<const Step*> steps = StepsById(plan);
  std::set<int32_t> outside_reactions;
  for (const Step& step : plan.steps) outside_reactions.insert(step.id);
  Sentences notes;
  ServiceLife life(service);
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    life.ObserveLine(line);
    if (line.mark != '@') continue;
    const size_t id = ParseNumber<size_t>(line.Word(0)).value_or(steps.size());
    if (id >= steps.size()) {
      life.ObserveStepOfTest(line);
      continue;
    }
    const Step& step = *steps[id];
    const std::string_view why = life.WhyStepHasNoEffect(step);
    if (!why.empty() && !step.optional && outside_reactions.contains(step.id))
      notes.push_back(NoteOfNoEffect(DescribeStep(step) + ",", why));
  }
  return notes;
}

}  // namespace

void AppendNotesUpToLimit(Sentences& notes, const Sentences& of_a_kind, std::string_view what) {
  const size_t listed = std::min(of_a_kind.size(), kMostOfAKind);
  notes.insert(notes.end(), of_a_kind.begin(), of_a_kind.begin() + static_cast<ptrdiff_t>(listed));
  if (listed < of_a_kind.size())
    notes.push_back(std::to_string(of_a_kind.size() - listed) + " more " + std::string(what));
}

std::string NoteOfNoEffect(const std::string& what, std::string_view why) {
  return what + " had no effect: " + std::string(why);
}

std::string DescribeStep(const Step& step) {
  std::string text = "step " + std::to_string(step.id) + ", " + std::string(OpName(step.op));
  if (step.by == Actor::kPeer) text += " by a peer";
  if (step.by == Actor::kService) text += " by the service";
  return text;
}

StepReview ReviewSteps(const Plan& plan, std::string_view trace, PlanService service,
                       std::optional<Nanos> until_ns) {
  const std::map<int64_t, std::string_view> results = ResultsOfOtherActors(trace);
  Sentences failed;
  Sentences unreached;
  StepReview review;
  for (const Step& step : plan.steps) {
    if (!IsOtherStep(step) || step.optional) continue;
    const auto result = results.find(step.id);
    if (result == results.end()) {
      Sentences& list = until_ns && step.after_ns >= until_ns ? review.too_late : unreached;
      list.push_back(DescribeStep(step) + ", was never reached: the run ended earlier");
    } else if (result->second != "CS_OK") {
      Sentences& list = EffectOf(step.op) == OpEffect::kReads ? review.failed_reads : failed;
      list.push_back(DescribeStep(step) + ", failed: " + std::string(result->second) +
                     AdviceOnRefusedStep(step, result->second, service));
    }
  }
  AppendNotesUpToLimit(review.missed, failed, "steps failed");
  AppendNotesUpToLimit(review.missed, NotesOnIneffectiveSteps(plan, trace, service),
                       "steps had no effect");
  AppendNotesUpToLimit(review.missed, unreached, "steps were never reached");
  return review;
}

}  // namespace review
}  // namespace cmapsim
