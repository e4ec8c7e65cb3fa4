#include "conformance/judge/concurrent/linearization.h"

#include <algorithm>
#include <string>
#include <utility>

#include "conformance/judge/trace_lines.h"
#include "sim/plan/operations.h"

namespace cmapsim {
inline namespace judge {
namespace {

constexpr int32_t kAllMasks = kTrackAdd | kTrackDelete | kTrackModify | kTrackPrefix;

bool MatchesValue(std::string_view expected, std::string_view shown) {
  return expected.empty() || expected == WithoutData(shown);
}

bool MatchesCallbackAndValues(const Linearization::Notification& n, const TraceEvent& shown) {
  return n.MatchesCallback(shown) && MatchesValue(n.change.new_text, shown.Field("new")) &&
         MatchesValue(n.change.old_text, shown.Field("old"));
}

bool IsTracking(const Operation& operation) {
  const OpEffect effect = EffectOf(operation.step->op);
  return effect == OpEffect::kTracks || effect == OpEffect::kUntracks;
}

}  // namespace

bool MayCauseEvents(const Operation& operation) {
  return ChangesKey(operation.step->op) || IsTracking(operation);
}

bool OrderMatters(const Operation& a, const Operation& b) {
  const OpEffect ea = EffectOf(a.step->op);
  const OpEffect eb = EffectOf(b.step->op);
  const bool a_changes = ChangesKey(a.step->op);
  const bool b_changes = ChangesKey(b.step->op);
  if (ea == OpEffect::kFinalizes || eb == OpEffect::kFinalizes) {
    return a_changes || b_changes || a.connection == b.connection;
  }
  if (IsTracking(a) || IsTracking(b)) return MayCauseEvents(a) && MayCauseEvents(b);
  if (ea == OpEffect::kContext && eb == OpEffect::kContext) return a.connection == b.connection;
  const bool keys = (a_changes || ea == OpEffect::kReads) && (b_changes || eb == OpEffect::kReads);
  return keys && (a_changes || b_changes) && a.step->key == b.step->key;
}

std::optional<bool> Linearization::JudgeByConnectionState(const Operation& operation) {
  const auto at = connections_.find(operation.connection);
  if (at == connections_.end() || at->second.finalized_by) return !operation.Ok();
  Connection& c = at->second;
  if (!c.modelled) return true;
  if (operation.step->op == Op::kFinalize) {
    c.finalized_by = operation.index;
    return operation.Ok();
  }
  // On a dead connection no request may succeed, but the library may still reject its arguments.
  if (c.dead && AsksService(operation.step->op) && operation.Ok()) return false;
  if (!c.dead || operation.Ok()) return std::nullopt;
  constexpr std::string_view kErrors[] = {"CS_ERR_LIBRARY", "CS_ERR_BAD_HANDLE",
                                          "CS_ERR_INVALID_PARAM", "CS_ERR_NAME_TOO_LONG"};
  return !SendsRequest(operation.step->op) || std::ranges::count(kErrors, operation.result) > 0;
}

bool Linearization::Apply(const Operation& operation) {
  const Step& step = *operation.step;
  if (operation.result == kNotOfferedResult) return true;
  const bool is_answered = operation.Ok() && (MakesConnection(step.op) || operation.ByOther());
  if (service_dead_ && comes_back_ && is_answered && step.op != Op::kService) {
    (void)ApplyService(ServiceAction::kStart);
  }
  if (operation.ByOther()) {
    if (service_dead_ && step.op != Op::kService) return true;
  } else if (UsesConnection(step.op)) {
    if (const auto decided = JudgeByConnectionState(operation)) return *decided;
  }
  switch (EffectOf(step.op)) {
    case OpEffect::kConnects:
      if (!operation.Ok()) {
        return service_dead_ || step.null_output || step.op == Op::kInitializeMap;
      }
      connections_[operation.index].modelled = step.op == Op::kInitialize || step.mode == 0;
      return !service_dead_;
    case OpEffect::kSets:
    case OpEffect::kDeletes:
    case OpEffect::kCounts:
      return ApplyChange(operation);
    case OpEffect::kReads:
      return ApplyGet(operation);
    case OpEffect::kTracks:
      return ApplyTrackAdd(operation);
    case OpEffect::kUntracks:
      return ApplyTrackDelete(operation);
    case OpEffect::kContext:
      return ApplyContext(operation);
    case OpEffect::kDescriptor:
      return operation.Ok() || step.null_output;
    case OpEffect::kOfService:
      return ApplyService(step.action);
    default:
      // Any result of the other operations is accepted. For iterators, no page promises which keys
      // they return while keys come and go.
      return true;
  }
}

bool Linearization::ApplyChange(const Operation& operation) {
  const RefusalReason refusal = map_.RefusalOf(*operation.step);
  if (!operation.Ok()) {
    const bool absent = operation.result == "CS_ERR_NOT_EXIST";
    if (absent && refusal == RefusalReason::kUnknown) map_.Learn(*operation.step->key, {});
    return refusal != RefusalReason::kNone;
  }
  if (HasToFail(refusal)) return false;
  ChangeKeyAndNotify(operation);
  return true;
}

bool Linearization::ApplyGet(const Operation& operation) {
  const Step& step = *operation.step;
  const bool missing = operation.result == "CS_ERR_NOT_EXIST";
  if (!step.key) return !operation.Ok();
  const MapModel::Entry& entry = map_.Find(*step.key);
  if (entry.presence == MapModel::Presence::kAbsent) return !operation.Ok();
  if (missing && entry.presence == MapModel::Presence::kPresent) return false;
  if (!entry.value) {
    // The model does not learn the value from the trace, which may show only a digest of it.
    if (missing) map_.Learn(*step.key, {});
    return true;
  }
  if (const auto type = TypeGotBy(step.op)) {
    if (step.null_output) return true;
    if (*type != entry.value->type) return !operation.Ok();
  } else if (step.buffer_size && *step.buffer_size < entry.value->bytes.size()) {
    // With a buffer of 0 bytes, any result is accepted here.
    return *step.buffer_size == 0 || !operation.Ok();
  }
  return operation.Ok() && GetShows(step, *operation.outputs, *entry.value);
}

bool Linearization::ApplyContext(const Operation& operation) {
  std::optional<uint64_t>& context = connections_[operation.connection].context;
  if (operation.step->op == Op::kContextSet) {
    context = operation.step->context;
    return operation.Ok();
  }
  if (!operation.Ok()) return operation.step->null_output;
  const std::string_view shown = operation.outputs->Field("context");
  return !context || shown.empty() || shown == std::to_string(static_cast<int64_t>(*context));
}

bool Linearization::ApplyTrackAdd(const Operation& operation) {
  const Step& step = *operation.step;
  const bool plain = step.key && !step.key->empty() && step.key->size() <= kLongestKey &&
                     !step.null_notify && !step.null_output && (step.track & ~kAllMasks) == 0 &&
                     (step.track & ~kTrackPrefix) != 0;
  if (!operation.Ok()) return !plain;
  trackers_[operation.index] = {operation.connection, {step.key.value_or(""), step.track}, !plain};
  return true;
}

bool Linearization::ApplyTrackDelete(const Operation& operation) {
  const auto at = trackers_.find(operation.tracker);
  const bool here = at != trackers_.end() && at->second.connection == operation.connection;
  if (!here || at->second.deleted_by) return !operation.Ok();
  if (!operation.Ok()) return at->second.perhaps;
  at->second.deleted_by = operation.index;
  return true;
}

bool Linearization::ApplyService(ServiceAction action) {
  if (action == ServiceAction::kKill) Kill();
  if (action == ServiceAction::kStart && std::exchange(service_dead_, false)) map_.Reset();
  return true;
}

void Linearization::Kill(bool comes_back) {
  comes_back_ = comes_back;
  if (std::exchange(service_dead_, true)) return;
  for (auto& [initialize, connection] : connections_) connection.dead = true;
  DoubtPending([](const Notification& /*any*/) { return true; });
}

bool Linearization::ApplyWithUnknownResult(const Operation& operation) {
  const Step& step = *operation.step;
  const auto at = connections_.find(operation.connection);
  if (at == connections_.end() || !at->second.modelled || at->second.dead) return false;
  switch (EffectOf(step.op)) {
    case OpEffect::kFinalizes:
      if (at->second.finalized_by) return false;
      at->second.finalized_by = operation.index;
      return true;
    case OpEffect::kSets:
    case OpEffect::kDeletes:
    case OpEffect::kCounts:
      return !HasToFail(map_.RefusalOf(step)) && ChangeKeyAndNotify(operation);
    case OpEffect::kTracks:
      if (step.null_notify || (step.track & ~kAllMasks) != 0) return false;
      trackers_[operation.index] = {
          operation.connection, {step.key.value_or(""), step.track}, true};
      return true;
    case OpEffect::kUntracks: {
      const auto tracker = trackers_.find(operation.tracker);
      if (tracker == trackers_.end() || tracker->second.deleted_by) return false;
      // Mark the tracker as uncertain, because the library or the service may still have it.
      return !std::exchange(tracker->second.perhaps, true);
    }
    default:
      return false;
  }
}

// --- notifications

bool Linearization::Notification::MatchesCallback(const TraceEvent& shown) const {
  return change.key == shown.Field("key") &&
         (change.event == 0 || EventWord(change.event) == shown.Field("event"));
}

bool Linearization::ChangeKeyAndNotify(const Operation& cause) {
  Notification n;
  n.cause = cause.index;
  n.change = map_.ApplyStep(*cause.step);
  if (n.change.unchanged) return false;
  const bool sure = !n.change.new_text.empty() && !n.change.old_text.empty();
  for (const auto& [track_add, tracker] : trackers_) {
    const Connection& c = connections_[tracker.connection];
    if (tracker.deleted_by || c.dead || c.finalized_by) continue;
    if (n.change.event != 0 && (tracker.keys.mask & n.change.event) == 0) continue;
    if (!tracker.keys.Covers(*cause.step->key)) continue;
    n.tracker = track_add;
    n.perhaps = tracker.perhaps || c.doubtful || !sure;
    pending_.insert(std::upper_bound(pending_.begin(), pending_.end(), n), n);
  }
  return true;
}

bool Linearization::ConsumeNotification(const Moment& callback,
                                        const Table<Operation>& operations) {
  const auto at = trackers_.find(callback.tracker);
  if (at == trackers_.end()) return false;
  // Tells whether the call that ended the tracker or its connection had returned before the
  // dispatch could receive the event.
  const auto over = [&](Index<Operation> by) {
    return by && operations[by].returned < callback.since;
  };
  if (over(at->second.deleted_by) || over(FinalizedBy(at->second.connection))) return false;
  auto found = pending_.end();
  for (auto n = pending_.begin(); n != pending_.end(); ++n) {
    if (n->tracker != callback.tracker || !MatchesCallbackAndValues(*n, *callback.event)) continue;
    if (found == pending_.end() || !n->perhaps) found = n;
    if (!found->perhaps) break;
  }
  if (found == pending_.end()) return false;
  pending_.erase(found);
  return true;
}

template <typename Fits>
void Linearization::DoubtPending(const Fits& fits) {
  for (Notification& n : pending_) n.perhaps = n.perhaps || fits(n);
  std::sort(pending_.begin(), pending_.end());
}

void Linearization::DoubtNotifications(Index<Operation> connection) {
  const auto at = connections_.find(connection);
  if (at == connections_.end()) return;
  at->second.doubtful = true;
  DoubtPending([&](const Notification& n) { return ConnectionOf(n.tracker) == connection; });
}

void Linearization::DropStaleEvents(Index<Operation> connection) {
  std::erase_if(pending_, [&](const Notification& n) {
    return ConnectionOf(n.tracker) == connection && IsDeleted(n.tracker);
  });
}

bool Linearization::IsDeleted(Index<Operation> tracker) const {
  const auto at = trackers_.find(tracker);
  return at != trackers_.end() && at->second.deleted_by;
}

Index<Operation> Linearization::FinalizedBy(Index<Operation> connection) const {
  const auto at = connections_.find(connection);
  return at == connections_.end() ? Index<Operation>() : at->second.finalized_by;
}

Index<Operation> Linearization::ConnectionOf(Index<Operation> tracker) const {
  const auto at = trackers_.find(tracker);
  return at == trackers_.end() ? Index<Operation>() : at->second.connection;
}

}  // namespace judge
}  // namespace cmapsim
