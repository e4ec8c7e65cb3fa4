#include "conformance/sweep/points.h"

#include <poll.h>

#include <algorithm>
#include <array>
#include <set>
#include <tuple>
#include <vector>

#include "sim/core/lists.h"
#include "sim/core/time.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace sweep {
namespace {

// One byte; and 16 bytes, which are fewer than any message has.
constexpr std::array<int64_t, 2> kShortSizes = {1, 16};
constexpr std::array<int, 6> kRevents = {POLLIN,   POLLHUP,          POLLERR,
                                         POLLNVAL, POLLIN | POLLHUP, POLLOUT};
// Longer than libcmap's timeout of two seconds, and shorter than the waits of plans.
constexpr Nanos kDelay = 5 * kSecond;
constexpr Nanos kJump = kHour;
constexpr int kCsErrorMax = 100;

int64_t CountClockReadings(const Occurrences& of) {
  int64_t readings = 0;
  for (const LibcCall call : {LibcCall::clock_gettime, LibcCall::gettimeofday, LibcCall::time}) {
    readings += of.calls[static_cast<size_t>(call)];
  }
  return readings;
}

class Lister {
 public:
  explicit Lister(const FaultChoice& choice) : choice_(choice) {}

  void AddFaultsOfCall(LibcCall call, int64_t nth) {
    if (!EnterPoint({.kind = FaultKind::kHostErrno, .call = call, .nth = nth})) return;
    for (const int error : DocumentedErrnos(call)) Add(FaultKind::kHostErrno).number = error;
    if (choice_.robustness && !Allocates(call)) {
      for (const int error : RobustnessErrnos(call)) Add(FaultKind::kHostErrno).number = error;
    }
    const CallEffects effects = EffectsOf(call);
    if ((effects & kCanBeShort) != 0) {
      for (const int64_t size : kShortSizes) Add(FaultKind::kHostShort).size = size;
    }
    if ((effects & kCanEnd) != 0) Add(FaultKind::kHostEnd);
    if ((effects & kReportsReadiness) != 0) {
      for (const int revents : kRevents) Add(FaultKind::kHostReady).number = revents;
    }
    if (choice_.timing && !Allocates(call)) Add(FaultKind::kHostDelay).delay_ns = kDelay;
  }

  void AddClockJumps(int64_t nth) {
    if (!EnterPoint({.kind = FaultKind::kHostClockJump, .nth = nth})) return;
    for (const Nanos jump : {kJump, -kJump}) Add(FaultKind::kHostClockJump).delay_ns = jump;
  }

  void AddSignalAtCall(LibcCall call, int64_t nth) {
    if (!EnterPoint({.kind = FaultKind::kHostErrno, .call = call, .nth = nth})) return;
    Add(FaultKind::kHostSignal).number = kSweepSignal;
  }

  void AddFaultsOfService(const FaultRow& row, int64_t nth) {
    if (!EnterPoint({.kind = row.kind, .nth = nth})) return;
    if (row.Takes(FaultField::kDelay)) point_.delay_ns = kDelay;
    if (row.Takes(FaultField::kError)) {
      for (int error = 2; error <= kCsErrorMax; ++error) {
        if (CsErrorName(error).starts_with("CS_")) Add(row.kind).number = error;
      }
    } else if (row.Takes(FaultField::kErrno)) {
      for (const int error : row.swept) Add(row.kind).number = error;
    } else if (row.Takes(FaultField::kSize)) {
      for (const int64_t size : {0, 1, 40, 1 << 20}) Add(row.kind).size = size;
    } else if (row.Takes(FaultField::kNumber)) {
      for (const int64_t size : {-1, 0, 77}) Add(row.kind).size = size;
    } else {
      Add(row.kind);
    }
  }

  std::vector<Fault> faults;

 private:
  // Goes to this point, and tells whether it gets faults.
  bool EnterPoint(const Fault& point) {
    point_ = point;
    return !choice_.leaves_out || !choice_.leaves_out(point);
  }

  Fault& Add(FaultKind kind) {
    faults.emplace_back(point_).kind = kind;
    return faults.back();
  }

