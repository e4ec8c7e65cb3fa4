// Writes the small plans whose faults are enumerated (enumeration.h). Each brings a connection into
// one state, and makes one dispatch or one request. Then it dispatches what is left, makes a
// request from a second thread, and looks at what the call has done.
#include <functional>
#include <string>

#include "conformance/generate/faults/enumeration.h"
#include "conformance/properties/properties.h"
#include "conformance/properties/registry.h"
#include "conformance/spec/dispatch_errors.h"
#include "conformance/spec/errno_codes.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace small {
namespace {

// The call under test uses the first key, and the second thread the second. Each has a tracker.
constexpr char kFirstKey[] = "test.a";
constexpr char kSecondKey[] = "test.b";
constexpr char kThirdKey[] = "test.c";
constexpr int32_t kTracker = 0;
constexpr int32_t kSpareTracker = 2;

// What is pending when the call is made.
enum class State : uint8_t {
  kOneEvent,
  kNoEvent,
  kManyEvents,    // 17, which is one more than a small queue holds
  kDeletedFirst,  // events of a deleted tracker, and then another one
  kBacklog,       // more events than the connection takes, so the service holds some back
  kDeletedOnly,   // only events of a deleted tracker
  kServiceGone,   // no event, and the service has died
  kCallbackAsks,  // three events, and the callback of one makes a request
  kLargeEvent,    // an event with the longest value, for which a library may need a buffer
};

Value LongestValue(char fill) { return {ValueType::kBinary, std::string(kLongestValue, fill)}; }

class Writer {
 public:
  Writer(const GenerateOptions& options, State state) : options_(options), state_(state) {
    small_.plan.transport = options.transport;
    Add({Change(kFirstKey), Change(kSecondKey), Change(kThirdKey), Initialize(),
         TrackAdd(kTracker, kFirstKey, kTrackAll), TrackAdd(1, kSecondKey, kTrackAll)});
    Prepare();
  }

  void Add(std::initializer_list<Step> steps) {
    small_.plan.steps.insert(small_.plan.steps.end(), steps);
  }
  Value NewNumber() { return Value::Integer(ValueType::kUInt32, 3 * ++number_); }
  Step Change(const char* key, std::optional<Nanos> after_ns = {}) {
    return ByPeer(Set(key, NewNumber()), after_ns);
  }

  // Adds the call under test, and what follows it in every plan.
  void AddCallUnderTest(const Step& step) {
    small_.step = small_.plan.steps.size();
    Add({step, Dispatch(kDispatchAll)});
    // Dispatch again after a sleep, because a real daemon sends its queued events a little later.
    if (state_ == State::kBacklog && options_.live) Add({Sleep(kSecond), Dispatch(kDispatchAll)});
    const Step request = Set(kSecondKey, NewNumber());
    if (options_.tasks) {
      small_.plan.tasks.push_back({1, {request, Dispatch(kDispatchAll)}});
      Add({StartOrJoin(Op::kStart), StartOrJoin(Op::kJoin)});
    } else {
      Add({request, Dispatch(kDispatchAll)});
    }
    // Add a further request, because after a failed system call corosync's library is one request
    // behind. Only that request distinguishes a late change from one that is never made.
    Add({Set(kSecondKey, NewNumber()), Dispatch(kDispatchAll)});
  }

  // Another thread dispatches the event while the call under test is under way. Then the service
  // dies, which must end the call's wait.
  SmallPlan TestBesideThread(const Step& step) {
    small_.plan.tasks.push_back({1, {Sleep(kMillisecond), Dispatch(kDispatchAll)}});
    Add({OfService(ServiceAction::kKill, kSecond), StartOrJoin(Op::kStart)});
    small_.step = small_.plan.steps.size();
    Add({step, StartOrJoin(Op::kJoin)});
    small_.coverage = Coverage::kDelays;
    return std::move(small_);
  }

