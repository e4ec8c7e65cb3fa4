// A round is the steps up to a `measure`, and a series is consecutive rounds with the same steps.
// Each daemon is compared with itself over a series.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <span>
#include <utility>
#include <vector>

#include "conformance/cluster/judge/verdicts.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr size_t kFewestRounds = 8;

struct Quantity {
  std::string_view name;
  int64_t ev::Size::*value;
  int64_t noise;  // the tolerated growth from one quarter of a series to the next
  std::string_view unit;
};
constexpr Quantity kQuantities[] = {
    {"descriptors", &ev::Size::descriptors, 0, "open descriptors"},
    {"mappings", &ev::Size::shared, 0, "bytes of shared mappings"},
    // Chunks in the caches of malloc look as if they were in use, and libqb loses a few KiB at each
    // reload, because qb_map_destroy does not free all of a trie. One buffer of totem has 64 KiB.
    {"memory", &ev::Size::memory, 48 << 10, "bytes of memory"}};

// Whether each quarter's smallest value exceeds that of the quarter before. So a passing peak is no
// growth, and neither is a pool that fills in the first rounds.
bool KeepsGrowing(std::span<const ev::Size> sizes, const Quantity& quantity) {
  const auto low = [&](size_t quarter) {
    const auto part =
        sizes.first(sizes.size() * (quarter + 1) / 4).subspan(sizes.size() * quarter / 4);
    return std::ranges::min(part, {}, quantity.value).*quantity.value;
  };
  const auto rises = [&](size_t quarter) {
    return low(quarter) > low(quarter - 1) + quantity.noise;
  };
  return rises(1) && rises(2) && rises(3);
}

class GrowthJudge : public EventJudge {
 public:
  using EventJudge::EventJudge;

  void TakeEvent(const ClusterEvent& event) override {
    if (const auto* const size = event.If<ev::Size>()) sizes_[event.node].push_back(*size);
    if (event.kind == EventKind::kStart) EndDaemon(event);
    if (event.kind != EventKind::kStep) return;
    round_.emplace_back(StepOf(event)).after = 0;
    if (round_.back().verb != Verb::kMeasure) return;
    if (round_ != series_.round) EndSeries(event.at);
    series_.round = std::exchange(round_, {});
    ++series_.rounds;
  }

  void Finish(Nanos now, bool /*whole*/) override {
    if (series_.rounds == 0) return verdicts_.Suspend(0, kClause, "no `measure` step ran");
    EndSeries(now);
    if (!has_series_) LeaveOut(now, "the test needs at least eight rounds of the same steps");
  }

 private:
  struct Series {
    std::vector<ClusterStep> round;
    size_t rounds = 0;
    bool is_judged = false;
  };

  void LeaveOut(Nanos now, const std::string& why) {
    verdicts_.LeaveOut({now}, NotJudgedReason::kAsked, kClause, kClause, why);
  }

  void EndSeries(Nanos now) {
    for (int node = 0; node < plan_.size(); ++node) EndDaemon({now, node});
    const Series ended = std::exchange(series_, {});
    if (ended.rounds < kFewestRounds) return;
    has_series_ = true;
    if (!ended.is_judged)
      LeaveOut(now, "no daemon was measured at least eight times after the cluster had recovered");
  }

  void EndDaemon(TimeAndNode at) {
    const std::vector<ev::Size> sizes = std::exchange(sizes_[at.node], {});
    if (sizes.size() < kFewestRounds) return;
    series_.is_judged = true;
    const std::string_view step = series_.round.front().row().name();
    for (const Quantity& quantity : kQuantities) {
      if (quantity.value == &ev::Size::memory && std::ranges::count(sizes, 0, quantity.value) > 0) {
        verdicts_.LeaveOut({at.at}, NotJudgedReason::kPartial, kClause, "the daemons' memory use",
                           "the daemons do not use glibc's allocator, or their heap is unreadable");
      } else if (KeepsGrowing(sizes, quantity)) {
        verdicts_.Find(
            at, fmt::format("{}/{}/{}", kClause, quantity.name, step),
            fmt::format(
                "corosync grows from {} to {} {} over {} rounds, each starting with a `{}` step",
                sizes.front().*quantity.value, sizes.back().*quantity.value, quantity.unit,
                sizes.size(), step));
      }
    }
  }

  static constexpr char kClause[] = "daemon.growth";

  std::vector<ClusterStep> round_;  // the steps since the last `measure`
  Series series_;
  std::map<int, std::vector<ev::Size>> sizes_;  // of each node's daemon in this series
  bool has_series_ = false;                     // some series has had enough rounds
};

}  // namespace

std::unique_ptr<EventJudge> MakeGrowthJudge(ClusterJudgeState& all) {
  return std::make_unique<GrowthJudge>(all);
}

}  // namespace cluster
}  // namespace cmapsim
