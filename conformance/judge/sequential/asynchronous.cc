// Follows steps of the peer and the service that are in flight while the client goes on.
//
// On the virtual host an "@" line tells exactly when such a step took effect. Beside a real daemon
// the step takes effect at some time after the client reached it, and before its "@" line. The line
// may even come later than the callbacks that the step caused. Such a callback proves that the step
// took effect before.
#include <algorithm>

#include "conformance/judge/sequential/rules.h"
#include "sim/plan/operations.h"

namespace cmapsim {
inline namespace judge {
namespace {

bool ChangesKey(const Step& step) { return step.key && cmapsim::ChangesKey(step.op); }

auto FindPendingStep(RunState& state, const Step& step) {
  return std::ranges::find_if(state.under_way,
                              [&](const PendingStep& u) { return u.step == &step; });
}

void ApplyPendingChange(RunState& state, PendingStep& under_way, Nanos now_ns, Nanos due_ns) {
  under_way.committed = true;
  under_way.change = state.Change(*under_way.step, now_ns);
  if (under_way.change) state.delivery.MarkUnordered(under_way.change, under_way.since, due_ns);
}

}  // namespace

void BeginPendingStep(RunState& state, const Step& step) {
  if (FindPendingStep(state, step) != state.under_way.end()) return;
  if (step.op == Op::kService) state.service.PendingStep(step.action, 1);
  DoubtKeyIfRaced(state, step);
  state.under_way.push_back({.step = &step, .since = state.delivery.changes().next()});
}

bool EndPendingStep(RunState& state, const Step& step, bool succeeded, Nanos now_ns) {
  const auto at = FindPendingStep(state, step);
  if (at == state.under_way.end()) return false;
  if (step.op == Op::kService) state.service.PendingStep(step.action, -1);
  if (succeeded && ChangesKey(step)) {
    const Nanos due_ns = state.delivery.ArrivalTimeOf(
        now_ns, static_cast<int64_t>(state.delivery.events().next().number()));
    if (!at->committed) {
      ApplyPendingChange(state, *at, now_ns, due_ns);
    } else if (at->change) {
      state.delivery.MakeDueBy(at->change, due_ns);
    }
  }
  state.under_way.erase(at);
  return step.op != Op::kService;
}

bool ApplyPendingChangeShownBy(RunState& state, const Callback& cb, Nanos now_ns) {
  for (PendingStep& u : state.under_way) {
    if (u.committed || !ChangesKey(*u.step) || (u.step->value && !ValueFits(*u.step->value)))
      continue;
    // Applies the step to a copy of the map, to see whether the callback reports its change.
    if (!ReportsChange(cb, MapModel(state.map).ApplyStep(*u.step))) continue;
    ApplyPendingChange(state, u, now_ns, kNever);
    return true;
  }
  return false;
}

void DoubtKeyIfRaced(RunState& state, const Step& step) {
  if (!ChangesKey(step)) return;
  if (std::ranges::any_of(state.under_way, [&](const PendingStep& u) {
        return u.step != &step && ChangesKey(*u.step) && u.step->key == step.key;
      })) {
    state.map.Doubt(*step.key);
  }
}

}  // namespace judge
}  // namespace cmapsim
