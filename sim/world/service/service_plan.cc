#include "sim/world/service/service_plan.h"

#include <signal.h>
#include <unistd.h>

#include <cstdio>
#include <utility>

#include "sim/plan/plan_codec.h"
#include "sim/world/world.h"

namespace cmapsim {
inline namespace world {

Plan AwaitPlan(int ready) {
  if (write(ready, &kServiceReady, 1) != 1) _exit(1);
  close(ready);
  AskStarter(kAwaitGate);
  auto plan = DecodePlan({reinterpret_cast<char*>(kWorldAddress) + kPlanAt, TheWorld().plan_size});
  if (!plan) GiveUp("the plan cannot be decoded: the parts of cmapsim are of different builds");
  return std::move(*plan);
}

void GiveUp(const std::string& why) {
  std::fprintf(stderr, "cmapsim: %s\n", why.c_str());
  World& world = TheWorld();
  world.no_service = true;
  if (world.program != 0) kill(world.program, SIGKILL);
  AskStarter(kPassGate);
  _exit(1);
}

}  // namespace world
}  // namespace cmapsim
