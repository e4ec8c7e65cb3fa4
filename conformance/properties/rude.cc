// Tests what C allows a client, and what the author of a library may not expect of it.

#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

// The client reads a callback's arguments again after these calls. A library may keep small and
// large events in different places, so the cases have both.
void CallsInCallbacks(Script& s) {
  const size_t size = s.plan().seed % 2 == 0 ? 24 : kLongestValue;
  const auto change = [&](const char* key) {
    return ByPeer(Set(key, Value::String(std::string(size, 'a' + s.NextNumber() % 26))));
  };
  s.Connect(0);
  s.Connect(1);
  s.Add(change("test.a"));
  s.Add(change("other.b"));
  s.Track("other.b", kTrackAll, 1);
  const int32_t own = s.TrackAll();
  int64_t nth = 0;
  for (const int32_t connection : {0, 1}) {
    s.React(++nth, RequestsOfEachKind(connection));
    s.React(++nth, {Get("other.b", kLongestValue + 1, connection),
                    GetTyped(ValueType::kString, "other.b", connection)});
  }
  s.React(++nth, {change("other.b"), Dispatch(kDispatchOne, 1)});
  s.React(++nth, {change("test.b"), Dispatch(kDispatchOne)});
  ++nth;  // skip the callback of that nested dispatch
  s.React(++nth, {TrackDelete(own), Finalize(), Initialize(2), Get("other.b", kLongestValue + 1, 2),
                  Finalize(2)});
  for (int64_t i = 1; i < nth; ++i) {
    s.Add(change("test.a"));
    s.Add(Dispatch(s.mode() == kDispatchBlocking && i + 1 < nth ? kDispatchOne : s.mode()));
  }
}

// Each kind of call has to wait.
void HighDescriptors(Script& s) {
  s.Add(On(Op::kOpenFiles, 0));
  s.ConnectForDispatch();
  s.TrackAll();
  s.LaterChanges(1, 1);
  s.Add(Poll(-1));
  s.SleepUntilQuiet();
  s.Add(Dispatch(kDispatchAll));
  for (const Step& call : {Get("test.a", 8), Initialize(1)}) {
    s.Add(OfService(ServiceAction::kStop));
    s.ServiceLater(ServiceAction::kContinue, kMillisecond);
    s.Add(call);
    s.SleepUntilQuiet();
  }
  s.Add(Finalize(1));
  const size_t events = s.LaterChanges(1, 2);
  if (!s.waits()) s.SleepUntilQuiet();
  s.Dispatch(events);
}

// The child shares the sockets and the rings. When it exits, the parent must lose nothing.
void ForkWithOpenConnections(Script& s) {
  const Step fork = On(Op::kFork, 0);
  s.Connect(0);
  s.Connect(1);
  s.Add(Set("test.c", Small(1)));
  s.TrackAll(1);
  s.TrackAll(0);
  if (s.plan().seed > 0) s.React(1, {fork});
  s.Add(ByPeer(Set("test.a", Small(1))));
  s.Add(IterInit(0, "test."));
  s.Add(IterNext(0));
  s.Add(fork);
  s.AddTimes(2, IterNext(0));
  s.Add(IterFinalize(0));
  s.Add(ByPeer(Set("test.a", Small(2))));
  s.AddTimes(2, Dispatch(kDispatchOne));
  for (Step& request : RequestsOfEachKind(1)) s.Add(std::move(request));
  s.Connect(2);
  s.Add(Get("test.a", 8, 2));
}

}  // namespace

void AddUnusualClientProperties(std::vector<Property>& out) {
  const size_t first = out.size();
  AddForEachMode(out, "arguments-last",
                 "a callback reads its arguments after making each kind of call", CallbackClauses(),
                 &CallsInCallbacks, {.promise = DispatchPromise::kNone});
  AddForEachMode(out, "high-descriptors", "the library's file descriptors have numbers above 1,024",
                 CallbackClauses(), &HighDescriptors, {.promise = DispatchPromise::kNone});
  PropertyAdder(out, "connections")(
      "fork", "a child process of the client exits while connections are open",
      {id::cmap_dispatch_one, id::cmap_set_returns, id::cmap_iter_next_next},
      &ForkWithOpenConnections);
  for (size_t i = first; i < out.size(); ++i) {
    out[i].table = 2;
    out[i].gets_faults = false;
  }
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
