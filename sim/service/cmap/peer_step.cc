#include "sim/service/cmap/peer_step.h"

#include <string>

#include "sim/plan/operations.h"
#include "sim/service/cmap/cluster/cluster.h"

namespace cmapsim::cmap {
namespace {

constexpr int kSecondPeerPid = 4300;

CsError CarryOutAsService(Service& service, const Step& step) {
  const std::string& key = *step.key;
  if (step.value) {
    return service.SetByService(step.map, key, step.value->type, step.value->bytes);
  }
  if (EffectOf(step.op) == OpEffect::kDeletes) return service.DeleteByService(step.map, key);
  return service.AdjustByService(step.map, key, step.op == Op::kInc ? 1 : -1);
}

CsError CarryOutForCluster(Service& service, const Step& step) {
  if (step.op == Op::kSync || NeedsCluster(step.op)) return CsError::kNotSupported;
  if (step.op == Op::kReload) {
    Reload(service, step.keys, step.deleted);
  } else {
    ChangeMember(service, step.node, step.joined, step.name);
  }
  return CsError::kOk;
}

CsError Connect(Service& service, ConnectionId me, const Step& step) {
  service.Connect(me, Transport::kShm,
                  {kSecondPeerPid + step.peer, step.name.empty() ? kVirtualPeer.name : step.name});
  return step.op == Op::kInitializeMap ? service.SetCurrentMap(me, step.mode) : CsError::kOk;
}

}  // namespace

CsError CarryOut(Service& service, ConnectionId first_peer, const Step& step) {
  if (step.by == Actor::kService) return CarryOutAsService(service, step);
  const ConnectionId me = first_peer - step.peer;
  const bool of_peer = step.by == Actor::kPeer;
  if (of_peer && service.IsConnected(me) == MakesConnection(step.op)) return CsError::kBadHandle;
  const std::string key = step.key.value_or("");
  // The first peer uses both maps: the key's name decides which one (MapOfKey).
  if (of_peer && me == first_peer) service.UseMap(me, MapOfKey(key));
  switch (EffectOf(step.op)) {
    case OpEffect::kSets:
      return step.value ? service.Set(me, key, step.value->type, step.value->bytes)
                        : CsError::kInvalidParam;
    case OpEffect::kDeletes:
      return service.Delete(me, key);
    case OpEffect::kCounts:
      return service.AdjustInt(me, key, step.op == Op::kInc ? 1 : -1);
    case OpEffect::kReads: {
      ValueView value;
      return service.Get(me, key, 0, value);
    }
    case OpEffect::kConnects:
      return Connect(service, me, step);
    case OpEffect::kFinalizes:
      if (me == first_peer) break;  // the first peer is always connected
      service.Disconnect(me);
      return CsError::kOk;
    case OpEffect::kOfCluster:
      return CarryOutForCluster(service, step);
    case OpEffect::kDescriptor:
    case OpEffect::kDispatches:
    case OpEffect::kContext:
    case OpEffect::kIterates:
    case OpEffect::kTracks:
    case OpEffect::kUntracks:
    case OpEffect::kPolls:
    case OpEffect::kSleeps:
    case OpEffect::kOfService:
    case OpEffect::kTasks:
    case OpEffect::kHandlers:
    case OpEffect::kOfOthers:
    case OpEffect::kOfProcess:
      break;
  }
  return CsError::kNotSupported;
}

void SetFirstStatistics(Service& service, const Plan& plan) {
  const auto set = [&service](const std::vector<FirstKey>& keys) {
    for (const FirstKey& key : keys) {
      if (key.map == kIcmap) continue;
      static_cast<void>(service.SetByService(key.map, key.key, key.value.type, key.value.bytes));
    }
  };
  if (plan.keys) set(*plan.keys);
  set(plan.added_keys);
  for (const std::string& key : plan.removed_keys) {
    if (MapOfKey(key) == kStatsMap) static_cast<void>(service.DeleteByService(kStatsMap, key));
  }
}

}  // namespace cmapsim::cmap
