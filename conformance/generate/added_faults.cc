#include "conformance/generate/added_faults.h"

#include <algorithm>
#include <utility>

#include "conformance/generate/faults/fault_points.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

constexpr size_t kMostFaults = 5;
// A run with more calls gets only one fault, because its rehearsals are dear.
constexpr int64_t kCallsOfLongRun = 1000;
// Slots that no property uses.
constexpr int32_t kSpareSlot = 1000;
constexpr char kLaterKey[] = "test.later";

bool HasOperation(const Plan& plan, Op op) {
  return std::ranges::any_of(StepsById(plan), [op](const Step* step) { return step->op == op; });
}

// Such a plan reads its keys back by itself.
bool IsConcurrent(const Plan& plan) {
  return !plan.tasks.empty() || std::ranges::any_of(plan.steps, [](const Step& step) {
    return step.op == Op::kSigaction && !step.on_callback.empty();
  });
}

// A request to a service that stays stopped would wait for as long as the plan has steps to come.
bool StopsService(const Plan& plan) {
  return std::ranges::any_of(plan.steps, [](const Step& step) {
    return step.op == Op::kService && step.action == ServiceAction::kStop;
  });
}

// Returns the places of the steps at which a fault can be aimed. Those behind an endless dispatch
// are seldom reached.
std::vector<size_t> StepsThatCanGetFaults(const Plan& plan) {
  std::vector<size_t> places;
  for (size_t i = 0; i < plan.steps.size(); ++i) {
    const Step& step = plan.steps[i];
    const bool calls = NeedsService(step.op) || step.op == Op::kFinalize || step.op == Op::kJoin;
    if (!calls || IsOtherStep(step) || step.raw_handle || step.null_output) continue;
    places.push_back(i);
    if (step.op == Op::kDispatch && step.mode == kDispatchBlocking) break;
  }
  return places;
}

std::vector<AimedFault> AimRandomFaults(Script& s, const Plan& plan) {
  using enum DispatchRow;
  const std::vector<size_t> places = StepsThatCanGetFaults(plan);
  std::vector<AimedFault> aims;
  if (places.empty()) return aims;
  const size_t wanted = s.Pick<size_t>({1, 1, 1, 2, 2, 3, 4, 5});
  while (aims.size() < wanted && aims.size() + plan.faults.size() < kMostFaults) {
    const bool here = !aims.empty() && s.OneIn(2);
    AimedFault aim = {
        .kind = s.Pick({kSignal, kSignal, kSignal, kError, kError, kError, kDelay, kDeath})};
    aim.step = here ? aims.back().step : s.Pick(places);
    if (here && s.OneIn(2)) aim.kind = aims.back().kind;
    aims.push_back(aim);
  }
  std::ranges::stable_sort(aims, {}, &AimedFault::step);
  return aims;
}

// Returns the steps that stand in place of one that a fault will hit. The fault hits the first.
std::vector<Step> WithRetry(const Step& step, bool iterates) {
  if (MakesConnection(step.op)) {
    Step spare = step;
    spare.connection = kSpareSlot;
    return {spare, Get(kLaterKey, 8, kSpareSlot), Finalize(kSpareSlot), step};
  }
  if (step.op == Op::kTrackAdd) {
    Step spare = step;
    spare.tracker = kSpareSlot + 1;
    spare.on_callback.clear();
    return {spare, TrackDelete(spare.tracker, step.connection), step};
  }
  // Do not repeat a deletion under an iterator, because that crashes corosync 3.1.7.
  const bool repeats = SendsRequest(step.op) && !(step.op == Op::kDelete && iterates);
  std::vector<Step> steps = {step};
  if (ChangesKey(step.op) && step.key) {
    const size_t size = step.value ? std::min(step.value->bytes.size(), kLongestValue) : 0;
    steps.push_back(Get(*step.key, static_cast<uint32_t>(size + 64), step.connection));
  }
  if (repeats) steps.push_back(step);
  return steps;
}

void AddRetries(Plan& plan, std::vector<AimedFault>& aims) {
  const bool iterates = HasOperation(plan, Op::kIterInit);
  std::vector<Step> steps;
  auto aim = aims.begin();
  for (size_t i = 0; i < plan.steps.size(); ++i) {
    if (aim == aims.end() || aim->step != i) {
      steps.push_back(std::move(plan.steps[i]));
      continue;
    }
    const auto others =
        std::find_if(aim, aims.end(), [i](const AimedFault& a) { return a.step != i; });
    for (; aim != others; ++aim) aim->step = steps.size();
    std::ranges::move(WithRetry(plan.steps[i], iterates), std::back_inserter(steps));
  }
  plan.steps = std::move(steps);
}

