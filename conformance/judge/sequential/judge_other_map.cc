// Judges the map of statistics by what cmap_initialize_map(3) and cmap_keys(7) say of it.
#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "conformance/judge/sequential/rules.h"
#include "conformance/spec/keys/statistics.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace judge {
namespace {

constexpr std::string_view kStatsPrefix = "stats.";
constexpr std::string_view kClearPrefix = "stats.clear.";
constexpr std::string_view kCmapConnections = "stats.ipcs.service0.";

std::string_view ClauseOf(const Statistic& statistic) {
  switch (statistic.group) {
    case StatisticGroup::kTotem:
      return id::cmap_keys_stats_srp;
    case StatisticGroup::kLink:
      return statistic.name == "tx_total_retries" ? id::cmap_keys_stats_knet_retries
                                                  : id::cmap_keys_stats_knet;
    case StatisticGroup::kConnections:
      return id::cmap_keys_stats_ipcs;
    case StatisticGroup::kConnection:
      if (statistic.name == "queue_size") return id::cmap_keys_stats_connection_queue_size;
      if (statistic.name == "service_id") return id::cmap_keys_stats_connection_service_id;
      return id::cmap_keys_stats_connection;
  }
  return {};
}

void JudgePresence(const Plan& plan, const Call& call, const Statistic& statistic, bool there,
                   std::string_view key) {
  if (statistic.group == StatisticGroup::kLink && !UsesKnet(plan)) return;
  const ScopedPart about(call, statistic.name);
  if (there) return call.Conforms(ClauseOf(statistic), "there");
  call.Departs(ClauseOf(statistic), "missing",
               fmt::format("expected the statistic {} in {}", statistic.name, key));
}

void RecordType(const Call& call, const Statistic& statistic) {
  const std::string_view type = call.Output("type");
  const std::string_view expected = ValueTypeName(statistic.type);
  if (type.empty()) return;
  call.Records(id::undocumented_stats_types,
               type == expected ? "as in corosync 3.1" : fmt::format("{} for {}", type, expected));
}

// Whether only the client's own calls open and close connections of a real daemon.
bool HasOnlyOwnConnections(const RunState& state) {
  const auto is_own = [](const Step& step) { return !IsOtherStep(step); };
  return state.options.live && state.plan.faults.empty() && state.plan.tasks.empty() &&
         !state.long_name_given && !state.map_failed && state.unknown_handles.empty() &&
         std::ranges::all_of(state.plan.steps, is_own);
}

// --- iterations

// Judges the counter that the step has read, if it belongs to another connection of the client.
void JudgeConnectionCounter(RunState& state, const Call& call, const Statistic& statistic) {
  const std::string_view key = call.Output("key");
  const auto number = ParseNumber<uint64_t>(call.Output("get_value"));
  const Connection* const owner = number ? state.connection_counters.OwnerOf(key) : nullptr;
  if (owner == nullptr || owner == call.connection || owner->finalized || !owner->modelled) return;
  // The daemon has also sent the events of deleted trackers, for which no callback runs.
  const bool has_unseen_events =
      !state.delivery.QueueOf(*owner).empty() ||
      std::ranges::any_of(state.trackers, [](auto& t) { return t.state != Tracker::State::kLive; });
  const ScopedPart about(call, statistic.name);
  const auto expected = state.connection_counters.Read(key, *number, owner->use, has_unseen_events);
  if (!expected) return call.ConformsOnce(id::cmap_keys_stats_connection, "counted");
  call.Departs(id::cmap_keys_stats_connection, "miscounted",
               fmt::format("{} is {} after {} and {} on that connection; expected {}", key, *number,
                           Count(owner->use.changes, "change"),
                           Count(owner->use.callbacks, "callback"), *expected));
}

// Returns the iterator that the step names, if its results can be judged, or null. Statistics come
// and go with connections. So nothing is judged if a connection or a tracker came or went
// meanwhile.
Iterator* FindJudgeableIterator(RunState& state, const Call& call) {
  Iterator* i = state.iterators.FindByStep(*call.step, call.connection);
  const bool steady = i != nullptr && !i->finalized && !i->uncertain && !i->tree_changed &&
                      !state.injected && !i->asked_between &&
                      i->connections == state.ConnectionsSoFar();
  return steady ? i : nullptr;
}

void JudgeStatisticsKey(RunState& state, const Call& call) {
  const std::string key(call.Output("key"));
  const Statistic* const known = FindStatistic(key);
  if (known != nullptr) RecordType(call, *known);
  Iterator* const iterator = FindJudgeableIterator(state, call);
  if (iterator == nullptr) return;
  if (known != nullptr) JudgeConnectionCounter(state, call, *known);
  const ScopedPart about(call, "the statistics");
  const bool again = !iterator->given.insert(key).second;
  if (again && !key.starts_with(kConnectionStatistics)) {
    call.DepartsWith(id::cmap_iter_next_next, "a key twice", key);
  }
  // Traces rename the processes and addresses in the keys of connections, so such a key cannot be
  // compared with a prefix that reaches into these parts.
  const bool is_renamed = iterator->prefix.size() > kConnectionStatistics.size() + 2;
  if (is_renamed && key.starts_with(kConnectionStatistics)) return;
  if (key.starts_with(iterator->prefix)) {
    return call.Conforms(id::cmap_iter_init_prefix, kAsDocumented);
  }
  call.Departs(id::cmap_iter_init_prefix, "a key without the prefix",
               fmt::format("expected keys with the prefix {}, got {}", iterator->prefix, key));
}

// At the end of an iteration, it must have returned each statistic that the page lists under the
// prefix, for some link or connection.
void JudgeStatisticsEnd(RunState& state, const Call& call) {
  const Iterator* const iterator = FindJudgeableIterator(state, call);
  if (iterator == nullptr) return;
  if (kCmapConnections.starts_with(iterator->prefix) && HasOnlyOwnConnections(state)) {
    state.connection_counters.NoteIteration(iterator->given, state.ConnectionsSoFar(),
                                            &state.connections.back());
  }
  for (const Statistic& statistic : Statistics()) {
    const std::string_view list = PrefixOf(statistic.group);
    if (!list.starts_with(iterator->prefix)) continue;
    const bool there = std::any_of(
        iterator->given.begin(), iterator->given.end(),
        [&statistic](const std::string& key) { return FindStatistic(key) == &statistic; });
    JudgePresence(state.plan, call, statistic, there, list);
  }
}

// --- single keys

void JudgeConnectionCount(RunState& state, const Call& call, uint64_t number) {
  const std::string& key = *call.step->key;
  const int64_t open = std::ssize(state.open_by_name);
  const auto change =
      state.connection_counts.Read(key, number, {open, std::ssize(state.connections) - open});
  if (!change || change->expected == 0 || !HasOnlyOwnConnections(state)) return;
  const ScopedPart about(call, FindStatistic(key)->name);
  if (change->found == change->expected)
    return call.Conforms(id::cmap_keys_stats_ipcs, change->expected > 0 ? "rises" : "falls");
  call.Departs(
      id::cmap_keys_stats_ipcs, "miscounted",
      fmt::format("{} changed by {:+}; expected {:+}", key, change->found, change->expected));
}

void JudgeForcedGather(RunState& state, const Call& call, uint64_t count) {
  const auto has_gathered = state.own_keys.HasGathered(count);
  if (!has_gathered || !state.options.live || state.injected) return;
  if (*has_gathered) return call.Conforms(id::cmap_keys_runtime_force_gather, "gathers");
  call.DepartsWith(id::cmap_keys_runtime_force_gather, "does not gather",
                   fmt::format("{} is still {}", *call.step->key, count));
}

void JudgeStatisticRead(RunState& state, const Call& call) {
  const std::string& key = *call.step->key;
  if (key.starts_with(kClearPrefix)) {
    if (!call.Ok()) return call.Conforms(id::cmap_keys_stats_clear, "cannot be read");
    return call.DepartsWith(id::cmap_keys_stats_clear, "can be read", key);
  }
  const Statistic* const known = FindStatistic(key);
  if (known == nullptr) return;
  if (call.Ok() || call.result == "CS_ERR_NOT_EXIST")
    JudgePresence(state.plan, call, *known, call.Ok(), key);
  if (!call.Ok()) return;
  RecordType(call, *known);
  const std::string_view value = call.Output("value");
  const auto number = ParseNumber<uint64_t>(value.substr(value.find(':') + 1));
  if (!number) return;
  JudgeConnectionCount(state, call, *number);
  if (key == "stats.srp.gather_entered") JudgeForcedGather(state, call, *number);
  const auto cleared = state.cleared_statistics.Read(key, *number);
  if (!cleared || state.injected) return;
  const ScopedPart about(call, cleared->what);
  if (*number < cleared->before) return call.Conforms(id::cmap_keys_stats_clear, "cleared");
  call.DepartsWith(id::cmap_keys_stats_clear, "not cleared",
                   fmt::format("{} was {} before {}{} was set, and is now {}", key, cleared->before,
                               kClearPrefix, cleared->what, *number));
}

void JudgeClearing(RunState& state, const Call& call) {
  const std::string_view what = std::string_view(*call.step->key).substr(kClearPrefix.size());
  const auto names = ClearableStatistics();
  const auto known = std::find(names.begin(), names.end(), what);
  if (known == names.end() || !call.step->value) return;
  const ScopedPart about(call, *known);
  call.Expects(id::cmap_keys_stats_clear, "CS_OK", call.result);
  if (!call.Ok()) return;
  state.cleared_statistics.Clear(*known);
  state.statistic_watches.Forget();
  state.connection_counts.Forget();
  state.connection_counters.Forget();
}

void JudgeStatisticChange(RunState& state, const Call& call) {
  const Step& step = *call.step;
  const bool sets = EffectOf(step.op) == OpEffect::kSets;
  if (step.key->starts_with(kClearPrefix)) {
    if (sets) JudgeClearing(state, call);
    return;
  }
  // Errors other than CS_ERR_ACCESS also leave the statistic unchanged, so they do not break the
  // clause that it is read-only.
  if (!call.Ok() && call.result != "CS_ERR_ACCESS") return;
  const ScopedPart about(call, FunctionClauses(step.op).function);
  call.Expects(id::cmap_keys_stats_read_only, "CS_ERR_ACCESS", call.result);
}

void JudgeLongName(const Call& call) {
  if (EffectOf(call.step->op) != OpEffect::kSets) return JudgeAbsentKey(call);
  call.Expects(id::cmap_set_key_length, "CS_ERR_NAME_TOO_LONG", call.result);
}

// The map of statistics must have only its own keys.
void JudgeMap(const Call& call, bool right, std::string_view outcome, std::string_view key) {
  if (right) return call.Conforms(id::cmap_initialize_map_stats, outcome);
  call.DepartsWith(id::cmap_initialize_map_stats, "a key of another map", std::string(key));
}

}  // namespace

