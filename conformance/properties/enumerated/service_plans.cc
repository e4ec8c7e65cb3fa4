// Enumerates small cases for the service: each kind of change at each position of an iterator, each
// class of names and values with each function, a read of each listed key, and silent clients.
#include <string>

#include "conformance/generate/faults/enumeration.h"
#include "conformance/properties/registry.h"
#include "conformance/spec/keys/statistics.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace of_service {
namespace {

using Steps = std::vector<Step>;
using Plans = std::vector<SmallPlan>;

constexpr uint32_t kBuffer = 1024;
constexpr int32_t kOther = 1;  // the slot of another client's connection, and of its iterator

Steps IterNextSteps(size_t count, int32_t iterator = 0, int32_t connection = 0) {
  return Steps(count, IterNext(iterator, connection));
}

// A whole iteration, which also gets each key that it returns.
Steps WholeIterationSteps(const std::string& prefix, size_t most_keys, int32_t connection = 0) {
  constexpr int32_t kSlot = 2;
  Steps steps = {IterInit(kSlot, prefix, connection)};
  Append(steps, IterNextSteps(most_keys + 1, kSlot, connection));
  for (Step& next : std::span(steps).subspan(1)) next.buffer_size = kBuffer;
  steps.push_back(IterFinalize(kSlot, connection));
  return steps;
}

// --- Iterators

// One key is the prefix of the next one.
constexpr const char* kIterated[] = {"test.b", "test.d", "test.d.d", "test.f"};

// Returns the changes that are made while an iterator is open. They use another connection, because
// over sockets corosync mistakes a request before the first cmap_iter_next for the prefix.
std::vector<Steps> ChangesBesideIterator() {
  std::vector<Steps> changes;
  Steps modify_all;
  Steps delete_all;
  for (const char* key : kIterated) {
    changes.push_back({ByPeer(Delete(key))});
    modify_all.push_back(ByPeer(Set(key, Value::String("longer"))));
    delete_all.push_back(ByPeer(Delete(key)));
  }
  for (const char* key : {"test.a", "test.c", "test.d.a", "test.g"}) {
    changes.push_back({ByPeer(Set(key, Small(2)))});
  }
  changes.push_back(std::move(modify_all));
  changes.push_back(std::move(delete_all));
  changes.push_back({Initialize(kOther), TrackAdd(0, "test.d", kTrackAll | kTrackPrefix, kOther),
                     TrackDelete(0, kOther), Finalize(kOther)});
  // A client disconnects while it has a tracker, and an iterator that is positioned on a key.
  changes.push_back({Initialize(kOther), TrackAdd(0, "test.d", kTrackAll, kOther),
                     IterInit(kOther, "test.", kOther), IterNext(kOther, kOther),
                     IterNext(kOther, kOther), Finalize(kOther)});
  return changes;
}

Plans ChangedConfiguration(const GenerateOptions& options) {
  constexpr size_t kKeys = std::size(kIterated);
  Plans plans;
  for (const Steps& change : ChangesBesideIterator()) {
    for (size_t position = 0; position <= kKeys + 1; ++position) {
      Steps steps = {Initialize()};
      for (const char* key : kIterated) steps.push_back(Set(key, Small(1)));
      steps.push_back(IterInit(0, "test."));
      Append(steps, IterNextSteps(position));
      Append(steps, change);
      Append(steps, IterNextSteps(kKeys + 2 - position));
      steps.push_back(IterFinalize(0));
      Append(steps, WholeIterationSteps("test.", kKeys + 1));
      steps.push_back(Finalize());
      plans.push_back(AsWritten(options, std::move(steps)));
    }
  }
  return plans;
}

// The service decides the order of the connections' statistics, so the iterator stands on those of
// each client in turn. One plan has all positions, because each such plan needs a new daemon.
Plans ChangedStatistics(const GenerateOptions& options) {
  // 13 keys each for the peer and two connections, and 2 global keys.
  constexpr size_t kKeys = 3 * 13 + 2;
  const std::string prefix = "stats.ipcs.";
  const Step leaves = Finalize(kOther);
  const Step comes = InitializeMap(kIcmap, kOther);
  struct Row {
    Steps before, change, after;
  };
  const Row rows[] = {{{comes}, {leaves, Sleep(kMillisecond)}, {}},
                      {{}, {comes}, {leaves}},
                      {{comes}, {Set("stats.clear.all", Small(1), kOther + 1)}, {leaves}}};
  Plans plans;
  for (const Row& row : rows) {
    const bool clears = row.change[0].op == Op::kSet;
    Steps steps = {InitializeMap(kStatsMap)};
    if (clears) steps.push_back(InitializeMap(kStatsMap, kOther + 1));
    for (size_t position = 0; position <= kKeys; ++position) {
      Append(steps, row.before);
      steps.push_back(IterInit(0, prefix));
      Append(steps, IterNextSteps(position));
      Append(steps, row.change);
      // A second iterator moves past the key on which the first one is positioned.
      steps.push_back(IterInit(kOther, prefix));
      Append(steps, IterNextSteps(kKeys + 1, kOther));
      steps.push_back(IterFinalize(kOther));
      Append(steps, IterNextSteps(kKeys + 1 - position));
      steps.push_back(IterFinalize(0));
      Append(steps, row.after);
    }
    plans.push_back(AsWritten(options, std::move(steps)));
  }
  return plans;
}

// --- Names and values

Steps CallsOfEachFunctionWith(const std::string& name) {
  return {TrackAdd(0, name, kTrackAll),
          Set(name, Small(1)),
          OnKey(Op::kInc, name),
          Get(name, 8),
          OnKey(Op::kDec, name),
          GetTyped(ValueType::kUInt8, name),
          IterInit(0, name),
          IterNext(0),
          IterNext(0),
          IterFinalize(0),
          Delete(name),
          Get(name, 8),
          Dispatch(kDispatchAll),
          TrackDelete(0)};
}

Steps CallsOfEachFunctionWith(const Value& value) {
  const std::string key = "test.v";
  const auto size = static_cast<uint32_t>(value.bytes.size());
  // The second call changes nothing, so no tracker may be notified of it.
  return {Set(key, value),
          ByShortcut(Set(key, value)),
          Get(key, size + 1),
          Get(key, std::nullopt),
          GetTyped(ValueType::kString, key),
          OnKey(Op::kInc, key),
          OnKey(Op::kDec, key),
          IterInit(0, key),
          IterNext(0),
          IterFinalize(0),
          Dispatch(kDispatchAll)};
}

// Each plan tests several elements of `all`, because a connection costs more than their requests.
template <typename T>
Plans PlansForGroupsOf(const GenerateOptions& options, const Steps& first,
                       const std::vector<T>& all) {
  constexpr size_t kOfPlan = 16;
  Plans plans;
  for (size_t i = 0; i < all.size(); ++i) {
    if (i % kOfPlan == 0) plans.push_back(AsWritten(options, first));
    Append(plans.back().plan.steps, CallsOfEachFunctionWith(all[i]));
  }
  for (SmallPlan& small : plans) small.plan.steps.push_back(Finalize());
  return plans;
}

Plans KeyNamePlans(const GenerateOptions& options) {
  std::vector<std::string> names = {"test.",  "test..",       "test..a",   "test.a.",
                                    "test.0", "test.other.a", "test.othe", "test.OTHER"};
  for (int byte = 1; byte <= UINT8_MAX; ++byte) {
    names.push_back(std::string("test.n") + static_cast<char>(byte) + (byte % 2 == 0 ? "" : "n"));
    if (std::isalnum(byte) != 0) continue;
    names.push_back(std::string("test.n") + static_cast<char>(byte) + (byte % 2 == 0 ? "n" : ""));
  }
  return PlansForGroupsOf(options, {Initialize(), Set("test.other", Small(7))}, names);
}

Plans ValuePlans(const GenerateOptions& options) {
  std::vector<Value> values;
  const std::string zero(1, '\0');
  const std::string two_zeros(2, '\0');
  for (const ValueType type : {ValueType::kString, ValueType::kBinary}) {
    for (const size_t size : {size_t{0}, size_t{1}, size_t{7}, size_t{8}, kLongestValue - 2}) {
      const std::string text(size, 'v');
      for (const std::string& bytes : {text, text + zero, text + two_zeros, zero + text}) {
        values.push_back({type, bytes});
      }
    }
    // Repeat each byte three times, so that it occurs first, in the middle and last.
    for (int byte = 1; byte <= UINT8_MAX; ++byte)
      values.push_back({type, std::string(3, static_cast<char>(byte))});
  }
  for (const std::string& bytes : {"a" + zero + "b", "a" + zero + "c"})
    values.push_back({ValueType::kBinary, bytes});
  return PlansForGroupsOf(options, {Initialize(), TrackAdd(0, "test.v", kTrackAll)}, values);
}

// --- The service's own keys

Plans KeyListingPlans(const GenerateOptions& options) {
  constexpr size_t kMostKeys = 400;  // corosync has half as many in each map
  Plans plans;
  for (const int32_t map : {kIcmap, kStatsMap}) {
    Steps steps = {InitializeMap(map)};
    Append(steps, WholeIterationSteps("", kMostKeys));
    steps.push_back(Finalize());
    plans.push_back(AsWritten(options, std::move(steps)));
  }
  return plans;
}

Plans PlansWithoutKnet(const GenerateOptions& options) {
  if (!options.is_corosync) return {};
  Plans plans = KeyListingPlans(options);
  Steps& statistics = plans.back().plan.steps;
  statistics.pop_back();
  for (const char* key : {"stats.knet.handle.tx_crypt_packets", "stats.knet.node1.link0.mtu"}) {
    statistics.push_back(Get(key, kBuffer));
  }
  for (const std::string_view what : ClearableStatistics()) {
    statistics.push_back(Set("stats.clear." + std::string(what), Small(1)));
  }
  Append(statistics, WholeIterationSteps("stats.srp.", 40));
  for (SmallPlan& small : plans) small.plan.keys = {KeyOfUdpu()};
  return plans;
}

// One connection makes changes and gets no events, and another does the opposite. A third reads
// their counters after each step. It learns their names from the iterations after their set-up.
Plans ConnectionCounterPlans(const GenerateOptions& options) {
  if (!options.live) return {};
  constexpr size_t kKeys = 70;  // corosync has 13 for the peer and for each connection
  constexpr int32_t kTracking = kOther + 1;
  Steps steps;
  const auto add_and_read = [&steps](const Steps& more) {
    Append(steps, more);
    Append(steps, WholeIterationSteps(std::string(kConnectionStatistics), kKeys));
  };
  add_and_read({InitializeMap(kStatsMap)});
  add_and_read({Initialize(kOther), Set("test.a", Small(0), kOther)});
  add_and_read({Initialize(kTracking), TrackAdd(0, "test.a", kTrackAll, kTracking)});
  for (const size_t changes : {7, 3}) {
    Steps round(changes, OnKey(Op::kInc, "test.a", kOther));
    Append(round, Steps(changes, Dispatch(kDispatchOne, kTracking)));
    add_and_read(round);
  }
  Append(steps, {Finalize(kTracking), Finalize(kOther), Finalize()});
  return {AsWritten(options, std::move(steps))};
}

// --- Clients that do not go on

// The client is silent at each place of a connection's set-up and of a request.
Plans SilentClientPlans(const GenerateOptions& options) {
  Plans plans;
  for (const size_t step : {0, 1}) {
    plans.push_back(AsWritten(options, {Initialize(), Set("test.a", Small(1)), Sleep(2 * kSecond),
                                        Get("test.meanwhile", 8), Finalize()}));
    plans.back().step = step;
    plans.back().coverage = Coverage::kSilences;
  }
  return plans;
}

// A client takes none of 20,000 or 5,000 events, while another one is served. In the end its
// dispatch waits for ever, and no event may be left.
Plans BacklogPlans(const GenerateOptions& options) {
  constexpr uint32_t kChanges = 250;
  Plans plans;
  for (const bool stands : {false, true}) {
    Steps steps = {Initialize(), Initialize(kOther),
                   Set("test.a", Value::Integer(ValueType::kUInt32, 0))};
    for (int32_t i = 0; i < (stands ? 20 : 80); ++i)
      steps.push_back(TrackAdd(i, "test.a", kTrackAll));
    steps.insert(steps.end(), kChanges, OnKey(Op::kInc, "test.a", kOther));
    // The client sleeps several times, because one jump of the clock fires a timer only once.
    for (const Nanos duration_ns : {kHour, kHour, kDay}) {
      if (!stands) break;
      Append(steps, {Sleep(std::min(duration_ns, options.waits.dispatch_ns)),
                     OnKey(Op::kInc, "test.a", kOther)});
    }
    Append(steps, RequestsOfEachKind(kOther));
    steps.push_back(Dispatch(kDispatchBlocking));
    plans.push_back(AsWritten(options, std::move(steps)));
    plans.back().plan.clock_jumps = stands && options.live;
  }
  return plans;
}

}  // namespace
}  // namespace of_service

