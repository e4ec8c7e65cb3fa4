#include "conformance/generate/scenarios.h"

#include <string_view>
#include <utility>

#include "conformance/generate/script.h"

namespace cmapsim {
inline namespace generate {
namespace {

using namespace suite;  // NOLINT(google-build-using-namespace): the words of plans

// kLater: when later events come. kEnd: when the service ends a dispatch that would go on for ever.
// kQuiet: the sleep between the two rounds of dispatches at the end.
constexpr Nanos kLater = 5 * kSecond;
constexpr Nanos kEnd = 100 * kSecond;
constexpr Nanos kQuiet = 300 * kSecond;
constexpr int kDrain = 4;
// A key that every fresh service has.
constexpr char kThere[] = "runtime.services.cmap.service_id";
// The connection of the last steps. No situation uses this number.
constexpr int32_t kLastConnection = 9;

Step SetToNextNumber(Script& s, std::string key, int32_t connection = 0) {
  return Set(std::move(key), Value::Integer(ValueType::kUInt32, 1 + s.NextNumber()), connection);
}

void PeerSets(Script& s, std::string key, std::optional<Nanos> after_ns = std::nullopt) {
  s.Add(ByPeer(SetToNextNumber(s, std::move(key)), after_ns));
}

// Adds the dispatch that the scenario tests. The service's death ends a dispatch that would go on
// for ever.
void AddDispatchUnderTest(Script& s) {
  if (s.mode() == kDispatchBlocking) {
    s.Add(OfService(ServiceAction::kKill, kEnd));
    s.Add(OfService(ServiceAction::kStart, kEnd + kSecond));
  }
  s.Dispatch(1);
}

void AddStepsThatShowEffects(Script& s, int32_t connections) {
  for (const bool again : {false, true}) {
    if (again) s.Add(Sleep(kQuiet));
    for (int32_t c = 0; c < connections; ++c) {
      s.Add(Dispatch(kDispatchAll, c));
      s.AddTimes(kDrain, Dispatch(kDispatchOneNonblocking, c));
    }
  }
  s.Add(Get("test.a", 64));
  for (int32_t c = 0; c < connections; ++c) s.Add(Finalize(c));
  s.Add(Get(kThere, 64));
  s.Add(Initialize(kLastConnection));
  s.Add(Get(kThere, 64, kLastConnection));
  s.Add(Finalize(kLastConnection));
}

void NothingPending(Script& s) {
  s.TrackAll();
  // Send a late event, or else a dispatch ONE waits for ever.
  if (s.mode() == kDispatchOne) PeerSets(s, "test.late", kLater);
  AddDispatchUnderTest(s);
}

void OnePending(Script& s) {
  s.TrackAll();
  PeerSets(s, "test.a");
  AddDispatchUnderTest(s);
}

void ManyPending(Script& s) {
  s.TrackAll();
  for (int i = 0; i < 6; ++i) PeerSets(s, i % 2 == 0 ? "test.a" : "test.b" + std::to_string(i));
  s.Add(ByPeer(Delete("test.a")));
  AddDispatchUnderTest(s);
}

void DeletedTracker(Script& s) {
  s.TrackAll();
  s.TrackAll();
  PeerSets(s, "test.a");
  s.Add(TrackDelete(0));
  PeerSets(s, "test.b");
  AddDispatchUnderTest(s);
}

void CallbackSets(Script& s) {
  s.TrackAll();
  s.React(1, {SetToNextNumber(s, "test.b"), SetToNextNumber(s, "other.c")});
  PeerSets(s, "test.a");
  AddDispatchUnderTest(s);
}

void CallbackTracks(Script& s) {
  s.TrackAll();
  s.React(1,
          {TrackAdd(1, "other.", kTrackAdd | kTrackPrefix), ByPeer(SetToNextNumber(s, "other.c"))});
  PeerSets(s, "test.a");
  AddDispatchUnderTest(s);
}

void CallbackDeletes(Script& s) {
  s.Add(TrackAdd(1, "test.", kTrackAll | kTrackPrefix));
  s.TrackAll();
  s.React(1, {TrackDelete(1)});
  PeerSets(s, "test.a");
  PeerSets(s, "test.b");
  AddDispatchUnderTest(s);
}

void CallbackFinalizes(Script& s) {
  s.TrackAll();
  s.React(1, {Finalize()});
  PeerSets(s, "test.a");
  PeerSets(s, "test.b");
  AddDispatchUnderTest(s);
}

void LateEvent(Script& s) {
  s.TrackAll();
  PeerSets(s, "test.a", kLater);
  PeerSets(s, "test.b", 2 * kLater);
  AddDispatchUnderTest(s);
}

void ServiceDead(Script& s) {
  s.TrackAll();
  PeerSets(s, "test.a");
  s.Kill();
  s.Dispatch(1);
  s.Start();
}

void ServiceStopped(Script& s) {
  s.TrackAll();
  PeerSets(s, "test.a");
  s.Add(OfService(ServiceAction::kStop));
  s.Add(OfService(ServiceAction::kContinue, kLater));
  s.Add(SetToNextNumber(s, "test.b"));
  AddDispatchUnderTest(s);
}

void TwoConnections(Script& s) {
  s.TrackAll(0);
  s.TrackAll(1);
  s.Add(SetToNextNumber(s, "test.a", 1));
  s.Add(Dispatch(kDispatchOneNonblocking, 1));
  AddDispatchUnderTest(s);
}

void BigValues(Script& s) {
  s.TrackAll();
  s.Add(Set("test.big", Value{ValueType::kBinary, std::string(50'000, 'a')}));
  s.Add(ByPeer(Set("test.big", Value{ValueType::kBinary, std::string(60'000, 'b')})));
  s.Add(Get("test.big", 65'536));
  AddDispatchUnderTest(s);
}

void CallsBetween(Script& s) {
  s.TrackAll();
  s.Add(SetToNextNumber(s, "test.a"));
  s.Add(OnKey(Op::kInc, "test.a"));
  s.Add(Get("test.a", 64));
  s.Iterate(0, "test.", 2);
  s.Add(FdGet());
  AddDispatchUnderTest(s);
  s.Add(Delete("test.a"));
}

void Restart(Script& s) {
  const Step track = s.Track("test.", kTrackAll | kTrackPrefix);
  s.Kill();
  s.Add(OfService(ServiceAction::kStart, kSecond));
  s.Dispatch(1);
  s.Add(Finalize());
  s.Add(Sleep(2 * kSecond));
  s.Add(Initialize());
  s.Add(track);
  PeerSets(s, "test.a");
  AddDispatchUnderTest(s);
}

struct NamedSituation {
  std::string_view name;
  void (*write)(Script&);
  int32_t connections = 1;  // that are open when it begins
};
constexpr NamedSituation kSituations[] = {
    {"nothing-pending", &NothingPending},
    {"one-pending", &OnePending},
    {"many-pending", &ManyPending},
    {"deleted-tracker", &DeletedTracker},
    {"callback-sets", &CallbackSets},
    {"callback-tracks", &CallbackTracks},
    {"callback-deletes", &CallbackDeletes},
    {"callback-finalizes", &CallbackFinalizes},
    {"late-event", &LateEvent},
    {"service-dead", &ServiceDead},
    {"service-stopped", &ServiceStopped},
    {"two-connections", &TwoConnections, 2},
    {"big-values", &BigValues},
    {"calls-between", &CallsBetween},
    {"restart", &Restart},
};

}  // namespace

std::vector<Scenario> SweepScenarios() {
  std::vector<Scenario> scenarios;
  for (const int32_t mode : kDispatchModes) {
    for (const NamedSituation& situation : kSituations) {
      Script s({}, mode);
      for (int32_t c = 0; c < situation.connections; ++c) s.Add(Initialize(c));
      situation.write(s);
      AddStepsThatShowEffects(s, situation.connections);
      scenarios.push_back({DispatchModeName(mode) + "/" + std::string(situation.name), s.End()});
    }
  }
  return scenarios;
}

}  // namespace generate
}  // namespace cmapsim
