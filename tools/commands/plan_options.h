// The options of commands that run one plan on one target, replay and shrink: the plan, the target,
// and the service.
//
//   PlanOptions options;
//   AddPlanOptions(*subcommand, options);
//   ...
//   const auto plan = ReadPlan(options.plan);
//   const auto setup = PrepareTestSetup(options);
//   const auto target = OpenTargetOf(*setup, options, *plan);
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/plan/plan.h"
#include "sim/world/world_spec.h"
#include "tools/commands/core/target/target_options.h"
#include "tools/commands/program/plan_notes.h"

namespace cmapsim {
inline namespace tools {

struct PlanOptions {
  TargetOptions target;
  std::string plan;
  std::string service;  // empty: corosync if --corosync is given, else sim

  [[nodiscard]] bool is_simulated() const {
    return target.service_command.empty() &&
           (service.empty() ? target.corosync.empty() : service == "sim");
  }
};

void AddPlanOptions(CommandLine& command, PlanOptions& options);

// Reads a plan file; "-" is standard input. The error names the file and the place in it. Notes on
// the file are printed, unless `notes` takes them.
[[nodiscard]] ErrorOr<Plan> ReadPlan(const std::string& path,
                                     std::vector<std::string>* notes = nullptr);
// The same for the text of a file that has been read.
[[nodiscard]] ErrorOr<Plan> PlanOfText(const std::string& text, const std::string& path,
                                       std::vector<std::string>* notes = nullptr);

// Like ReadPlan, but the plan may also have a `cluster` and the steps that need one.
[[nodiscard]] ErrorOr<Plan> ReadPlanWithCluster(const std::string& path,
                                                std::vector<std::string>* notes = nullptr);

// Reads a plan for a program. It may only have steps of others, because the program is the client.
[[nodiscard]] ErrorOr<Plan> ReadProgramPlan(const std::string& path,
                                            std::vector<std::string>* notes = nullptr);

// If a search has made the plan, gives its program the overlay that the search had, and says so.
void UseOverlayIfGenerated(const Plan& plan, WorldSpec& spec);

// Finds and checks the library, and the service that --service names.
[[nodiscard]] ErrorOr<TestSetup> PrepareTestSetup(const PlanOptions& options);

// Opens a simulated or live target, as --service says.
[[nodiscard]] OpenedTarget OpenTargetOf(const TestSetup& setup, const PlanOptions& options,
                                        const Plan& plan);

// Says which parts of the plan in `file` had no effect in the run with this trace.
void PrintPlanNotes(const std::string& file, const Plan& plan, std::string_view trace,
                    const PlanUse& use);
// Describes how this target has run a plan, for PrintPlanNotes.
[[nodiscard]] PlanUse PlanUseForLibrary(const TestSetup& setup, const Target& target,
                                        TraceLevel level);

}  // namespace tools
}  // namespace cmapsim
