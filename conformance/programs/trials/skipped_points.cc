#include "conformance/programs/trials/skipped_points.h"

#include <algorithm>
#include <map>
#include <utility>

#include "sim/core/fnv.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr size_t kFew = 100;   // up to this number, every occurrence is tried
constexpr size_t kBefore = 8;  // points are alike if these calls before them were
constexpr int kOfEach = 2;     // points that are tried in each group of alike ones
constexpr int64_t kMuch = 1000;
constexpr std::array kOfClocks = {LibcCall::clock_gettime, LibcCall::gettimeofday, LibcCall::time};
// CS_ERR_NO_MEMORY. Most programs try again after the other error that a correct service gives.
constexpr int kErrorOfEachKey = 8;

bool IsLargeCount(int64_t count) { return count >= static_cast<int64_t>(kFew); }

}  // namespace

AlikePoints::AlikePoints(std::string_view trace, const Occurrences& counts,
                         PointSimilarity likeness) {
  if (likeness == PointSimilarity::kNone) return;
  Read(trace,
       likeness == PointSimilarity::kLoopsOverKeys ? LoopRolesIn(trace) : std::vector<LoopRole>());
  for (size_t i = 0; i < kLibcCallCount; ++i) {
    if (points_[i].empty() && IsLargeCount(counts.calls[i]))
      points_[i] = SampleOfPoints(counts.calls[i]);
  }
  int64_t readings = 0;
  for (const LibcCall call : kOfClocks) readings += counts.calls[static_cast<size_t>(call)];
  // If the trace lacks some readings of the clock, their indices are wrong, so none is skipped.
  if (std::ssize(points_[kReadings]) != readings) points_[kReadings].clear();
}

// Samples occurrences of which only the number is known: the first 40, the last 40, and some
// between them.
std::vector<AlikePoints::Point> AlikePoints::SampleOfPoints(int64_t count) {
  constexpr int64_t kEnds = 40;
  const int64_t step = count / kEnds;
  std::vector<Point> points(static_cast<size_t>(count));
  for (int64_t i = kEnds; i < count - kEnds; ++i) {
    if (i % step != 0) points[static_cast<size_t>(i)].worth = Worth::kNone;
  }
  return points;
}

void AlikePoints::Read(std::string_view trace, const std::vector<LoopRole>& roles) {
  std::array<uint64_t, kBefore> before{};
  std::array<std::pair<size_t, size_t>, kBefore> latest;  // list and index; kLists: no point
  latest.fill({kLists, 0});
  std::map<uint64_t, int> met;
  size_t calls = 0;
  bool has_error = false;  // whether this libcmap call already has its kOneError point
  for (size_t at = 0; !trace.empty(); ++at) {
    const TraceLine line = TakeLine(trace);
    before[at % kBefore] = HashWithoutDigits(line.rest);
    latest[at % kBefore].first = kLists;
    for (const auto& [list, index] : latest) {
      if (line.mark == '@' && list != kLists) points_[list][index].worth = Worth::kAllFaults;
    }
    if (line.mark == '>') {
      ++calls;
      has_error = false;
    }
    if (line.mark != '|') continue;
    const auto call = ParseLibcCall(line.Word(0));
    if (!call && line.Word(0) != "service") continue;
    uint64_t hash = 0;
    for (size_t i = 1; i <= kBefore; ++i) hash = FnvStep(hash, before[(at + i) % kBefore]);
    Point point = {++met[hash] > kOfEach ? Worth::kNone : Worth::kAllFaults};
    const LoopRole role = calls == 0 || roles.empty() ? LoopRole::kNone : roles[calls - 1];
    if (role == LoopRole::kStandsForOthers) {
      point = {Worth::kAllFaults, calls};
    } else if (role == LoopRole::kHasNewKey && !call && !std::exchange(has_error, true)) {
      point = {Worth::kOneError, calls};
    } else if (role != LoopRole::kNone) {
      point = {Worth::kNone, calls};
    }
    const size_t list = call ? static_cast<size_t>(*call) : kRequests;
    latest[at % kBefore] = {list, points_[list].size()};
    points_[list].push_back(point);
    // Readings of the clock are skipped only in loops over keys: elsewhere their times differ.
    if (call && std::ranges::count(kOfClocks, *call) != 0)
      points_[kReadings].push_back(point.in_loop != 0 ? point : Point());
  }
}

void AlikePoints::Keep(LibcCall call, int64_t nth) {
  std::vector<Point>& all = points_[static_cast<size_t>(call)];
  if (nth <= 0 || nth > std::ssize(all)) return;
  Point& kept = all[static_cast<size_t>(nth - 1)];
  if (std::exchange(kept.worth, Worth::kAllFaults) == Worth::kAllFaults || kept.in_loop == 0)
    return;
  for (std::vector<Point>& list : points_) {
    for (Point& point : list) {
      if (point.in_loop == kept.in_loop) point.worth = Worth::kAllFaults;
    }
  }
}

int64_t AlikePoints::count() const {
  int64_t sum = 0;
  for (const std::vector<Point>& all : points_) {
    if (all.size() >= kFew) sum += std::ranges::count(all, Worth::kNone, &Point::worth);
  }
  return sum;
}

bool AlikePoints::Has(const Fault& fault) const {
  const FaultRow& row = RowOf(fault.kind);
  const bool of_call = row.counts == FaultCounts::kCalls;
  const bool of_reading = row.counts == FaultCounts::kReadings;
  if (!of_call && !of_reading && row.counts != FaultCounts::kRequests) return false;
  const std::vector<Point>& all = points_[of_call      ? static_cast<size_t>(fault.call)
                                          : of_reading ? kReadings
                                                       : kRequests];
  const auto index = static_cast<size_t>(fault.nth - 1);
  if (fault.nth <= 0 || all.size() < kFew || index >= all.size()) return false;
  const bool is_error =
      fault.kind == FaultKind::kServiceReplyError && fault.number == kErrorOfEachKey;
  return all[index].worth == Worth::kNone || (all[index].worth == Worth::kOneError && !is_error);
}

bool EarlyCalls::Has(const Fault& fault) const {
  const FaultCounts counts = RowOf(fault.kind).counts;
  if (counts == FaultCounts::kReadings) {
    return fault.nth <= of_each[static_cast<size_t>(LibcCall::clock_gettime)];
  }
  if (counts != FaultCounts::kCalls) return false;
  const auto call = static_cast<size_t>(fault.call);
  return !traced[call] || fault.nth <= of_each[call];
}

std::optional<EarlyCalls> EarlyCallsIn(std::string_view trace) {
  EarlyCalls early;
  bool is_early = true;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.mark == '>') is_early = false;
    if (!is_early && early.count < kMuch) return std::nullopt;
    if (line.mark != '|') continue;
    const auto call = ParseLibcCall(line.Word(0));
    if (!call) continue;
    early.traced[static_cast<size_t>(*call)] = true;
    if (!is_early) continue;
    ++early.of_each[static_cast<size_t>(*call)];
    ++early.count;
  }
  if (is_early) return std::nullopt;  // the trace has no call of libcmap
  return early;
}

}  // namespace programs
}  // namespace cmapsim