void Insert(Plan& plan, size_t at, const std::vector<Step>& steps, std::vector<AimedFault>& aims) {
  plan.steps.insert(plan.steps.begin() + static_cast<ptrdiff_t>(at), steps.begin(), steps.end());
  for (AimedFault& aim : aims) aim.step += aim.step >= at ? steps.size() : 0;
}

void SetHandler(Script& s, Plan& plan, std::vector<AimedFault>& aims) {
  const auto is_set = [](const Step& step) {
    return step.op == Op::kSigaction && step.signal == kEmptySignal;
  };
  if (std::ranges::count(aims, DispatchRow::kSignal, &AimedFault::kind) == 0) return;
  if (std::ranges::none_of(plan.steps, is_set)) Insert(plan, 0, {EmptyHandler(s.OneIn(2))}, aims);
}

// Uses the connection of the last step that was hit once more, before it is finalized.
void UseConnectionAgain(Script& s, Plan& plan, size_t last, size_t first_fault) {
  const int32_t connection =
      plan.steps[last].connection == kSpareSlot ? 0 : plan.steps[last].connection;
  Nanos late_ns = 0;
  bool reconnects = false;
  for (size_t i = first_fault; i < plan.faults.size(); ++i) {
    const FaultMeaning meaning = MeaningOf(plan.faults[i].kind);
    if (meaning != FaultMeaning::kDelays) late_ns += plan.faults[i].delay_ns;
    reconnects = reconnects || meaning == FaultMeaning::kCuts || meaning == FaultMeaning::kRestarts;
  }
  std::vector<Step> steps;
  if (late_ns > 0) steps.push_back(Sleep(late_ns + (reconnects ? 3 * kSecond : 20 * kMillisecond)));
  steps.push_back(Dispatch(kDispatchAll, connection));
  steps.push_back(Dispatch(kDispatchOneNonblocking, connection));
  if (!HasOperation(plan, Op::kInitializeMap)) {
    steps.push_back(TrackAdd(kSpareSlot, kLaterKey, kTrackAll, connection));
    steps.push_back(ByPeer(Set(kLaterKey, Small(1))));
    steps.push_back(
        Dispatch(s.Pick({kDispatchAll, kDispatchOne, kDispatchOneNonblocking}), connection));
    steps.push_back(Get(kLaterKey, 8, connection));
  }
  if (reconnects) {
    steps.insert(steps.end(), {Initialize(kSpareSlot + 1), Get(kLaterKey, 8, kSpareSlot + 1),
                               Finalize(kSpareSlot + 1)});
  }
  const auto end = std::find_if(
      plan.steps.begin() + static_cast<ptrdiff_t>(last) + 1, plan.steps.end(),
      [&](const Step& step) { return step.op == Op::kFinalize && step.connection == connection; });
  plan.steps.insert(end, steps.begin(), steps.end());
}

}  // namespace
}  // namespace suite

void AddFaults(suite::Script& script, Plan& plan, bool anywhere) {
  using namespace suite;  // NOLINT(google-build-using-namespace): it is all about scripts
  if (!script.options().rehearse) return;
  std::vector<AimedFault> aims = script.aims();
  if (aims.empty() && anywhere) {
    aims = AimRandomFaults(script, plan);
    if (!IsConcurrent(plan)) AddRetries(plan, aims);
  }
  if (aims.empty()) return;
  SetHandler(script, plan, aims);
  const size_t first_fault = plan.faults.size();
  std::optional<Rehearsal> before;
  for (const AimedFault& aim : aims) {
    // Rehearse again for each step that gets a fault, because a fault changes the later calls.
    if (&aim == aims.data() || (&aim - 1)->step != aim.step) {
      before = RehearseSteps(plan, aim.step, script.options());
    }
    const auto after = before && before->finished
                           ? RehearseSteps(plan, aim.step + 1, script.options())
                           : std::nullopt;
    if (!after) break;
    const ChosenFaults chosen = ChooseFault(script, plan, aim, {*before, *after});
    plan.faults.insert(plan.faults.end(), chosen.faults.begin(), chosen.faults.end());
    if (chosen.signal_after_ns) Insert(plan, aim.step, {EmptySignal(chosen.signal_after_ns)}, aims);
    if (script.aims().empty() && after->Calls() > kCallsOfLongRun) break;
  }
  if (!IsConcurrent(plan) && !StopsService(plan))
    UseConnectionAgain(script, plan, aims.back().step, first_fault);
  NumberSteps(plan);
}

}  // namespace generate
}  // namespace cmapsim