  // Nothing follows the call under test, so only its own result is judged.
  SmallPlan TestAlone(const Step& step, int error = 0) {
    small_.step = small_.plan.steps.size();
    Add({step});
    small_.coverage = error == 0 ? Coverage::kNone : Coverage::kOneErrno;
    small_.error = error;
    return std::move(small_);
  }

  SmallPlan End(Coverage coverage) {
    Add({Change(kFirstKey), Dispatch(kDispatchAll), Finalize()});
    small_.coverage = coverage;
    return std::move(small_);
  }

 private:
  void AddEvents(int count) {
    for (int i = 0; i < count; ++i) Add({Change(i % 2 == 0 ? kFirstKey : kSecondKey)});
  }

  // Over shared memory a connection takes 278 events. A socket takes about 2 MiB, so further
  // trackers multiply larger events there.
  void AddBacklog() {
    if (options_.transport == Transport::kShm) return AddEvents(290);
    for (char fill = 0; fill < 70; ++fill) {
      Add({ByPeer(Set(kSecondKey, LongestValue(fill)))});
    }
    AddEvents(4);
  }

  void Prepare() {
    switch (state_) {
      case State::kOneEvent:
        return AddEvents(1);
      case State::kNoEvent:
        return;
      case State::kManyEvents:
        return AddEvents(17);
      case State::kBacklog:
        return AddBacklog();
      case State::kDeletedFirst:
      case State::kDeletedOnly:
        Add({TrackAdd(kSpareTracker, kThirdKey, kTrackAll), Change(kThirdKey), Change(kThirdKey),
             TrackDelete(kSpareTracker)});
        return AddEvents(state_ == State::kDeletedFirst ? 1 : 0);
      case State::kLargeEvent:
        return Add({ByPeer(Set(kSecondKey, LongestValue('a')))});
      case State::kServiceGone:
        return Add({OfService(ServiceAction::kKill)});
      case State::kCallbackAsks:
        small_.plan.steps.back().on_callback.push_back({.nth = 1, .steps = {Get(kThirdKey, 8)}});
        return AddEvents(3);
    }
  }

  const GenerateOptions& options_;
  const State state_;
  SmallPlan small_;
  uint32_t number_ = 0;
};

// How many faults a call gets in a state, with the simulated service and with a real one.
struct Row {
  State state;
  Coverage simulated;
  Coverage live = Coverage::kNone;

