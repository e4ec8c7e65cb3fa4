// Makes the scenarios of a sweep: every mode of cmap_dispatch in every situation.
//
//   for (const Scenario& scenario : SweepScenarios()) ...   // "ONE/one-pending", ...
//
// Each plan ends with the same steps, which show the effects of a fault. The client dispatches
// until nothing is left, reads the keys, finalizes the connection and uses its handle once more.
// Then it opens and closes another connection. Each change has its own value, which identifies its
// event.
#pragma once

#include <string>
#include <vector>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace generate {

// A named plan into which a sweep injects faults.
struct Scenario {
  std::string name;
  Plan plan;
};

[[nodiscard]] std::vector<Scenario> SweepScenarios();

}  // namespace generate
}  // namespace cmapsim
