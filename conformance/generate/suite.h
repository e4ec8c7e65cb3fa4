// Defines what a property is: a generator of plans for one situation in which a clause must be
// kept. The properties themselves are in conformance/properties.
//
// A property writes whole plans (script.h): operations, keys, values, delays, faults and reactions
// of callbacks. The judge judges their traces. A property lists the clauses that it must exercise;
// a clause that no case exercised is `not reached`.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/generate/rehearsal.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace generate {

namespace suite {
class Script;
}  // namespace suite
struct SmallPlan;

// What the target of the generated plans can do, and so what these plans may contain.
struct GenerateOptions {
  Transport transport = Transport::kShm;
  bool live = false;      // beside a real daemon: few kills, small backlogs, most delays short
  bool in_world = false;  // and on a virtual clock: also delays of days, tasks and faults
  // Without it, cases get only the faults that their property writes out (added_faults.h).
  RehearseFn rehearse = {};
  bool service_faults = true;  // false: the service takes none, so none are added to other cases
  bool tasks = true;           // false: the client has one thread
  bool is_corosync = false;    // the service is a build of corosync, which can do without knet
  WaitLimits waits = {};
};

// Which services can run the cases of a property.
enum class Services : uint8_t {
  kAll,
  kWithOwnKeys,  // corosync's daemon, and the simulated one
  kCorosync,     // only its daemon, with a client that can become another user
};

// A named generator of plans, with the clauses that they must exercise.
struct Property {
  std::string name;                  // "dispatch/one/nothing-pending"
  std::vector<std::string> clauses;  // ids it must exercise
  std::string sentence;              // what it states
  bool live = true;                  // can be run beside a real daemon
  void (*write)(suite::Script& script) = nullptr;
  int32_t mode = 0;  // of the dispatches that it tests, if it tests one
  // The number of cases, if they are a fixed table: more would show nothing new. 0: any number.
  // The first case of each property is as it was written, and the others of a table get faults.
  int64_t table = 0;
  bool in_world = false;  // not `live`, but it can be run beside a daemon in a world
  // In place of `write`, if the cases are enumerated (enumeration.h).
  std::function<std::vector<SmallPlan>(const GenerateOptions&)> small_plans = {};
  // False: no case gets faults that it does not ask for. They could end a long case early.
  bool gets_faults = true;
  bool has_tasks = false;    // its cases need several threads in the client
  bool is_optional = false;  // a right service may be unable to start for its cases
  Services services = Services::kAll;

  [[nodiscard]] bool HasService(const GenerateOptions& options) const {
    if (services == Services::kCorosync) return options.is_corosync && options.tasks;
    return services == Services::kAll || !options.live || options.is_corosync;
  }
  [[nodiscard]] bool RunsWith(const GenerateOptions& options) const {
    if (has_tasks && !options.tasks) return false;
    if (!HasService(options)) return false;
    return !options.live || live || (in_world && options.in_world);
  }
};

}  // namespace generate
}  // namespace cmapsim
