#include "tools/commands/world/run_world.h"

#include <utility>

#include "tools/commands/program/environment.h"
#include "tools/commands/program/program_file.h"
#include "tools/commands/program/program_kind.h"
#include "tools/commands/program/program_run.h"

namespace cmapsim {
inline namespace tools {

void AddCorosyncOptions(CommandLine& line, RealCorosyncOptions& options) {
  line.AddFlag("--corosync", options.build, kMachinesCorosync,
               "The real corosync serves the program: the machine's, or --corosync=BUILD");
  line.AddOption("--config", options.configuration,
                 "The configuration of that corosync; each of its nodes is in the world")
      .TypeName("FILE");
}

ErrorOr<PreparedWorld> PrepareWorld(const WorldOptions& options, const Plan& plan) {
  PreparedWorld prepared;
  if (!options.corosync.build.empty()) {
    auto found = FindRealCorosync(options.corosync);
    if (!found) return Error(found.error());
    if (auto fits = found->TakePlan(plan, options.plan_file); !fits) return Error(fits.error());
    prepared.corosync = std::make_shared<RealCorosync>(std::move(*found));
  } else if (!options.corosync.configuration.empty()) {
    return Error("--config: is for the real corosync; expected --corosync as well");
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
        "do not strike its calls, and traces do not show them");
  }
  prepared.has_sanitizer = kind.seeks_leaks || kind.is_uncounted;
  prepared.start = {.plan = plan,
                    .program = *program,
                    .arguments = options.program,
                    .variables = ProgramEnvironment(options.variables),
                    .bounds = {},
                    .corosync = prepared.corosync.get(),
                    .own_input = !options.plan_file.empty()};
  return prepared;
}

}  // namespace tools
}  // namespace cmapsim
