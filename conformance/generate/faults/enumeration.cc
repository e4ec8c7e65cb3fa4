#include "conformance/generate/faults/enumeration.h"

#include <algorithm>
#include <bit>
#include <cerrno>
#include <utility>

#include "conformance/generate/faults/fault_points.h"
#include "conformance/generate/faults/injected_calls.h"
#include "conformance/generate/steps.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace {

using Injection = Enumeration::Injection;

// Longer than the timeouts that libraries usually have.
constexpr Nanos kLongDelay = 90 * kSecond;
// The number of calls of one kind in a step that all get faults. GetsFaults selects among later
// ones.
constexpr int64_t kEarlyCalls = 20;
constexpr int32_t kNewConnection = 9;

// Lists the injections for the step of one plan.
class Injections {
 public:
  Injections(const SmallPlan& small, const StepPoints& points, const GenerateOptions& options)
      : step_(small.plan.steps[small.step]),
        coverage_(small.coverage),
        error_(small.error),
        points_(points),
        options_(options) {}

  std::vector<Injection> List() {
    for (const InjectedCall& row : InjectedCalls()) AddHostFaults(row);
    if (coverage_ <= Coverage::kSilences) return std::move(all_);
    AddServiceFaults();
    if (step_.op == Op::kDispatch) AddEventDelays();
    AddDisturbancesOfWait();
    return std::move(all_);
  }

 private:
  [[nodiscard]] bool all() const { return coverage_ == Coverage::kAll; }

  void Add(Fault fault, int64_t nth, std::vector<Step> before = {}) {
    fault.nth = nth;
    all_.push_back({fault, std::move(before)});
  }

  // Tells whether call `number` of the step's `count` calls of this kind gets faults. Allocations
  // just after a power of two do, because a queue that doubles grows there. Each earlier growth
  // adds an allocation, and so moves that place by one.
  [[nodiscard]] bool GetsFaults(const InjectedCall& row, int64_t number, int64_t count) const {
    if (number == 1 || number == count) return true;
    if (options_.live) return false;
    const auto earlier = static_cast<uint64_t>(number - 1);
    const bool may_grow =
        row.kind == CallKind::kAllocates &&
        std::cmp_less_equal(earlier - std::bit_floor(earlier), std::bit_width(earlier));
    return may_grow || (coverage_ != Coverage::kLong && number <= kEarlyCalls);
  }

  void AddHostFaults(const InjectedCall& row) {
    const Fault failure = {.kind = FaultKind::kHostErrno, .call = row.call};
    const auto [before, count] = points_.RangeOf(failure);
    for (int64_t number = 1; number <= count; ++number) {
      if (!GetsFaults(row, number, count)) continue;
      const int64_t nth = before + number;
      if (coverage_ == Coverage::kOneErrno) {
        // Waits get no EINTR, because the dispatch may then report that nothing is pending, instead
        // of returning the code of that errno.
        const bool fits =
            row.kind == CallKind::kReceives || (row.kind == CallKind::kWaits && error_ != EINTR);
        if (fits) Add({.kind = FaultKind::kHostErrno, .call = row.call, .number = error_}, nth);
        continue;
      }
      if (coverage_ == Coverage::kSilences) {
        if (!row.MayWait()) continue;
        Add({.kind = FaultKind::kHostDelay, .call = row.call, .delay_ns = kLongDelay}, nth,
            {ByPeer(Set("test.meanwhile", Value::Integer(ValueType::kUInt8, 1)), kSecond)});
        continue;
      }
      if (row.MayWait() && (all() || coverage_ == Coverage::kDelays)) {
        const bool is_short = options_.live || coverage_ == Coverage::kDelays;
        Add({.kind = FaultKind::kHostDelay,
             .call = row.call,
             .delay_ns = is_short ? 2 * kMillisecond : kLongDelay},
            nth);
      }
      if (coverage_ == Coverage::kDelays) continue;
      for (const int number_of_errno : ErrnosOf(row)) {
        Add({.kind = FaultKind::kHostErrno, .call = row.call, .number = number_of_errno}, nth);
      }
      if (row.MayWait() || row.kind == CallKind::kOpens) {
        AddSignals([&](Step handler) {
          Add({.kind = FaultKind::kHostSignal, .call = row.call, .number = kEmptySignal}, nth,
              {std::move(handler)});
        });
      }
    }
  }

  // Returns the errnos to inject into the call. Below kAll, EINTR and one other errno are enough,
  // because libraries try again after EINTR, and give up after most other errnos.
  [[nodiscard]] std::vector<int> ErrnosOf(const InjectedCall& row) const {
    std::vector<int> errnos = EveryErrnoOf(row, options_);
    if (all() || errnos.size() <= 2) return errnos;
    const int other = std::ranges::count(errnos, ENOMEM) > 0 ? ENOMEM : errnos.back();
    std::erase_if(errnos, [other](int number) { return number != EINTR && number != other; });
    return errnos;
  }

  template <typename Adding>
  void AddSignals(const Adding& add) {
    add(EmptyHandler(/*restart=*/false));
    if (all() && !options_.live) add(EmptyHandler(/*restart=*/true));
  }

  // Adds the fault at each of the step's requests or connections.
  void AddAtEachOccurrence(const Fault& fault, const std::vector<Step>& steps = {}) {
    const auto [before, count] = points_.RangeOf(fault);
    for (int64_t i = 1; options_.service_faults && i <= std::min(count, kEarlyCalls); ++i) {
      Add(fault, before + i, steps);
    }
  }