  [[nodiscard]] Coverage For(const GenerateOptions& options) const {
    return options.live ? live : simulated;
  }
};

// With a real service these rows are enough to fill the table of cmap_dispatch.
constexpr Row kDispatchRows[] = {{State::kOneEvent, Coverage::kAll, Coverage::kAll},
                                 {State::kNoEvent, Coverage::kAll, Coverage::kEachKind},
                                 {State::kManyEvents, Coverage::kEachKind},
                                 {State::kDeletedFirst, Coverage::kEachKind},
                                 {State::kDeletedOnly, Coverage::kEachKind},
                                 {State::kBacklog, Coverage::kLong},
                                 {State::kServiceGone, Coverage::kAll, Coverage::kEachKind},
                                 {State::kCallbackAsks, Coverage::kEachKind},
                                 {State::kLargeEvent, Coverage::kEachKind}};

// Only a request that causes events or ends them can touch the backlog, which is the last row.
constexpr Row kRequestRows[] = {{State::kOneEvent, Coverage::kAll},
                                {State::kNoEvent, Coverage::kEachKind},
                                {State::kManyEvents, Coverage::kEachKind},
                                {State::kDeletedFirst, Coverage::kEachKind},
                                {State::kBacklog, Coverage::kLong}};

std::vector<SmallPlan> DispatchPlans(int32_t mode, const GenerateOptions& options) {
  const bool waits = mode == kDispatchOne || mode == kDispatchBlocking;
  std::vector<SmallPlan> plans;
  for (const Row& row : kDispatchRows) {
    Writer w(options, row.state);
    if (waits && (row.state == State::kNoEvent || row.state == State::kDeletedOnly)) {
      w.Add({w.Change(kFirstKey, kSecond)});
    }
    w.AddCallUnderTest(Dispatch(mode));
    plans.push_back(w.End(row.For(options)));
  }
  if (options.tasks) {
    plans.push_back(Writer(options, State::kOneEvent).TestBesideThread(Dispatch(mode)));
  }
  return plans;
}

std::vector<SmallPlan> PlansOfCode(int32_t mode, std::string_view code,
                                   const GenerateOptions& options) {
  if (code == "CS_ERR_LIBRARY")
    return {Writer(options, State::kServiceGone).TestAlone(Dispatch(mode))};
  if (code == "CS_ERR_TRY_AGAIN")
    return {Writer(options, State::kNoEvent).TestAlone(Dispatch(mode))};
  std::vector<SmallPlan> plans;
  for (const int error : kCausesOfDispatchErrors) {
    if (StandsFor(code, error))
      plans.push_back(Writer(options, State::kOneEvent).TestAlone(Dispatch(mode), error));
  }
  return plans;
}

// The change is made again. Events show what each has done, and only then is the key read, at which
// corosync's library may crash.
void WriteChangeTest(Writer& w, const Step& step) {
  w.AddCallUnderTest(step);
  w.Add({step, Dispatch(kDispatchAll), Set(kSecondKey, w.NewNumber()), Dispatch(kDispatchAll),
         Get(kFirstKey, 8)});
}

// A stale reply shows only if the value has changed.
void WriteReadTest(Writer& w, const Step& step, const Value& first, const Value& second) {
  w.Add({ByPeer(Set(*step.key, first))});
  w.AddCallUnderTest(step);
  w.Add({ByPeer(Set(*step.key, second)), step});
}

void IterateToEnd(Writer& w) {
  w.Add({IterNext(0), IterNext(0), IterNext(0), IterNext(0), IterFinalize(0)});
}

void WriteConnectTest(Writer& w, const Step& step, const char* key) {
  w.AddCallUnderTest(step);
  w.Add({Get(key, 8, step.connection), Finalize(step.connection), step,
         Get(key, 8, step.connection), Finalize(step.connection)});
}

struct Request {
  std::string name;
  std::string function;
  size_t rows;  // so many of kRequestRows can matter
  void (*write)(Writer& w);
};

std::vector<Request> Requests() {
  constexpr size_t kWithBacklog = std::size(kRequestRows);
  constexpr size_t kWithout = kWithBacklog - 1;
  return {
      {"set", "cmap_set", kWithBacklog,
       [](Writer& w) { WriteChangeTest(w, Set(kFirstKey, w.NewNumber())); }},
      {"delete", "cmap_delete", kWithout, [](Writer& w) { WriteChangeTest(w, Delete(kFirstKey)); }},
      {"inc", "cmap_inc", kWithout,
       [](Writer& w) { WriteChangeTest(w, OnKey(Op::kInc, kFirstKey)); }},
      {"dec", "cmap_dec", 1, [](Writer& w) { WriteChangeTest(w, OnKey(Op::kDec, kFirstKey)); }},
      {"get", "cmap_get", kWithout,
       [](Writer& w) { WriteReadTest(w, Get(kThirdKey, 8), Small(1), Small(2)); }},
      {"get-string", "cmap_get", 1,
       [](Writer& w) {
         WriteReadTest(w, GetTyped(ValueType::kString, kThirdKey), Value::String("first"),
                       Value::String("second"));
       }},
      {"get-large", "cmap_get", 1,
       [](Writer& w) {
         WriteReadTest(w, Get(kThirdKey, kLongestValue), LongestValue('a'), LongestValue('b'));
       }},
      {"set-large", "cmap_set", 1,
       [](Writer& w) { WriteChangeTest(w, Set(kThirdKey, LongestValue('a'))); }},
      // Test cmap_fd_get too, because a library may create its descriptor on first use.
      {"fd-get", "cmap_fd_get", 2,
       [](Writer& w) {
         w.AddCallUnderTest(FdGet());
         w.Add({FdGet(), w.Change(kFirstKey), Poll(0)});
       }},
      {"iter-init", "cmap_iter_init", kWithout,
       [](Writer& w) {
         w.AddCallUnderTest(IterInit(0, "test."));
         w.Add({IterFinalize(0), IterInit(0, "test.")});
         IterateToEnd(w);
       }},
      {"iter-next", "cmap_iter_next", kWithout,
       [](Writer& w) {
         w.Add({IterInit(0, "test."), IterNext(0)});
         w.AddCallUnderTest(IterNext(0));
         IterateToEnd(w);
       }},
      {"iter-finalize", "cmap_iter_finalize", kWithout,
       [](Writer& w) {
         w.Add({IterInit(0, "test."), IterNext(0)});
         w.AddCallUnderTest(IterFinalize(0));
         IterateToEnd(w);
       }},
      {"track-add", "cmap_track_add", kWithBacklog,
       [](Writer& w) {
         w.AddCallUnderTest(TrackAdd(kSpareTracker + 1, kFirstKey, kTrackAll));
         w.Add({w.Change(kFirstKey), Dispatch(kDispatchAll),
                TrackAdd(kSpareTracker + 2, kFirstKey, kTrackAll)});
       }},
      {"track-delete", "cmap_track_delete", kWithBacklog,
       [](Writer& w) {
         w.AddCallUnderTest(TrackDelete(kTracker));
         w.Add({w.Change(kFirstKey), Dispatch(kDispatchAll), TrackDelete(kTracker)});
       }},
      {"initialize", "cmap_initialize", 1,
       [](Writer& w) { WriteConnectTest(w, Initialize(1), kFirstKey); }},
      {"initialize-map", "cmap_initialize_map", 1,
       [](Writer& w) {
         WriteConnectTest(w, InitializeMap(kStatsMap, 1), "stats.ipcs.global.active");
       }},
  };
}

std::vector<SmallPlan> RequestPlans(const Request& request, const GenerateOptions& options) {
  std::vector<SmallPlan> plans;
  for (const Row& row : std::span(kRequestRows).first(request.rows)) {
    Writer w(options, row.state);
    request.write(w);
    plans.push_back(w.End(row.For(options)));
  }
  return plans;
}

}  // namespace
}  // namespace small

