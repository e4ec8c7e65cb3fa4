#include "conformance/judge/sequential/run_state.h"

#include <algorithm>
#include <utility>

namespace cmapsim {
inline namespace judge {

RunState::RunState(const Plan& plan, const PlanSteps& steps, const JudgeOptions& options,
                   Assumptions& assumed)
    : plan(plan),
      options(options),
      steps(steps),
      assumed(assumed),
      service(options.live ? 2 * kSecond : 0),
      map(plan, options.live, options.is_other_service, options.daemon_version),
      own_keys(plan, !options.is_other_service && (!options.live || options.in_world)),
      delivery(plan, options.live, service, trackers),
      lost(delivery) {}

Connection* RunState::FindConnection(const Step& step, bool& finalized) {
  const auto at = last_of_slot.find(step.connection);
  const bool found = !step.raw_handle && at != last_of_slot.end();
  finalized = found && at->second->finalized;
  return found && !finalized ? at->second : nullptr;
}

int32_t RunState::ConnectionsSoFar() const {
  return static_cast<int32_t>(2 * connections.size() - open_by_name.size());
}

void RunState::Finalize(Connection& connection) {
  if (!connection.finalized) open_by_name.erase(open_by_name.find(connection.name));
  connection.finalized = true;
  delivery.Finalize(connection);
  iterators.Finalize(&connection);
  for (Call& call : calls) call.finalized = call.finalized || call.connection == &connection;
}

void RunState::KillService() {
  if (service.SurelyDead()) return;
  service.ApplyAction(ServiceAction::kKill);
  delivery.Doubt([](const Event& e) { return e.state == Event::State::kWaiting; });
  for (Call& call : calls) call.died = true;
  map.Reset();
}

void RunState::Break(Connection& connection) {
  connection.epoch = kNone;
  delivery.Doubt([&](const Event& e) { return delivery.TrackerOf(e).connection == &connection; });
}

Index<MapChange> RunState::Change(const Step& step, Nanos now_ns) {
  if (!step.key || !ChangesKey(step.op)) return {};
  const std::string& key = *step.key;
  if (EffectOf(step.op) == OpEffect::kSets && !(step.value && ValueFits(*step.value))) {
    // The pages do not say what the map does with a value that is missing or does not fit its type.
    map.Forget(key);
    map.Doubt(key);
    iterators.NoteKeyAddedOrDeleted(key);
    return {};
  }
  MapChange change{map.ApplyStep(step), key, step.id};
  map.NoteCause(step);
  if (!change.unchanged && !(change.certain && change.event == kTrackModify)) {
    // The service retains a deleted key while an iterator is positioned on it, and for ever if the
    // iterator lost its position. So it is unknown whether the key exists.
    if (change.event == kTrackDelete ? iterators.MayOutliveDeletion(key)
                                     : iterators.MayDropNewKey(key)) {
      map.Doubt(key);
    }
    iterators.NoteKeyAddedOrDeleted(key);
  }
  // If the innermost dispatch is running a callback, that callback caused the change.
  const auto inside = std::find_if(calls.rbegin(), calls.rend(),
                                   [](const Call& call) { return call.step->op == Op::kDispatch; });
  const bool caused = inside != calls.rend() && inside->in_callback;
  const int32_t caused_in = caused ? inside->serial : kNone;
  OwnKeys::Changes reactions = own_keys.React(step, change, map);
  const auto made =
      delivery.AddChangeAndEvents(std::move(change), map.IsDoubtful(key), now_ns, caused_in);
  for (auto& [other, reaction] : reactions) {
    delivery.AddChangeAndEvents({std::move(reaction), other, step.id, /*ordered=*/false},
                                map.IsDoubtful(other), now_ns, caused_in);
  }
  return made;
}

}  // namespace judge
}  // namespace cmapsim