  const FaultChoice& choice_;
  Fault point_;
};

std::string ReventsText(int revents) {
  std::string text;
  for (const auto& [bit, name] :
       {std::pair(POLLIN, "IN"), std::pair(POLLOUT, "OUT"), std::pair(POLLERR, "ERR"),
        std::pair(POLLHUP, "HUP"), std::pair(POLLNVAL, "NVAL")}) {
    if ((revents & bit) != 0) AddListed(text, name, ",");
  }
  return text;
}

}  // namespace

std::vector<Fault> FaultsAfter(const Occurrences& after, const Occurrences& until,
                               const FaultChoice& choice) {
  Lister lister(choice);
  for (size_t i = 0; i < kLibcCallCount; ++i) {
    for (int64_t nth = after.calls[i] + 1; nth <= until.calls[i]; ++nth) {
      lister.AddFaultsOfCall(static_cast<LibcCall>(i), nth);
    }
  }
  for (int64_t nth = CountClockReadings(after) + 1;
       choice.timing && nth <= CountClockReadings(until); ++nth) {
    lister.AddClockJumps(nth);
  }
  for (const FaultRow& row : FaultTable()) {
    if (row.OfHost() || (row.Lies() && !choice.wrong_service)) continue;
    const auto kind = static_cast<size_t>(row.kind);
    for (int64_t nth = after.kinds[kind] + 1; nth <= until.kinds[kind]; ++nth) {
      lister.AddFaultsOfService(row, nth);
    }
  }
  return std::move(lister.faults);
}

std::vector<Fault> SignalsOf(const Occurrences& until, const FaultChoice& choice) {
  Lister lister(choice);
  for (size_t i = 0; i < kLibcCallCount; ++i) {
    const auto call = static_cast<LibcCall>(i);
    if (Allocates(call)) continue;
    for (int64_t nth = 1; nth <= until.calls[i]; ++nth) lister.AddSignalAtCall(call, nth);
  }
  return std::move(lister.faults);
}

void PassOver(const Fault& first, Occurrences& after) {
  const FaultMeaning meaning = MeaningOf(first.kind);
  const bool ends_request = meaning == FaultMeaning::kCuts || meaning == FaultMeaning::kKills ||
                            meaning == FaultMeaning::kRestarts;
  if (!ends_request) return;
  for (const FaultRow& row : FaultTable()) {
    if (row.counts != FaultCounts::kRequests) continue;
    int64_t& reached = after.kinds[static_cast<size_t>(row.kind)];
    reached = std::max(reached, first.nth);
  }
}

int64_t CountPoints(const std::vector<Fault>& faults) {
  std::set<std::tuple<LibcCall, FaultKind, int64_t, ProgramName>> points;
  for (const Fault& fault : faults) {
    const bool of_call = RowOf(fault.kind).OfCall();
    points.emplace(fault.call, of_call ? FaultKind::kHostErrno : fault.kind, fault.nth,
                   fault.process);
  }
  return static_cast<int64_t>(points.size());
}

std::string PointClass(const Fault& fault) {
  return RowOf(fault.kind).OfCall() ? std::string(LibcCallName(fault.call)) : FaultName(fault);
}

std::string FaultText(const Fault& fault) {
  const FaultRow& row = RowOf(fault.kind);
  std::string text = FaultName(fault);
  if (row.Takes(FaultField::kErrno)) text += " " + ErrnoName(fault.number);
  if (row.Takes(FaultField::kError)) text += " " + CsErrorName(fault.number);
  if (row.Takes(FaultField::kRevents)) text += " " + ReventsText(fault.number);
  if (row.Takes(FaultField::kSignal)) {
    text += " " + SignalName(fault.number) + " " + std::string(LibcCallName(fault.call));
  }
  if (row.Takes(FaultField::kJump)) text += fault.delay_ns < 0 ? " back" : " forward";
  if (row.Takes(FaultField::kSize) || row.Takes(FaultField::kNumber)) {
    text += " " + std::to_string(fault.size);
  }
  if (fault.process[0] != '\0') text.append(" in ").append(fault.process.data());
  return text;
}

std::string FaultsText(std::span<const Fault> faults) {
  std::string text;
  for (const Fault& fault : faults) AddListed(text, FaultText(fault), " + ");
  return text;
}

}  // namespace sweep
}  // namespace cmapsim
