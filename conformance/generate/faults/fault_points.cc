#include "conformance/generate/faults/fault_points.h"

#include <algorithm>
#include <cerrno>
#include <iterator>

#include "conformance/generate/faults/injected_calls.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

using C = LibcCall;
using M = FaultMeaning;
using enum CallKind;

class Chooser {
 public:
  Chooser(Script& script, const Plan& plan, const AimedFault& aim, const StepPoints& points)
      : s_(script), plan_(plan), aim_(aim), step_(plan.steps[aim.step]), points_(points) {}

  ChosenFaults Choose() {
    if (aim_.fault) {
      PlaceGivenFault(*aim_.fault);
    } else if (aim_.kind == DispatchRow::kSignal) {
      ChooseSignal();
    } else if (aim_.kind == DispatchRow::kDelay) {
      ChooseDelay();
    } else if (aim_.kind == DispatchRow::kError || !ChooseConnectionLoss()) {
      ChooseError();
    }
    return std::move(chosen_);
  }

 private:
  [[nodiscard]] bool HasFaultPoint(const Fault& fault) const {
    return points_.RangeOf(fault).second > 0;
  }
  [[nodiscard]] bool MayAdd(FaultKind of_service) const {
    return s_.options().service_faults && HasFaultPoint({.kind = of_service});
  }

  [[nodiscard]] std::vector<C> CallsMadeAmong(std::initializer_list<CallKind> kinds) const {
    std::vector<C> made;
    for (const CallKind kind : kinds) {
      for (const InjectedCall& row : InjectedCalls()) {
        if (row.kind == kind && HasFaultPoint({.kind = FaultKind::kHostErrno, .call = row.call}))
          made.push_back(row.call);
      }
    }
    return made;
  }

  void Add(Fault fault) {
    const auto [before, count] = points_.RangeOf(fault);
    if (count <= 0) return;
    // The last occurrence is preferred, because the step waits there, or has just waited.
    const int64_t any = s_.OneIn(4) ? count - 1 : s_.Below(static_cast<size_t>(count));
    fault.nth = before + 1 + (aim_.at_first ? 0 : any);
    // If the plan already has this fault at that occurrence, move the new fault to the retry.
    const auto is_there = [&](const Fault& other) {
      return other.kind == fault.kind && other.call == fault.call && other.nth == fault.nth;
    };
    while (std::ranges::any_of(plan_.faults, is_there)) ++fault.nth;
    chosen_.faults.push_back(fault);
  }

  void PlaceGivenFault(Fault fault) {
    if (fault.kind == FaultKind::kHostErrno && fault.number == 0) {
      if (const auto any = AnyErrno()) Add(*any);
      return;
    }
    if (fault.kind == FaultKind::kHostErrno && fault.call == C::kCount) {
      // For EINTR, prefer a receive, because libraries repeat an interrupted wait, and so only a
      // receive passes that errno on to the caller.
      std::vector<C> calls = fault.number == EINTR ? CallsMadeAmong({kReceives, kWaits})
                                                   : CallsMadeAmong({kWaits, kReceives});
      if (calls.empty()) return;
      fault.call = aim_.at_first ? calls.front() : s_.Pick(calls);
    } else if (Allocates(fault.call)) {
      const std::vector<C> calls = CallsMadeAmong({kAllocates});
      if (calls.empty()) return;
      fault.call = s_.Pick(calls);
    }
    Add(fault);
  }