void JudgeOtherMap(RunState& state, const Call& call) {
  const Step& step = *call.step;
  if (call.connection->map != kStatsMap || JudgedWithoutService(state, call)) return;
  const bool own = step.key && step.key->starts_with(kStatsPrefix);
  const ScopedPart about(call, step.op == Op::kIterNext ? "an iteration" : "a key");
  if (call.Ok()) JudgeHandleAndConnection(call);
  switch (EffectOf(step.op)) {
    case OpEffect::kIterates: {
      if (call.result == "CS_ERR_NO_SECTIONS") return JudgeStatisticsEnd(state, call);
      if (!call.Ok()) return;
      JudgeStatisticsKey(state, call);
      const std::string_view key = call.Output("key");
      return JudgeMap(call, key.starts_with(kStatsPrefix), "a key of the statistics", key);
    }
    case OpEffect::kReads:
      if (own) return JudgeStatisticRead(state, call);
      JudgeMap(call, !call.Ok(), "no key of another map", *step.key);
      if (!call.Ok()) JudgeAbsentKey(call);
      return;
    case OpEffect::kSets:
    case OpEffect::kDeletes:
    case OpEffect::kCounts:
      if (own) return JudgeStatisticChange(state, call);
      if (step.key->size() > kLongestKey) return JudgeLongName(call);
      return call.Records(id::undocumented_stats_map, call.result, InFunction(step.op));
    default:
      return;
  }
}