  // Returns the values of the fault's `error` or `errno` to inject.
  [[nodiscard]] std::vector<int32_t> AnswersOf(const FaultRow& row) const {
    if (row.Takes(FaultField::kErrno)) return row.checked;
    if (!row.Takes(FaultField::kError)) return {0};
    return all() ? AllAnswers() : std::vector{*ParseCsError("CS_ERR_TRY_AGAIN")};
  }

  void AddServiceFaults() {
    using enum FaultMeaning;
    for (const FaultKind kind : ServiceFaults({kAnswers})) {
      for (const int32_t number : AnswersOf(RowOf(kind)))
        AddAtEachOccurrence({.kind = kind, .number = number});
    }
    for (const FaultKind late : ServiceFaults({kDelays})) {
      AddAtEachOccurrence({.kind = late, .delay_ns = kLongDelay});
      // Combine the signal with a delay, because the step waits only if the service is slow.
      AddSignals([&](Step handler) {
        AddAtEachOccurrence({.kind = late, .delay_ns = 10 * kMillisecond},
                            {std::move(handler), EmptySignal(5 * kMillisecond)});
      });
    }
    const auto add = [this](FaultMeaning meaning, Nanos delay_ns) {
      for (const FaultKind kind : ServiceFaults({meaning}))
        AddAtEachOccurrence({.kind = kind, .delay_ns = delay_ns});
    };
    add(kCuts, 0);
    if (!all()) return;
    add(kPauses, kLongDelay);
    add(kKills, 0);
    add(kRestarts, kSecond);
  }

  // The first or the last of the dispatch's events comes late, whether it was sent before the call
  // or in it.
  void AddEventDelays() {
    const Fault late = {.kind = FaultKind::kServiceEventDelay, .delay_ns = 10 * kSecond};
    const auto [before, count] = points_.RangeOf(late);
    if (!options_.service_faults || before + count == 0) return;
    Add(late, 1);
    if (before + count > 1) Add(late, before + count);
  }

  void AddDisturbancesOfWait() {
    const Nanos waited_ns =
        points_.after.finished ? points_.after.end_ns - points_.before.end_ns : kSecond;
    if (waited_ns < kMillisecond) return;
    const Nanos in_wait_ns = std::min(waited_ns, kSecond) / 2;
    AddSignals([&](Step handler) {
      all_.push_back({.before = {std::move(handler), EmptySignal(in_wait_ns)}});
    });
    if (all() || !options_.live) {
      all_.push_back({.before = {OfService(ServiceAction::kKill, in_wait_ns)}});
    }
  }

  const Step& step_;
  const Coverage coverage_;
  const int error_;
  const StepPoints& points_;
  const GenerateOptions& options_;
  std::vector<Injection> all_;
};

std::vector<Injection> InjectionsOf(const SmallPlan& small, const GenerateOptions& options) {
  if (small.coverage == Coverage::kNone) return {};
  // If the rehearsal does not reach the step, the plan gets no faults. It still runs as it is
  // written, and that case shows what went wrong.
  const auto before = RehearseSteps(small.plan, small.step, options);
  if (!before || !before->finished) return {};
  // For delays, rehearse the whole plan: delays are also injected into other threads, whose calls
  // end only when the threads are joined.
  const size_t last =
      small.coverage == Coverage::kDelays ? small.plan.steps.size() : small.step + 1;
  const auto after = RehearseSteps(small.plan, last, options);
  if (!after) return {};
  return Injections(small, {*before, *after}, options).List();
}

}  // namespace
}  // namespace suite

SmallPlan AsWritten(const GenerateOptions& options, std::vector<Step> steps) {
  SmallPlan small = {.plan = {}, .coverage = Coverage::kNone};
  small.plan.transport = options.transport;
  small.plan.steps = std::move(steps);
  return small;
}

Enumeration::Enumeration(std::vector<SmallPlan> plans, const GenerateOptions& options)
    : plans_(std::move(plans)), waits_(options.waits), watches_process_(!options.live) {
  for (size_t i = 0; i < plans_.size(); ++i) {
    cases_.push_back({i, {}});
    for (Injection& injection : suite::InjectionsOf(plans_[i], options)) {
      cases_.push_back({i, std::move(injection)});
    }
  }
}

Plan Enumeration::CaseOf(int64_t index) const {
  const auto& [number, injection] = cases_[static_cast<size_t>(index)];
  Plan plan = plans_[number].plan;
  plan.seed = static_cast<uint64_t>(index);
  plan.watch_process = watches_process_;
  const auto step = static_cast<ptrdiff_t>(plans_[number].step);
  if (const std::optional<Fault>& fault = injection.fault) {
    plan.faults.push_back(*fault);
    const FaultMeaning meaning = MeaningOf(fault->kind);
    // The client sleeps until a pause or a restart of the service is over. It does not sleep after
    // a mere delay, because its next request is meant to meet the late reply.
    if (meaning != FaultMeaning::kDelays && fault->delay_ns > 0) {
      plan.steps.insert(plan.steps.begin() + step + 1, suite::Sleep(fault->delay_ns + 3 * kSecond));
    }
    if (meaning == FaultMeaning::kCuts || meaning == FaultMeaning::kRestarts) {
      constexpr int32_t kSlot = suite::kNewConnection;
      plan.steps.insert(plan.steps.end(), {suite::Initialize(kSlot), suite::Get("test.a", 8, kSlot),
                                           suite::Finalize(kSlot)});
    }
  }
  plan.steps.insert(plan.steps.begin() + step, injection.before.begin(), injection.before.end());
  waits_.Shorten(plan);
  NumberSteps(plan);
  return plan;
}

}  // namespace generate
}  // namespace cmapsim
