// Repeats a part of a case that leaves nothing behind, so that counters wrap and tables fill up.
//
// A counter of 8 bits gives two things the same number only in round 256. So the old handles are
// used in each round, and not only at the end.

#include <algorithm>
#include <cerrno>
#include <functional>
#include <vector>

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

// The slots of connections, trackers and iterators. Slot 0 is for those that last.
constexpr int32_t kEnded = 1;  // it has ended before the first round
constexpr int32_t kNew = 2;    // it begins and ends in each round

constexpr char kOldKey[] = "test.old.a";
constexpr char kNewKey[] = "test.new";

// Picks one of `counts` by the number of the case, which is the plan's seed. The counts rise, so a
// check with few cases gets only the short ones.
uint32_t PickCountByCase(Script& s, std::initializer_list<uint32_t> counts) {
  return s.AtMost(counts.begin()[std::min<size_t>(s.plan().seed, counts.size() - 1)]);
}

constexpr uint32_t kMostRounds = 1100;
uint32_t PickRoundCount(Script& s) { return PickCountByCase(s, {3, 300, kMostRounds}); }

// A connection costs a real daemon a hundred times as much as a request.
uint32_t PickConnectionRoundCount(Script& s) {
  return s.live() ? PickCountByCase(s, {3, 30, 300}) : PickRoundCount(s);
}

Step Change(Script& s, const char* key) {
  return ByPeer(Set(key, Value::Integer(ValueType::kUInt32, s.NextNumber())));
}

// Makes a connection, a tracker and an iterator that last, and one of each that has ended. All keys
// exist first, because a new key can disturb an iterator of corosync.
void MakeOldHandles(Script& s) {
  s.Connect();
  s.Add(ContextSet(7));
  for (const char* key : {kNewKey, kOldKey, "test.old.b", "test.old.c"}) s.Add(Set(key, Small(1)));
  s.Track(kOldKey, kTrackAll);
  s.Add(IterInit(0, "test.old."));
  s.Add(IterNext(0));
  s.Add(Initialize(kEnded));
  s.Add(Finalize(kEnded));
  s.Add(TrackAdd(kEnded, kNewKey, kTrackAll));
  s.Add(TrackDelete(kEnded));
  s.Iterate(kEnded, kNewKey, 1);
}

void UseOldHandles(Script& s) {
  s.Add(ContextGet());
  s.Add(Change(s, kOldKey));
  s.Add(Dispatch(kDispatchOne));
  s.AddTimes(3, IterNext(0));
  s.Add(IterFinalize(0));
  s.Add(TrackDelete(0));
  s.Connect(kNew + 1);
  s.Add(Get(kOldKey, 8, kNew + 1));
}

using Round = std::vector<Step>;

constexpr int64_t kMostTraceBytes = 48 << 20;  // of the 64 MiB that a trace may have

// The plan has a quarter of its rounds so far. If the library's memory grows in them, it may only
// be filling a cache. Returns more rounds then, so that such a cache is full before their middle.
uint32_t RoundsForGrowth(Script& s) {
  Plan plan = s.plan();
  NumberSteps(plan);
  const auto ran = s.options().rehearse ? s.options().rehearse(plan) : std::nullopt;
  uint32_t times = 1;
  while (ran && ran->memory_grew && times < 8 && 8 * times * ran->trace_bytes <= kMostTraceBytes)
    times *= 2;
  return times * kMostRounds;
}

// Repeats `round` between making and using the old handles. Whether a step is kept is chosen once
// for all rounds, so that shrinking can take it out of all of them at once. The trace has the
// library's memory at each sleep, so a long case sleeps whenever its rounds have doubled.
void RepeatBesideOldHandles(Script& s, uint32_t rounds, const std::function<Round(uint32_t)>& round,
                            bool leaves_nothing = true) {
  s.plan().watch_process = !s.live();
  const bool is_measured = !s.live() && leaves_nothing && rounds >= kMostRounds / 2;
  uint32_t next_sleep = kMostRounds / 8;
  MakeOldHandles(s);
  std::vector<bool> is_kept;
  for (uint32_t i = 0; i < rounds; ++i) {
    Round steps = round(i);
    while (is_kept.size() < steps.size()) is_kept.push_back(s.AtMost(1) == 1);
    for (size_t at = 0; at < steps.size(); ++at) {
      if (is_kept[at]) s.Add(std::move(steps[at]));
    }
    if (!is_measured || i + 1 != next_sleep) continue;
    s.Add(Sleep(0));
    if (rounds == kMostRounds && next_sleep == kMostRounds / 8 * 2) rounds = RoundsForGrowth(s);
    next_sleep *= 2;
  }
  UseOldHandles(s);
}