  void ChooseSignal() {
    const Nanos waited_ns = points_.after.end_ns - points_.before.end_ns;
    const bool is_endless = !points_.after.finished;
    if ((waited_ns > 1 || is_endless) && !s_.OneIn(4)) {
      const Nanos part_ns = waited_ns > 1 ? waited_ns : s_.AnyDelay(kHour);
      chosen_.signal_after_ns = std::max<Nanos>(part_ns / 16 * s_.Between(1, 15), 1);
      return;
    }
    // Delay the reply, so that the request is still waiting when the signal comes.
    if (SendsRequest(step_.op) && MayAdd(FaultKind::kServiceReplyDelay) && s_.OneIn(2)) {
      Add({.kind = FaultKind::kServiceReplyDelay, .delay_ns = 10 * kMillisecond});
      chosen_.signal_after_ns = 5 * kMillisecond;
      return;
    }
    std::vector<C> calls =
        CallsMadeAmong({kWaits, kWaitsForSemaphore, kReceives, kSends, kSleeps, kOpens});
    if (calls.empty()) return;
    const C call = s_.OneIn(2) ? s_.Pick(calls) : calls.front();
    Add({.kind = FaultKind::kHostSignal, .call = call, .number = kEmptySignal});
  }

  // Tells whether the plan already kills, stops or pauses the service. It may then get no second
  // outage, because the judge follows only one at a time.
  [[nodiscard]] bool HasOutage() const {
    const auto is_outage = [](const Fault& fault) {
      const FaultMeaning meaning = MeaningOf(fault.kind);
      return meaning >= FaultMeaning::kKills && meaning <= FaultMeaning::kPauses;
    };
    return std::ranges::any_of(plan_.faults, is_outage) ||
           std::ranges::any_of(StepsById(plan_),
                               [](const Step* one) { return one->op == Op::kService; });
  }

  void ChooseDelay() {
    std::vector<Fault> faults;
    for (const FaultKind kind : ServiceFaults({M::kDelays, M::kDelaysEvents, M::kPauses})) {
      if (MayAdd(kind) && (MeaningOf(kind) != M::kPauses || !HasOutage()))
        faults.push_back({.kind = kind});
    }
    if (const std::vector<C> calls = CallsMadeAmong({kWaits, kReceives, kSends}); !calls.empty()) {
      faults.push_back({.kind = FaultKind::kHostDelay, .call = s_.Pick(calls)});
    }
    if (faults.empty()) return;
    Fault fault = s_.Pick(faults);
    const bool of_host = fault.kind == FaultKind::kHostDelay;
    // Two delays are kept short in live runs: a late accept, during which a real daemon does
    // nothing else, and a delay of the client's own call, which looks like an endless wait.
    const bool is_short =
        s_.live() && (of_host || RowOf(fault.kind).Delays(FaultCounts::kConnections));
    const bool is_long = !is_short && !of_host && s_.OneIn(16);
    fault.delay_ns = s_.AnyDelay(is_short ? 10 * kMillisecond : is_long ? kHour : 90 * kSecond);
    Add(fault);
  }

  // Corosync's library writes requests into the ring of a lost connection until that is full, and
  // then returns CS_ERR_TRY_AGAIN (docs/corosync/findings-libqb.md).
  [[nodiscard]] bool MayFillRing() const {
    constexpr size_t kRequestBytes = 512;
    size_t bytes = 0;
    for (const Step* one : StepsById(plan_))
      bytes += kRequestBytes + (one->value ? one->value->bytes.size() : 0);
    return bytes > size_t{1} << 19;
  }

  // Adds a fault that closes the connection, or kills or restarts the service. Returns false if the
  // step makes no request, or if the plan's requests may fill the ring.
  bool ChooseConnectionLoss() {
    std::vector<FaultKind> ways = ServiceFaults({M::kCuts});
    std::erase_if(ways, [this](FaultKind kind) { return !MayAdd(kind); });
    if (ways.empty() || MayFillRing()) return false;
    // Kill a real daemon only seldom, because it starts slowly. Never kill it if the plan has
    // initial keys, because it would restart without them.
    const bool may_die = !HasOutage() && (!s_.live() || (!plan_.keys && s_.OneIn(4)));
    if (may_die)
      std::ranges::copy(ServiceFaults({M::kKills, M::kRestarts}), std::back_inserter(ways));
    Fault fault = {.kind = ways.size() > 1 ? s_.Pick(ways) : ways.front()};
    if (RowOf(fault.kind).Takes(FaultField::kDelay)) fault.delay_ns = s_.AnyDelay(90 * kSecond);
    Add(fault);
    return true;
  }

