#include "conformance/programs/trials/points_worth.h"

#include <algorithm>
#include <cctype>
#include <map>

#include "sim/plan/host_calls.h"
#include "sim/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

constexpr size_t kFew = 100;   // up to this number, every occurrence is struck
constexpr size_t kBefore = 8;  // points are alike if these calls before them were
constexpr int kOfEach = 2;     // points that are struck in each group of alike ones
constexpr uint64_t kPrime = 0x100000001b3;

// Skips digits, because handles, times and counts differ each time.
uint64_t HashOf(std::string_view text) {
  uint64_t hash = 0xcbf29ce484222325;
  for (const char c : text) {
    if (std::isdigit(static_cast<unsigned char>(c)) == 0) {
      hash = (hash ^ static_cast<unsigned char>(c)) * kPrime;
    }
  }
  return hash;
}

// Samples occurrences of which only the number is known: the first 40, the last 40, and some
// between them.
std::vector<bool> Sampled(int64_t count) {
  constexpr int64_t kEnds = 40;
  const int64_t step = count / kEnds;
  std::vector<bool> alike(static_cast<size_t>(count));
  for (int64_t i = kEnds; i < count - kEnds; ++i) alike[static_cast<size_t>(i)] = i % step != 0;
  return alike;
}

bool IsOften(int64_t count) { return count >= static_cast<int64_t>(kFew); }

struct Point {
  std::vector<bool>* of = nullptr;
  size_t index = 0;
};

constexpr int64_t kMuch = 1000;

}  // namespace

AlikePoints::AlikePoints(std::string_view trace, const Occurrences& counts) {
  std::array<uint64_t, kBefore> before{};
  std::array<Point, kBefore> points{};
  std::map<uint64_t, int> met;
  for (size_t at = 0; !trace.empty(); ++at) {
    const TraceLine line = TakeLine(trace);
    before[at % kBefore] = HashOf(line.rest);
    points[at % kBefore] = {};
    if (line.mark == '@') {
      for (const Point& point : points) {
        if (point.of != nullptr) (*point.of)[point.index] = false;
      }
    }
    if (line.mark != '|') continue;
    const auto call = ParseLibcCall(line.Word(0));
    if (!call && line.Word(0) != "service") continue;
    uint64_t hash = 0;
    for (size_t i = 1; i <= kBefore; ++i) hash = (hash ^ before[(at + i) % kBefore]) * kPrime;
    std::vector<bool>& all = call ? calls_[static_cast<size_t>(*call)] : requests_;
    points[at % kBefore] = {&all, all.size()};
    all.push_back(++met[hash] > kOfEach);
  }
  for (size_t i = 0; i < kLibcCallCount; ++i) {
    if (calls_[i].empty() && IsOften(counts.calls[i])) calls_[i] = Sampled(counts.calls[i]);
  }
  const int64_t readings = counts.kinds[static_cast<size_t>(FaultKind::kHostClockJump)];
  if (IsOften(readings)) readings_ = Sampled(readings);
}

void AlikePoints::Keep(LibcCall call, int64_t nth) {
  std::vector<bool>& all = calls_[static_cast<size_t>(call)];
  if (nth > 0 && nth <= std::ssize(all)) all[static_cast<size_t>(nth - 1)] = false;
}

int64_t AlikePoints::count() const {
  const auto count = [](const std::vector<bool>& all) {
    return all.size() < kFew ? 0 : std::count(all.begin(), all.end(), true);
  };
  int64_t sum = count(requests_) + count(readings_);
  for (const std::vector<bool>& all : calls_) sum += count(all);
  return sum;
}

bool AlikePoints::Has(const Fault& fault) const {
  const FaultRow& row = RowOf(fault.kind);
  const bool of_call = row.counts == FaultCounts::kCalls;
  const bool of_reading = row.counts == FaultCounts::kReadings;
  if (!of_call && !of_reading && row.counts != FaultCounts::kRequests) return false;
  const std::vector<bool>& all = of_call      ? calls_[static_cast<size_t>(fault.call)]
                                 : of_reading ? readings_
                                              : requests_;
  const auto index = static_cast<size_t>(fault.nth - 1);
  return fault.nth > 0 && all.size() >= kFew && index < all.size() && all[index];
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
