// Enumerates two connections that increment or decrement one key at the same time, for each integer
// type. Neither change may be lost.
#include "conformance/generate/faults/enumeration.h"
#include "conformance/generate/faults/fault_points.h"
#include "conformance/properties/registry.h"

namespace cmapsim {
inline namespace generate {
namespace suite {
namespace lost_updates {
namespace {

using Steps = std::vector<Step>;
using Plans = std::vector<SmallPlan>;

constexpr char kKey[] = "test.n";
constexpr Nanos kReplyDelay = 10 * kMillisecond;
// A library that reads and then writes the key may need several requests for one call.
constexpr int64_t kMostRequests = 4;

// Each reply to the call is delayed, and the peer changes the key during the delay of one of them.
void AddChangesDuringCall(const Steps& first, Op op, const GenerateOptions& options, Plans& plans) {
  const SmallPlan begun = AsWritten(options, first);
  const auto before = RehearseSteps(begun.plan, first.size(), options);
  if (!before || !options.service_faults) return;
  Fault delay = {.kind = FaultKind::kServiceReplyDelay, .delay_ns = kReplyDelay};
  delay.from = StepPoints{*before, *before}.RangeOf(delay).first + 1;
  for (int64_t reply = 0; reply < kMostRequests; ++reply) {
    Plan& plan = plans.emplace_back(begun).plan;
    plan.faults = {delay};
    Append(plan.steps, {ByPeer(OnKey(op, kKey), reply * kReplyDelay + kReplyDelay / 2),
                        OnKey(op, kKey), Sleep(kMostRequests * kReplyDelay), Get(kKey, 8)});
    Append(plan.steps, {OnKey(op, kKey), Get(kKey, 8), Finalize()});
  }
}

// The service finds the requests of both connections at once when it continues.
SmallPlan SimultaneousRequests(Steps steps, Op op, const GenerateOptions& options) {
  Append(steps, {Initialize(1), OfService(ServiceAction::kStop),
                 OfService(ServiceAction::kContinue, kReplyDelay), StartOrJoin(Op::kStart),
                 OnKey(op, kKey), StartOrJoin(Op::kJoin), Get(kKey, 8), Finalize(1), Finalize()});
  SmallPlan small = AsWritten(options, std::move(steps));
  small.plan.tasks = {{1, {OnKey(op, kKey, 1)}}};
  return small;
}

Plans ConcurrentChanges(const GenerateOptions& options) {
  Plans plans;
  for (uint32_t i = 0; i < kTypeCount; ++i) {
    if (!IsIntegerType(TypeOf(i))) continue;
    const Steps first = {Initialize(), Set(kKey, Value::Integer(TypeOf(i), 50))};
    for (const Op op : {Op::kInc, Op::kDec}) {
      AddChangesDuringCall(first, op, options, plans);
      if (options.tasks) plans.push_back(SimultaneousRequests(first, op, options));
    }
  }
  return plans;
}

}  // namespace
}  // namespace lost_updates

void AddLostUpdates(std::vector<Property>& out) {
  PropertyAdder(out, "enumerated")(
      "lost-updates", "no change is lost if two connections increment or decrement one key at once",
      {id::cmap_inc_increases, id::cmap_dec_decreases}, nullptr)
      .small_plans = &lost_updates::ConcurrentChanges;
}

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
