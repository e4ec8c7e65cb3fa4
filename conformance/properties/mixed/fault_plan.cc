#include "conformance/properties/mixed/fault_plan.h"

#include <poll.h>

#include <cerrno>
#include <csignal>
#include <map>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/generate/script.h"
#include "conformance/properties/properties.h"
#include "sim/core/value.h"
#include "sim/plan/fault.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace generate {
namespace {

using Topic = std::vector<const Property*>;

// Groups properties by the first word of their names. So topics with few properties are generated
// as often as others.
const std::vector<Topic>& PropertiesByTopic() {
  static const std::vector<Topic> topics = [] {
    std::map<std::string_view, Topic> by_word;
    for (const Property& property : AllProperties()) {
      // Skip properties with a fixed table, because their plans are long and seldom finish.
      if (property.table > 0) continue;
      by_word[std::string_view(property.name).substr(0, property.name.find('/'))].push_back(
          &property);
    }
    std::vector<Topic> all;
    all.reserve(by_word.size());
    for (auto& [word, topic] : by_word) all.push_back(std::move(topic));
    return all;
  }();
  return topics;
}

class Generator : private Choices {
 public:
  explicit Generator(uint64_t seed) : Choices(rc::Random(seed), 0) {}

  Plan Generate(uint64_t seed) {
    const Property& property = *Pick(Pick(PropertiesByTopic()));
    // Generate short lists, because later steps do nothing if a plan ends early.
    const int size = Between(0, 24);
    suite::Script script({.transport = Pick({Transport::kShm, Transport::kSocket})}, property.mode,
                         {rc::Random(~seed), size});
    property.write(script);
    Plan plan = script.End();
    plan.seed = seed;
    plan.horizon_ns = 60 * kSecond;
    if (plan.tasks.empty() && OneIn(8)) AddTask(plan);
    if (OneIn(3)) Insert(plan, 0, GenerateHandlerStep(plan));
    for (uint64_t steps = Below(3); steps > 0; --steps) {
      const size_t at = Below(plan.steps.size() + 1);
      Insert(plan, at, GenerateExternalStep());
    }
    for (uint64_t faults = Below(5); faults > 0; --faults) plan.faults.push_back(GenerateFault());
    NumberSteps(plan);
    return plan;
  }

 private:
  static constexpr int32_t kSignals[] = {SIGUSR1, SIGALRM};

  Nanos PickDuration() {
    return Pick<Nanos>({0, kMillisecond, 50 * kMillisecond, kSecond, 3 * kSecond, 20 * kSecond,
                        5 * (60 * kSecond), kHour});
  }

  static void Insert(Plan& plan, uint64_t at, Step step) {
    plan.steps.insert(plan.steps.begin() + static_cast<ptrdiff_t>(at), std::move(step));
  }

  // Adds a second task that makes the same steps at the same time, with the same connections.
  void AddTask(Plan& plan) {
    plan.tasks.push_back({.task = 1, .steps = plan.steps});
    plan.schedule.one_in = Below(20);
    Insert(plan, 0, suite::StartOrJoin(Op::kStart));
    plan.steps.push_back(suite::StartOrJoin(Op::kJoin));
  }

  // Returns a step that sets a signal's handler. The handler may repeat one of the plan's calls.
  Step GenerateHandlerStep(const Plan& plan) {
    Step step = suite::On(Op::kSigaction, 0);
    step.signal = Pick(kSignals);
    step.restart = OneIn(2);
    const Step& other = Pick(plan.steps);
    if (IsLibraryCall(other.op)) {
      step.on_callback.push_back({.nth = Below(3), .steps = {other}});
    }
    return step;
  }

  // Returns a signal, some input, or a change of the service.
  Step GenerateExternalStep() {
    static constexpr ServiceAction kActions[] = {ServiceAction::kKill, ServiceAction::kStop,
                                                 ServiceAction::kContinue, ServiceAction::kStart};
    static constexpr Op kOps[] = {Op::kSignal, Op::kSignal, Op::kInput, Op::kService};
    Step step = suite::On(Pick(kOps), 0);
    if (step.op == Op::kSignal) step.signal = Pick(kSignals);
    if (step.op == Op::kInput) step.value = Value::String("input");
    if (step.op == Op::kService) step.action = Pick(kActions);
    if (!OneIn(3)) step.after_ns = PickDuration();
    return step;
  }

  Fault GenerateFault() {
    // The faults of libcmap come last in both lists, and are not generated.
    constexpr auto kGeneratedKinds = static_cast<size_t>(FaultKind::kLibcmapError);
    const auto names =
        FaultNames().first(FaultNames().size() - (kFaultKindCount - kGeneratedKinds));
    // Choose the row of the table first. Otherwise few faults would be the service's, because the
    // many faults of calls share few rows.
    const FaultRow& row = Pick(FaultTable().first(kGeneratedKinds));
    Fault fault;
    fault.kind = row.kind;
    while (row.OfCall()) {
      Fault named;
      if (ParseFaultName(Pick(names), named) && named.kind == row.kind) {
        fault.call = named.call;
        break;
      }
    }
    const uint64_t when = Below(10);
    fault.nth = Between(1, OneIn(3) ? 60 : 8);
    if (when == 7) std::swap(fault.from, fault.nth);
    if (when == 8) fault.one_in = Between(2, 21);
    if (when == 9 || when == 7) fault.nth = fault.from > 0 ? 1 : 0;
    if (fault.one_in > 0) fault.nth = 1;
    for (size_t i = 0; i < FaultFieldNames().size(); ++i) {
      if (row.Takes(static_cast<FaultField>(i))) GenerateField(static_cast<FaultField>(i), fault);
    }
    return fault;
  }

  void GenerateField(FaultField field, Fault& fault) {
    static constexpr int64_t kSizes[] = {0, 1, 8, 20, 24, 100, 400, 5000, 1 << 20, 3 << 20};
    static constexpr int kErrnos[] = {EINTR, EAGAIN, ENOMEM, EPIPE, ECONNRESET, EACCES, EBADF};
    switch (field) {
      case FaultField::kErrno: {
        const auto documented =
            fault.call != LibcCall::kCount ? DocumentedErrnos(fault.call) : std::span<const int>();
        fault.number = documented.empty() || OneIn(4) ? Pick(kErrnos) : Pick(documented);
        return;
      }
      case FaultField::kError:
        fault.number = Between(1, 31);
        return;
      case FaultField::kRevents:
        fault.number = Pick({POLLIN, POLLHUP, POLLERR, POLLNVAL, POLLIN | POLLHUP});
        return;
      case FaultField::kSize:
        fault.size = Pick(kSizes);
        return;
      case FaultField::kNumber:
        fault.size = Between(-5, 94);
        return;
      case FaultField::kSignal:
        fault.number = Pick(kSignals);
        return;
      case FaultField::kJump:
        fault.delay_ns = OneIn(2) ? kHour : -kHour;
        return;
      case FaultField::kDelay:
        fault.delay_ns = PickDuration();
        return;
      case FaultField::kCall:
        if (OneIn(2)) fault.call = LibcCall::poll;
        return;
      case FaultField::kFor:
      case FaultField::kFunction:
      case FaultField::kKey:
        return;
    }
  }
};

}  // namespace

Plan GenerateFaultPlan(uint64_t seed) { return Generator(seed).Generate(seed); }

}  // namespace generate
}  // namespace cmapsim
