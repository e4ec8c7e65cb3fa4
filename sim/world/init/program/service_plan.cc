#include "sim/world/init/program/service_plan.h"

#include <signal.h>
#include <unistd.h>

#include <cstdio>
#include <utility>

#include "sim/plan/plan_codec.h"
#include "sim/world/kernel/shared/record.h"

namespace cmapsim {
inline namespace init {

Plan AwaitPlan(int ready) {
  if (write(ready, &kServiceReady, 1) != 1) _exit(1);
  close(ready);
  CallKernel(kAwaitGate);
  auto plan = DecodePlan(ScenarioOf(TheMemory()));
  if (!plan) GiveUp("cannot decode the plan: cmapsim's components are from different builds");
  return std::move(*plan);
}

void Say(const std::string& line) { std::fprintf(stderr, "cmapsim: %s\n", line.c_str()); }

void GiveUp(const std::string& why) {
  Say(why);
  TheInit().no_service = true;
  if (TheInit().program != 0) kill(TheInit().program, SIGKILL);
  CallKernel(kPassGate);
  _exit(1);
}

}  // namespace init
}  // namespace cmapsim
