#include "sim/init/program/service_plan.h"

#include <signal.h>
#include <unistd.h>

#include <cstdio>
#include <utility>

#include "sim/kernel/shared/memory.h"
#include "sim/plan/plan_codec.h"

namespace cmapsim {
inline namespace init {

Plan AwaitPlan(int ready) {
  if (write(ready, &kServiceReady, 1) != 1) _exit(1);
  close(ready);
  CallKernel(kAwaitGate);
  if (TheScenario().plans == 0) return {};
  auto plan =
      DecodePlan({reinterpret_cast<char*>(kWorldAddress) + kPlanAt, TheScenario().plan_size});
  if (!plan) GiveUp("the plan cannot be decoded: the parts of cmapsim are of different builds");
  return std::move(*plan);
}

void GiveUp(const std::string& why) {
  std::fprintf(stderr, "cmapsim: %s\n", why.c_str());
  TheInit().no_service = true;
  if (TheInit().program != 0) kill(TheInit().program, SIGKILL);
  CallKernel(kPassGate);
  _exit(1);
}

}  // namespace init
}  // namespace cmapsim
