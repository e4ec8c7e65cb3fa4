#include "conformance/judge/model/statistic_watches.h"

#include <algorithm>
#include <array>
#include <utility>

#include "conformance/spec/keys/statistics.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace judge {
namespace {

// corosync checks tracked statistics every 1.5 s. A busy machine gets more time.
constexpr Nanos kLongestDelay = 4 * kSecond;

// Statistics that change only by one kind of event, and the subsystem that clears them.
struct SteadyCount {
  std::string_view what;
  std::string_view key;
  uint64_t least;  // Other clients may close connections between two reads.
};
constexpr auto kSteadyCounts = std::to_array<SteadyCount>({
    {"totem", "stats.srp.gather_entered", 1},
    {"knet", "stats.knet.node1.link0.up_count", 1},
    {"ipc", kClosedConnections, 3},
});

// Returns the prefix of the connection that has this statistic.
std::string OwnerOf(std::string_view key) { return std::string(key.substr(0, key.rfind('.'))); }

}  // namespace

void ClearedStatistics::Clear(std::string_view what) {
  for (const SteadyCount& count : kSteadyCounts) {
    const auto known = known_.find(count.key);
    if (known == known_.end() || known->second.number < count.least) continue;
    if (what == "all" || what == count.what) known->second.cleared = what;
  }
}

std::optional<ClearedStatistics::Cleared> ClearedStatistics::Read(const std::string& key,
                                                                  uint64_t number) {
  Known& known = known_[key];
  const Known before = std::exchange(known, {number, {}});
  if (before.cleared.empty()) return std::nullopt;
  return Cleared{before.cleared, before.number};
}

void StatisticWatches::Track(const Connection* connection, Index<Tracker> tracker,
                             std::string_view name, std::string_view key, int32_t mask) {
  const bool prefix = (mask & kTrackPrefix) != 0;
  constexpr int32_t kComeAndGo = kTrackAdd | kTrackDelete;
  watches_.push_back({connection,
                      tracker,
                      name,
                      !prefix && (mask & kTrackModify) != 0 && key == kClosedConnections,
                      prefix && (mask & kComeAndGo) == kComeAndGo && !key.empty() &&
                          kConnectionStatistics.starts_with(key),
                      {}});
}

void StatisticWatches::Untrack(Index<Tracker> tracker) {
  heard_.clear();
  std::erase_if(watches_, [tracker](const Watch& watch) { return watch.tracker == tracker; });
}

void StatisticWatches::ExpectCallbacks(News news, Nanos now_ns) {
  for (Watch& watch : watches_) {
    const bool tracked = news == News::kChanged ? watch.of_closed : watch.of_connections;
    std::optional<Nanos>& since = watch.since[static_cast<size_t>(news)];
    if (tracked && !since) since = now_ns;
  }
}

void StatisticWatches::OnConnectionOpened(Nanos now_ns) { ExpectCallbacks(News::kCame, now_ns); }

void StatisticWatches::OnConnectionClosed(Nanos now_ns) {
  last_went_ns_ = now_ns;
  ExpectCallbacks(News::kWent, now_ns);
  ExpectCallbacks(News::kChanged, now_ns);
}

bool StatisticWatches::SettleOwedCallback(const Connection* connection, std::string_view name,
                                          News news) {
  bool owed = false;
  for (Watch& watch : watches_) {
    std::optional<Nanos>& since = watch.since[static_cast<size_t>(news)];
    if (watch.connection != connection || watch.name != name || !since) continue;
    owed = true;
    since.reset();
  }
  return owed;
}

void StatisticWatches::NoteKeyCallback(const Connection* connection, News news,
                                       std::string_view key) {
  Heard& heard = heard_[connection];
  if (news == News::kCame) {
    heard.present.emplace(key);
    heard.gone.erase(OwnerOf(key));
  } else {
    heard.present.erase(std::string(key));
    heard.gone.insert(OwnerOf(key));
  }
}

bool StatisticWatches::NoteCountCallback(const Connection* connection, std::string_view tracker,
                                         std::string_view value) {
  return std::exchange(heard_[connection].counts[std::string(tracker)], value) != value;
}

std::string StatisticWatches::TakeUndeletedKey(const Connection* connection, Nanos now_ns) {
  if (!last_went_ns_ || now_ns - *last_went_ns_ < kLongestDelay) return {};
  Heard& heard = heard_[connection];
  const auto left = std::ranges::find_if(heard.present, [&heard](const std::string& key) {
    return heard.gone.contains(OwnerOf(key));
  });
  return left == heard.present.end() ? "" : std::move(heard.present.extract(left).value());
}

void StatisticWatches::Forget() {
  heard_.clear();
  for (Watch& watch : watches_) {
    for (std::optional<Nanos>& since : watch.since) since.reset();
  }
}

std::vector<StatisticWatches::News> StatisticWatches::TakeOverdueCallbacks(
    const Connection* connection, Nanos now_ns) {
  std::vector<News> owed;
  for (Watch& watch : watches_) {
    if (watch.connection != connection) continue;
    for (const News news : {News::kChanged, News::kCame, News::kWent}) {
      std::optional<Nanos>& since = watch.since[static_cast<size_t>(news)];
      if (!since || now_ns - *since < kLongestDelay) continue;
      owed.push_back(news);
      since.reset();
    }
  }
  return owed;
}

}  // namespace judge
}  // namespace cmapsim