void AddServicePlans(std::vector<Property>& out) {
  const PropertyAdder adder(out, "enumerated");
  const auto add = [&adder](std::string_view name, std::string_view sentence, Clauses clauses,
                            auto plans) -> Property& {
    Property& property = adder(name, sentence, std::move(clauses), nullptr);
    property.small_plans = plans;
    return property;
  };
  add("iteration", "each kind of change is made to the map at each step of an iteration",
      {id::cmap_iter_next_next, id::cmap_iter_init_iterates}, &of_service::ChangedConfiguration);
  add("iteration-of-statistics",
      "at each step of an iteration, a client connects, disconnects or clears the statistics",
      {id::cmap_iter_next_returns}, &of_service::ChangedStatistics);
  add("names", "each function is called with key names that cover all byte values",
      {id::cmap_set_returns, id::cmap_set_key_characters}, &of_service::KeyNamePlans);
  add("values",
      "the client sets string and binary values that cover all byte values, including NUL",
      {id::cmap_set_returns, id::cmap_get_value}, &of_service::ValuePlans);
  add("listed-keys", "each key that an iteration returns can be read", {id::cmap_get_value},
      &of_service::KeyListingPlans);
  add("connection-counters",
      "a connection's statistics match its actual numbers of requests and events",
      {id::cmap_keys_stats_connection}, &of_service::ConnectionCounterPlans);
  add("without-knet",
      "keys can be listed and read, and statistics cleared, when corosync runs without knet",
      {id::cmap_get_value}, &of_service::PlansWithoutKnet)
      .is_optional = true;
  add("silent-client", "the service keeps serving other clients, no matter where one client stalls",
      {id::cmap_initialize_returns, id::cmap_set_returns}, &of_service::SilentClientPlans);
  add("backlog", "no event is lost if 20,000 are pending, or if 5,000 stay pending for a day",
      CallbackClauses({id::cmap_dispatch_blocking}), &of_service::BacklogPlans);
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