// Each connection ends with a tracker of its own.
void RepeatConnections(Script& s) {
  RepeatBesideOldHandles(s, PickConnectionRoundCount(s), [&](uint32_t round) {
    return Round{
        Initialize(kNew),   ContextSet(round + 8, kNew),  TrackAdd(kNew, kOldKey, kTrackAll, kNew),
        Change(s, kOldKey), Dispatch(kDispatchAll, kNew), Dispatch(kDispatchAll),
        ContextGet(),       ContextGet(kEnded),           Finalize(kNew)};
  });
}

void ConnectionsWithoutService(Script& s) {
  s.Connect(1);
  s.Add(ContextSet(7, 1));
  s.Kill();
  s.AddTimes(PickRoundCount(s), Initialize(kNew));
  s.Start();
  s.Connect();
  s.TrackAll();
  s.Changes(1, 1);
  s.Add(ContextGet(1));
}

// The service accepts the first connection, and no other.
void RefusedConnections(Script& s) {
  const int32_t error = s.Pick({EACCES, ENOMEM, EAGAIN});
  s.plan().faults.push_back({.kind = FaultKind::kServiceAcceptRefuse, .from = 2, .number = error});
  s.Connect();
  s.TrackAll();
  s.AddTimes(PickConnectionRoundCount(s), Initialize(kNew));
  s.Changes(1, 1);
}

void RepeatTrackers(Script& s) {
  RepeatBesideOldHandles(s, PickRoundCount(s), [&](uint32_t /*round*/) {
    return Round{TrackAdd(kNew, kNewKey, kTrackAll),
                 TrackDelete(kEnded),
                 Change(s, kOldKey),
                 Change(s, kNewKey),
                 Dispatch(kDispatchAll),
                 TrackDelete(kNew)};
  });
}

// Every other iterator is finalized before its end.
void RepeatIterators(Script& s) {
  RepeatBesideOldHandles(s, PickRoundCount(s), [&](uint32_t round) {
    return Round{IterInit(kNew, kNewKey), IterNext(kNew), IterNext(kEnded),
                 round % 2 == 0 ? IterNext(kNew) : ContextGet(), IterFinalize(kNew)};
  });
}

// A key comes and goes, and requests fail.
void RepeatSetAndDelete(Script& s) {
  constexpr char kKey[] = "test.passing";
  // Leave one connection open, so that leftover memory is not judged: corosync's library frees a
  // refused tracker only in cmap_finalize, and never shrinks its table.
  s.Add(Initialize(kNew));
  const auto steps_of = [&](uint32_t round) {
    return Round{Set(kKey, Value::Integer(ValueType::kUInt16, round)),
                 OnKey(Op::kInc, kKey),
                 Get(kKey, 8),
                 Delete(kKey),
                 Get(kKey, 8),
                 TrackAdd(kNew, kKey, /*track=*/64)};
  };
  RepeatBesideOldHandles(s, PickRoundCount(s), steps_of, /*leaves_nothing=*/false);
}

// Each round also has a name that no other round has, and the event of a deleted tracker.
void RepeatRequests(Script& s) {
  RepeatBesideOldHandles(s, PickRoundCount(s), [&](uint32_t round) {
    Round steps = RequestsOfEachKind(0);
    Append(steps, {ByShortcut(Set(kNewKey, Value::String(std::string(round % 4 * 300, 'v')))),
                   GetTyped(ValueType::kString, kNewKey), GetTyped(ValueType::kUInt8, kNewKey),
                   Get(kNewKey, 4), Set("?", Small(1)), FdGet()});
    const std::string key = "test.round." + std::to_string(round);
    Append(steps, {TrackAdd(kNew, key, kTrackAll), Set(key, Small(1)), Get(key, 8),
                   TrackDelete(kNew), Delete(key), Dispatch(kDispatchAll)});
    return steps;
  });
}