// --- trackers

void JudgeStatisticCallback(StatisticWatches& watches, const Call& call, const TraceEvent& event) {
  using News = StatisticWatches::News;
  const std::string_view key = event.Field("key");
  const std::string_view word = event.Field("event");
  if (!key.starts_with(kStatsPrefix)) {
    return call.DepartsWith(id::cmap_initialize_map_stats, "told of another map's key",
                            std::string(key));
  }
  if (word != "ADD" && word != "DELETE" && word != "MODIFY") {
    call.DepartsWith(id::cmap_track_add_callback_event, "another event", std::string(word));
  }
  if (key == kClosedConnections) {
    if (!watches.NoteCountCallback(call.connection, event.Field("track"), event.Field("new"))) {
      return call.DepartsWith(id::cmap_keys_stats_tracked_key, "called without a change",
                              fmt::format("{} is still {}", key, event.Field("new")));
    }
    if (!watches.SettleOwedCallback(call.connection, event.Field("track"), News::kChanged)) return;
    if (word == "MODIFY") return call.Conforms(id::cmap_keys_stats_tracked_key, "called");
    return call.DepartsWith(id::cmap_keys_stats_tracked_key, fmt::format("{} for MODIFY", word),
                            std::string(key));
  }
  if (!key.starts_with(kConnectionStatistics) || (word != "ADD" && word != "DELETE")) return;
  const News news = word == "ADD" ? News::kCame : News::kWent;
  watches.NoteKeyCallback(call.connection, news, key);
  if (!watches.SettleOwedCallback(call.connection, event.Field("track"), news)) return;
  const ScopedPart about(call, word);
  call.Conforms(id::cmap_keys_stats_tracked_prefix, "called");
}

void JudgeStatisticsDispatch(StatisticWatches& watches, const Call& call) {
  using News = StatisticWatches::News;
  const bool all = call.step->mode == kDispatchAll && call.Ok();
  if (!all || call.perhaps_dead || call.perhaps_stopped || call.finalized) return;
  for (const News news : watches.TakeOverdueCallbacks(call.connection, call.begun_ns)) {
    const bool key = news == News::kChanged;
    const ScopedPart about(call, news == News::kCame ? "ADD" : "DELETE");
    call.DepartsWith(
        key ? id::cmap_keys_stats_tracked_key : id::cmap_keys_stats_tracked_prefix, "not called",
        key ? "a connection was closed, but the tracker of the connection count was not notified"
            : "a connection was opened or closed, but the prefix tracker was not notified");
  }
  const std::string left = watches.TakeUndeletedKey(call.connection, call.begun_ns);
  if (left.empty()) return;
  const ScopedPart about(call, "DELETE");
  call.DepartsWith(id::cmap_keys_stats_tracked_prefix, "not called",
                   "a connection was closed, but the prefix tracker was not notified of " + left);
}

}  // namespace judge
}  // namespace cmapsim
