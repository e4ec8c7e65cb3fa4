#include "tools/commands/plan_options.h"

#include "conformance/cluster/plan_text.h"
#include "conformance/fixed/read_file.h"
#include "sim/corosync/build.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr std::string_view kOnlySimulated =
    " has steps or initial keys that only the simulated service can carry out, such as `by: "
    "service`; expected --service=sim";

// The program is the client, so the plan may only have steps of others.
ErrorOr<void> CheckPlan(const Plan& plan, const std::string& file) {
  for (const Step& step : plan.steps) {
    if (IsOtherStep(step)) continue;
    return Error(file + ": step " + std::to_string(step.id) + " (" + std::string(OpName(step.op)) +
                 ") is a step of the client, but the client is the program; expected only steps of "
                 "others: `by: peer`, service, signal and input, with `after`");
  }
  if (!plan.tasks.empty()) {
    return Error(file +
                 ": tasks belong to the client, but the client is the program; remove `tasks`");
  }
  return {};
}

ErrorOr<std::string> VersionOfInstalled() {
  const auto daemon = FindCorosync();
  if (!daemon) return Error("no corosync is installed");
  return CorosyncVersion(*daemon);
}

}  // namespace

void AddPlanOptions(CommandLine& command, PlanOptions& options) {
  command.AddOption("plan", takes::kPlan, options.plan, "File of the plan; - reads standard input")
      .Required();
  AddTargetOptions(command, options.target);
  command.AllowAlone("--corosync", kMachinesCorosync);
  command.AddChoice("--service", {"sim", "corosync", "served"}, options.service,
                    "Service to run against (default: sim; with --corosync[=BUILD] corosync)");
}

ErrorOr<Plan> ReadPlan(const std::string& path) {
  const auto text = ReadFile(path);
  if (!text) return Error("plan " + path + ": " + text.error());
  auto plan = ParsePlan(*text, path, VersionOfInstalled);
  if (plan || !IsClusterPlan(*text)) return plan;
  return Error(path + ": is a cluster's plan; expected `cmapsim cluster`, or --cluster");
}

ErrorOr<Plan> ReadProgramPlan(const std::string& path) {
  auto plan = ReadPlan(path);
  if (!plan) return plan;
  if (auto fits = CheckPlan(*plan, path); !fits) return Error(fits.error());
  return plan;
}

ErrorOr<TestSetup> PrepareBench(const PlanOptions& options) {
  if (!options.service.empty() && options.service != "sim" &&
      !options.target.service_command.empty()) {
    return Error("--service-command=" + options.target.service_command +
                 ": is the service; expected no --service beside it");
  }
  TargetOptions target = options.target;
  if (target.corosync == kMachinesCorosync && target.service_command.empty())
    target.corosync.clear();
  target.served = options.service == "served";
  return PrepareBench(target);
}

bool IsLive(const TestSetup& bench, const PlanOptions& options) {
  return !bench.service_command.empty() ||
         (options.service.empty() ? !options.target.corosync.empty() : options.service != "sim");
}

OpenedTarget OpenTargetOf(const TestSetup& bench, const PlanOptions& options, const Plan& plan) {
  if (!bench.service_command.empty()) {
    if (IsOnlySimulated(plan)) return Error(options.plan + std::string(kOnlySimulated));
    return bench.OpenLive(plan.transport);
  }
  if (!IsLive(bench, options)) return bench.OpenSimulated(plan.transport);
  const std::string option =
      options.service.empty() ? "--corosync: " : "--service=" + options.service + ": ";
  if (IsOnlySimulated(plan)) {
    return Error(option + options.plan + std::string(kOnlySimulated));
  }
  if (options.service == "served" && plan.corosync != kUsualRelease) {
    return Error(option + options.plan + " names corosync " +
                 std::string(RowOf(plan.corosync).version) + ", and this service is always " +
                 std::string(RowOf(kUsualRelease).version) + "; expected --service=sim");
  }
  if (!bench.no_live.empty()) return Error(option + bench.no_live);
  return bench.OpenLive(plan.transport);
}

}  // namespace tools
}  // namespace cmapsim