// The events of 1,100 rounds go several times around a ring. Each round ends with a dispatch that
// finds nothing.
void RepeatChanges(Script& s) {
  RepeatBesideOldHandles(s, PickRoundCount(s), [&](uint32_t round) {
    const std::string bytes(round % 8 * 400 + 1, static_cast<char>(round));
    return Round{ByPeerIf(round % 2 == 0, Set(kOldKey, {ValueType::kBinary, bytes})), Poll(0),
                 Dispatch(s.mode()), Dispatch(kDispatchOneNonblocking)};
  });
}

// Many signals come in a dispatch, a request and a connection's set-up. A call may return at the
// first one, so a sleep follows in which the others come.
void RepeatSignals(Script& s) {
  const uint32_t signals = s.live() ? PickCountByCase(s, {3, 30, 300}) : PickRoundCount(s);
  const WaitLimits& waits = s.options().waits;
  const bool may_last = !s.live() && std::min(waits.dispatch_ns, waits.request_ns) >= kHour;
  const Nanos apart_ns = may_last ? s.Pick({kMillisecond, kSecond}) : kMillisecond;
  const Nanos end_ns = (signals + 1) * apart_ns;
  const auto wait_in = [&](const Step& call, Step ending) {
    for (uint32_t i = 1; i <= signals; ++i) s.Add(EmptySignal(i * apart_ns));
    s.Add(std::move(ending)).after_ns = end_ns;
    s.Add(call);
    s.Add(Sleep(end_ns + kMillisecond));
  };
  s.plan().watch_process = !s.live();
  s.Add(EmptyHandler(/*restart=*/false));
  s.Connect();
  s.Track(kOldKey, kTrackAll);
  wait_in(Dispatch(kDispatchOne), Change(s, kOldKey));
  for (const Step& call : {Get(kOldKey, 8), Initialize(kNew)}) {
    s.Add(OfService(ServiceAction::kStop));
    wait_in(call, OfService(ServiceAction::kContinue));
  }
  s.Add(Finalize(kNew));
  s.Track(kNewKey, kTrackAll);
  s.React(1, {Finalize()});
  wait_in(Dispatch(kDispatchBlocking), Change(s, kNewKey));
}

// Each callback causes another event, until there were enough. The dispatch then waits for ever,
// and no event may be left.
std::vector<Step> ChainOfEvents(uint32_t events, bool by_peer) {
  constexpr uint32_t kPending = 3;
  // The chain sleeps after this many callbacks, because a run with too many calls at one instant
  // counts as a livelock.
  constexpr uint32_t kAtOneInstant = 1000;
  const Step count = ByPeerIf(by_peer, OnKey(Op::kInc, kNewKey));
  Step track = TrackAdd(0, kNewKey, kTrackModify);
  for (uint32_t i = 1; i <= kPending; ++i) track.on_callback.push_back({events + i, {}});
  // Only a wrong library makes one more callback. That callback finalizes the connection, so that
  // the chain does not begin again.
  track.on_callback.push_back({events + kPending + 1, {Finalize()}});
  for (uint32_t nth = kAtOneInstant; nth <= events; nth += kAtOneInstant) {
    track.on_callback.push_back({nth, {count, Sleep(kMillisecond)}});
  }
  track.on_callback.push_back({0, {count}});
  std::vector<Step> steps = {Initialize(), Set(kNewKey, Value::Integer(ValueType::kUInt32, 0)),
                             std::move(track)};
  steps.insert(steps.end(), kPending, count);
  steps.push_back(Dispatch(kDispatchBlocking));
  return steps;
}

// Returns how many events of such a chain fit into a trace, with this library's calls.
uint32_t CountEventsThatFitTrace(const Script& s, bool by_peer) {
  constexpr uint32_t kTried = 100;
  const auto bytes_of = [&](uint32_t events) -> int64_t {
    Plan plan;
    plan.steps = ChainOfEvents(events, by_peer);
    plan.horizon_ns = kSecond;
    NumberSteps(plan);
    const auto ran = s.options().rehearse ? s.options().rehearse(plan) : std::nullopt;
    return ran ? ran->trace_bytes : 0;
  };
  const int64_t each = (bytes_of(kTried) - bytes_of(0)) / kTried;
  return static_cast<uint32_t>(kMostTraceBytes / std::max<int64_t>(each, 1));
}