void AddSmallPlans(std::vector<Property>& out) {
  const size_t first = out.size();
  AddForEachMode(out, "enumerated", "each fault is injected at each fault point", {}, nullptr);
  for (Property& property : std::span(out).subspan(first)) {
    property.small_plans = std::bind_front(&small::DispatchPlans, property.mode);
  }
  const PropertyAdder add(out, "enumerated");
  for (const small::Request& request : small::Requests()) {
    add(request.name, "each fault is injected at each fault point of " + request.function,
        {request.function + ".returns"}, nullptr)
        .small_plans = std::bind_front(&small::RequestPlans, request);
  }
}

}  // namespace suite

const std::vector<Property>& DispatchCodeProperties() {
  static const std::vector<Property> properties = [] {
    std::vector<Property> all;
    for (const std::string_view code : kDispatchErrorCodes) {
      const size_t first = all.size();
      suite::AddForEachMode(all, code, "a fault causes " + std::string(code),
                            {std::string(kDispatchErrorClauses).append(code)}, nullptr);
      for (Property& property : std::span(all).subspan(first)) {
        property.small_plans = std::bind_front(&suite::small::PlansOfCode, property.mode, code);
        property.live = false;
        property.in_world = true;
      }
    }
    return all;
  }();
  return properties;
}

}  // namespace generate
}  // namespace cmapsim