  void ChooseError() {
    std::vector<Fault> faults;
    for (const FaultKind kind : ServiceFaults({M::kAnswers})) {
      if (!MayAdd(kind)) continue;
      const FaultRow& row = RowOf(kind);
      if (row.Takes(FaultField::kError)) {
        const int32_t code =
            AllAnswers()[s_.Below(s_.OneIn(2) ? AllAnswers().size() : kDispatchErrorCodes.size())];
        faults.insert(faults.end(), 3, {.kind = kind, .number = code});
      } else {
        faults.push_back(
            {.kind = kind, .number = row.Takes(FaultField::kErrno) ? s_.Pick(row.checked) : 0});
      }
    }
    if (const std::vector<C> calls = CallsMadeAmong({kAllocates}); !calls.empty()) {
      faults.push_back({.kind = FaultKind::kHostErrno, .call = s_.Pick(calls), .number = ENOMEM});
    }
    if (const auto any = AnyErrno()) faults.push_back(*any);
    if (!faults.empty()) Add(s_.Pick(faults));
  }

  std::optional<Fault> AnyErrno() {
    std::vector<InjectedCall> rows;
    std::ranges::copy_if(
        InjectedCalls(), std::back_inserter(rows), [this](const InjectedCall& row) {
          return row.kind != kAllocates &&
                 HasFaultPoint({.kind = FaultKind::kHostErrno, .call = row.call}) &&
                 !UsualErrnosOf(row, s_.options()).empty();
        });
    if (rows.empty() || step_.op == Op::kFinalize) return std::nullopt;
    const InjectedCall row = s_.Pick(rows);
    const std::vector<int> errnos = UsualErrnosOf(row, s_.options());
    return Fault{.kind = FaultKind::kHostErrno, .call = row.call, .number = s_.Pick(errnos)};
  }

  Script& s_;
  const Plan& plan_;
  const AimedFault& aim_;
  const Step& step_;
  const StepPoints& points_;
  ChosenFaults chosen_;
};

}  // namespace

std::pair<int64_t, int64_t> StepPoints::RangeOf(const Fault& fault) const {
  const auto of = [&](const Rehearsal& ran) {
    return RowOf(fault.kind).OfHost() ? ran.counts.calls[static_cast<size_t>(fault.call)]
                                      : ran.counts.kinds[static_cast<size_t>(fault.kind)];
  };
  return {of(before), of(after) - of(before)};
}

std::optional<Rehearsal> RehearseSteps(const Plan& plan, size_t steps,
                                       const GenerateOptions& options) {
  Plan part = plan;
  part.steps.resize(steps);
  part.faults.push_back(NoFault());
  options.waits.Shorten(part);
  NumberSteps(part);
  return options.rehearse(part);
}

ChosenFaults ChooseFault(Script& script, const Plan& plan, const AimedFault& aim,
                         const StepPoints& points) {
  return Chooser(script, plan, aim, points).Choose();
}

std::vector<FaultKind> ServiceFaults(std::initializer_list<FaultMeaning> meanings) {
  std::vector<FaultKind> kinds;
  for (const FaultRow& row : FaultTable()) {
    if (!row.OfHost() && std::ranges::count(meanings, row.meaning) > 0) kinds.push_back(row.kind);
  }
  return kinds;
}

const std::vector<int32_t>& AllAnswers() {
  static const std::vector<int32_t> answers = [] {
    constexpr int32_t kGreatest = 100;
    std::vector<int32_t> all;
    all.reserve(kGreatest);
    for (const std::string_view code : kDispatchErrorCodes) all.push_back(*ParseCsError(code));
    for (int32_t code = 2; code <= kGreatest; ++code) {
      if (CsErrorName(code).starts_with("CS_") && std::ranges::count(all, code) == 0)
        all.push_back(code);
    }
    return all;
  }();
  return answers;
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