// The client causes each event with a request of its own. If the trace would be too long for these
// requests, the peer makes them.
void DispatchLongEventChain(Script& s) {
  const uint32_t events = PickCountByCase(s, {3, 300, 70'000});
  const bool by_peer = CountEventsThatFitTrace(s, /*by_peer=*/false) < events;
  s.plan().watch_process = true;
  s.plan().steps = ChainOfEvents(
      by_peer ? std::min(events, CountEventsThatFitTrace(s, by_peer)) : events, by_peer);
}

// The client does all kinds of things while the service holds events back for it. In the end the
// dispatch waits for ever, and no event may be left.
void MakeCallsDuringBacklog(Script& s) {
  constexpr uint32_t kTrackers = 10;
  const bool large = s.plan().seed < 2;
  const uint32_t changes = PickCountByCase(s, {10, 10, 500});
  s.Connect();
  for (uint32_t i = 0; i < kTrackers; ++i) s.TrackAll();
  for (uint32_t i = 0; i < changes; ++i) {
    const std::string bytes(large ? kLongestValue : 1, static_cast<char>(i));
    s.Add(ByPeer(Set(kOldKey, {ValueType::kBinary, bytes})));
  }
  // The second case first dispatches some events, so that the service begins to send its backlog.
  if (s.plan().seed == 1) s.AddTimes(std::min(changes, 5U) * kTrackers, Dispatch(kDispatchOne));
  for (Step& request : RequestsOfEachKind(0)) s.Add(std::move(request));
  s.Add(Initialize(kNew));
  s.TrackAll(kNew);
  s.Add(Change(s, kNewKey));
  s.Add(Finalize(kNew));
  s.Add(TrackDelete(s.Between(0, kTrackers - 1)));
  s.Add(Change(s, kNewKey));
  s.Add(Dispatch(kDispatchBlocking));
}

}  // namespace

void AddLongProperties(std::vector<Property>& out) {
  const size_t first = out.size();
  const PropertyAdder add(out, "long", TargetNeeds::kVirtualClock);
  add("connections", "hundreds of connections are opened and closed while an old one stays open",
      {id::cmap_initialize_returns, id::cmap_finalize_handle_not_reused}, &RepeatConnections);
  add("connections-without-service",
      "the client can connect after hundreds of attempts failed because the service was down",
      {id::cmap_initialize_returns, id::cmap_initialize_errors_CS_ERR_LIBRARY},
      &ConnectionsWithoutService);
  add("refused-connections",
      "the service refuses hundreds of connections while an old one stays open",
      {id::cmap_initialize_returns}, &RefusedConnections);
  add("trackers", "hundreds of trackers are added and deleted while an old one stays in use",
      CallbackClauses({id::cmap_track_add_returns, id::cmap_track_delete_bad_handle}),
      &RepeatTrackers);
  add("iterators", "hundreds of iterators are created and finalized while an old one stays in use",
      {id::cmap_iter_init_returns, id::cmap_iter_next_next}, &RepeatIterators);
  add("keys", "a key is set, incremented, read and deleted hundreds of times",
      {id::cmap_set_returns, id::cmap_get_value, id::cmap_delete_returns}, &RepeatSetAndDelete);
  add("requests",
      "hundreds of requests of each kind leave the process state and memory use unchanged",
      {id::undocumented_memory_in_use, id::undocumented_process_signals,
       id::undocumented_process_descriptors, id::undocumented_process_settings},
      &RepeatRequests, /*live=*/false);
  add("changes/one",
      "the client dispatches hundreds of events, one at a time, with CS_DISPATCH_ONE",
      {id::cmap_dispatch_one}, &RepeatChanges)
      .mode = kDispatchOne;
  add("changes/one-nonblocking",
      "the client dispatches hundreds of events, one at a time, with CS_DISPATCH_ONE_NONBLOCKING",
      {id::cmap_dispatch_one_nonblocking}, &RepeatChanges, /*live=*/false)
      .mode = kDispatchOneNonblocking;
  add("signals", "hundreds of signals arrive while a single call is blocked",
      {id::cmap_dispatch_one, id::cmap_get_returns, id::cmap_initialize_returns,
       id::undocumented_process_signal_in_wait},
      &RepeatSignals);
  add("events", "one connection receives 70,000 events",
      CallbackClauses({id::cmap_dispatch_blocking}), &DispatchLongEventChain, /*live=*/false);
  add("backlog", "no event is lost if requests are made while up to 5,000 events are pending",
      CallbackClauses({id::cmap_dispatch_blocking}), &MakeCallsDuringBacklog);
  for (size_t i = first; i < out.size(); ++i) {
    out[i].table = 3;
    out[i].gets_faults = false;
  }
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
