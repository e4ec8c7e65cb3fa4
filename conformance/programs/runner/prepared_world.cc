#include "conformance/programs/runner/prepared_world.h"

#include "conformance/programs/runner/executable.h"
#include "conformance/programs/runner/program_file.h"
#include "conformance/programs/runner/program_kind.h"
#include "sim/world/environment.h"

namespace cmapsim {
inline namespace programs {

ErrorOr<PreparedWorld> PrepareWorld(const WorldOptions& options, const Plan& plan) {
  PreparedWorld prepared;
  WorldSpec& spec = prepared.spec;
  spec.corosync = options.corosync;
  if (spec.corosync) {
    if (auto fits = CheckPlanFor(*spec.corosync, plan, options.plan_file); !fits)
      return Error(fits.error());
    spec.corosync->AdmitCaller();
    spec.corosync->UseTransport(plan.transport);
  }
  const auto program = FindExecutable(options.program.front());
  if (!program) return Error(program.error());
  const auto takes = TakesPreload(*program);
  if (!takes) return Error(*program + " " + takes.error());
  const ProgramKind kind = KindOf(*program);
  if (kind.is_uncounted || !*takes) {
    prepared.told.push_back(
        *program +
        " is static, in Go, or has the thread or memory sanitizer: host.* faults "
        "are not injected into its calls, and traces do not show them");
  }
  prepared.has_sanitizer = kind.seeks_leaks || kind.is_uncounted;
  spec.entry = ExecEntry{*program, options.program, /*own_input=*/!options.plan_file.empty()};
  spec.variables = ProgramEnvironment(options.variables);
  return prepared;
}

}  // namespace programs
}  // namespace cmapsim
