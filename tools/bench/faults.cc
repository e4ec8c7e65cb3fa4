// Compares runs with one fault, and long waits, with the tools that one would use instead of the
// virtual host.
#include <cerrno>
#include <cstdlib>
#include <memory>
#include <string>
#include <utility>

#include "conformance/generate/steps.h"
#include "sim/plan/trace/ending.h"
#include "tools/bench/figures.h"
#include "tools/bench/sides.h"

namespace cmapsim {
inline namespace tools {
namespace {

// The calls that kGet makes, with this fault at the first call that it can hit.
Plan GetOneKey(const char* fault_name, int error_number) {
  Plan plan;
  Fault fault;
  if (!ParseFaultName(fault_name, fault)) std::abort();
  fault.number = error_number;
  plan.faults = {fault};
  plan.steps = {suite::Initialize(), suite::Get("totem.version", 8)};
  return Finalized(std::move(plan));
}

// Measures how often per second a worker runs the plan. Every ending counts.
ErrorOr<ComparedRates> CompareWithPlan(const Plan& plan, std::function<Rate()> instead) {
  constexpr uint32_t kRepeat = 20'000;
  auto opened = OpenSimulated(Transport::kShm);
  if (!opened) return Error(opened.error());
  const auto ours = [target = std::shared_ptr<SimulatedTarget>(std::move(*opened)),
                     plan]() -> Rate {
    bool ended = false;
    const double seconds = SecondsOf([&] {
      const auto trace = target->RunRepeated(plan, TraceLevel::kHost, kRepeat);
      ended = trace && EndingOf(*trace).has_value();
    });
    if (!ended) return Error("a run has no ending");
    return PerSecond(kRepeat, seconds);
  };
  return ComparedRates{.ours = ours, .instead = std::move(instead)};
}

ErrorOr<ComparedRates> OpenErrnoComparison() {
  if (auto there = RequireProgram("strace", "strace"); !there) return Error(there.error());
  return CompareWithPlan(GetOneKey("host.send.errno", EPIPE), [] {
    return RateOfCommandBesideCorosync(std::string("strace -qq --seccomp-bpf -f -e trace=sendto "
                                                   "-e inject=sendto:error=EPIPE:when=1 ") +
                                           kGet,
                                       20, true);
  });
}

ErrorOr<ComparedRates> OpenAllocationComparison() {
  if (auto there = RequireProgram("fiu-run", "fiu-utils"); !there) return Error(there.error());
  return CompareWithPlan(GetOneKey("host.malloc.errno", ENOMEM), [] {
    return RateOfCommandBesideCorosync(
        std::string("fiu-run -x -c 'enable name=libc/mm/malloc,onetime' ") + kGet, 20, true);
  });
}

ErrorOr<ComparedRates> OpenHourComparison() {
  if (auto there = RequireProgram("faketime", "faketime"); !there) return Error(there.error());
  Plan plan = ReadPlan("event-after-a-day.yaml");
  for (Step& step : plan.steps) {
    if (step.after_ns > 0) step.after_ns = 3600 * kSecond;
  }
  // Speed time up only 3600 times, or the program's own start-up would take minutes of fake time.
  return CompareWithPlan(plan,
                         [] { return RateOfCommand("faketime -f '+0 x3600' sleep 3600", 1); });
}

}  // namespace

void CompareFaults() {
  Compare({.figure = "cases with an errno at the nth call",
           .instead = "with strace -e inject",
           .open = OpenErrnoComparison});
  Compare({.figure = "cases with a failing allocation",
           .instead = "with libfiu",
           .open = OpenAllocationComparison});
  Compare({.figure = "waits of an hour", .instead = "with faketime", .open = OpenHourComparison});
}

}  // namespace tools
}  // namespace cmapsim
