#include "tools/commands/plan_options.h"

#include <fmt/format.h>

#include <algorithm>

#include "conformance/cluster/plan/plan_text.h"
#include "conformance/fixed_cases/written_plans.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/spec/releases/known_releases.h"
#include "conformance/targets/simulated/simulated_target.h"
#include "sim/plan/yaml/key_listing.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "sim/world/corosync/build.h"
#include "sim/world/corosync/build_tree.h"
#include "tools/commands/core/writable_option.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr std::string_view kOnlySimulated =
    " has steps or initial keys that only the simulated service supports, such as `by: service`; "
    "use --service=sim";

// The program is the client, so the plan may only have steps of others.
ErrorOr<void> CheckPlanSuitsProgram(const Plan& plan, const std::string& file) {
  for (const Step& step : plan.steps) {
    if (IsOtherStep(step)) continue;
    return Error(
        file + ": step " + std::to_string(step.id) + " (" + std::string(OpName(step.op)) +
        ") is a client step, but here the program is the client; use only peer steps (`by: peer`) "
        "and the operations `service`, `signal` and `input`, and schedule them with `after`");
  }
  if (!plan.tasks.empty()) {
    return Error(file +
                 ": tasks are client threads, but here the program is the client; remove `tasks`");
  }
  return {};
}

// A plan with steps of the client tests libcmap itself, so it cannot replace the calls of libcmap.
ErrorOr<void> CheckLibcmapFaults(const Plan& plan, const std::string& file) {
  if (std::ranges::all_of(plan.steps, [](const Step& step) { return IsOtherStep(step); }))
    return {};
  for (const Fault& fault : plan.faults) {
    if (!RowOf(fault.kind).OfLibcmap()) continue;
    return Error(file + ": " + FaultName(fault) +
                 " can be used only with programs and unit tests, but this plan has client steps; "
                 "use host or service faults");
  }
  return {};
}

ErrorOr<std::string> InstalledCorosyncVersion() {
  const auto daemon = FindCorosync();
  if (!daemon) return Error("corosync is not installed");
  const auto version = CorosyncVersion(*daemon);
  if (!version) return version;
  const std::string judged(JudgedVersion(*version));
  if (judged != *version) {
    Inform("cmapsim: note: the installed corosync " + *version + " is newer than " + judged +
           ", the newest known release, so that release is simulated");
  }
  return judged;
}

ErrorOr<std::string> TextOfPlanFile(const std::string& path) {
  return ReadPlanFile(path).map_error(
      [&path](const std::string& error) { return "plan " + path + ": " + error; });
}

ErrorOr<Plan> ParseAnyPlan(const std::string& text, const std::string& path,
                           std::vector<std::string>* notes) {
  auto plan = ParsePlan(text, path, InstalledCorosyncVersion);
  for (const std::string& note : NotesOnKeyListing(text, path))
    notes != nullptr ? notes->push_back(note) : Inform("cmapsim: note: " + note);
  if (plan) return CheckLibcmapFaults(*plan, path).map([&] { return std::move(*plan); });
  if (!IsClusterPlan(text)) return plan;
  return Error(path + ": this is a cluster plan; use `cmapsim cluster` or --cluster");
}

}  // namespace

void AddPlanOptions(CommandLine& command, PlanOptions& options) {
  command.AddOption("plan", takes::kPlan, options.plan, "Plan file, or - for standard input")
      .Required();
  AddTargetOptions(command, options.target);
  command.AllowAlone("--corosync", kMachinesCorosync);
  command.AddChoice(
      "--service", {"sim", "corosync", "served"}, options.service,
      "CMAP service to use: sim (simulated), corosync (the real daemon), or served (the server "
      "that `cmapsim serve` runs). The default is sim, or corosync if --corosync is given");
}

ErrorOr<Plan> ReadPlan(const std::string& path, std::vector<std::string>* notes) {
  return TextOfPlanFile(path).and_then(
      [&](const std::string& text) { return PlanOfText(text, path, notes); });
}

ErrorOr<Plan> PlanOfText(const std::string& text, const std::string& path,
                         std::vector<std::string>* notes) {
  auto plan = ParseAnyPlan(text, path, notes);
  const std::string part = plan ? PartThatNeedsCluster(*plan) : "";
  if (part.empty()) return plan;
  return Error(path + ": " + part + " can be used only with a program");
}

ErrorOr<Plan> ReadPlanWithCluster(const std::string& path, std::vector<std::string>* notes) {
  return TextOfPlanFile(path).and_then(
      [&](const std::string& text) { return ParseAnyPlan(text, path, notes); });
}

ErrorOr<Plan> ReadProgramPlan(const std::string& path, std::vector<std::string>* notes) {
  auto plan = ReadPlanWithCluster(path, notes);
  if (!plan) return plan;
  if (auto fits = CheckPlanSuitsProgram(*plan, path); !fits) return Error(fits.error());
  return plan;
}

void UseOverlayIfGenerated(const Plan& plan, WorldSpec& spec) {
  if (!plan.generated) return;
  spec.files.changes = FileSpec::kPrivate;
  Inform(kNoteOnOverlay);
}

ErrorOr<TestSetup> PrepareTestSetup(const PlanOptions& options) {
  TargetOptions target = options.target;
  if (target.corosync == kMachinesCorosync) target.corosync.clear();
  target.served = options.service == "served";
  if (options.is_simulated() && !target.corosync_library_dir.empty() &&
      DirectoryWith(kLibqbFile, target.corosync_library_dir).empty()) {
    return Error(
        "--corosync-library-dir=" + target.corosync_library_dir +
        " contains no libqb, and the simulated service loads no libraries; add --corosync");
  }
  return PrepareTestSetup(target);
}

OpenedTarget OpenTargetOf(const TestSetup& setup, const PlanOptions& options, const Plan& plan) {
  if (!setup.service_command.empty()) {
    if (IsOnlySimulated(plan)) return Error(options.plan + std::string(kOnlySimulated));
    if (!setup.SupportsTransport(plan.transport)) {
      Inform(
          fmt::format("cmapsim: note: {}: `transport: {}` has no effect, because the service "
                      "supports only `transport: {}`",
                      options.plan, TransportName(plan.transport),
                      TransportName(setup.service.transports.front())));
    }
    return setup.OpenLive(plan.transport);
  }
  if (options.is_simulated()) {
    return setup.OpenSimulated(plan.transport);
  }
  const std::string option =
      options.service.empty() ? "--corosync: " : "--service=" + options.service + ": ";
  if (IsOnlySimulated(plan)) {
    return Error(option + options.plan + std::string(kOnlySimulated));
  }
  if (options.service == "served" && plan.corosync != kUsualRelease) {
    return Error(option + options.plan + " specifies corosync " +
                 std::string(RowOf(plan.corosync).version) +
                 ", but this service always simulates " +
                 std::string(RowOf(kUsualRelease).version) + "; use --service=sim");
  }
  if (!setup.no_live.empty()) return Error(option + setup.no_live);
  return setup.OpenLive(plan.transport);
}

void PrintPlanNotes(const std::string& file, const Plan& plan, std::string_view trace,
                    const PlanUse& use) {
  const std::string begin = "cmapsim: note: " + (file.empty() ? "" : file + ": ");
  for (const std::string& note : PlanNotes(plan, trace, use)) Inform(begin + note);
}

PlanUse PlanUseForLibrary(const TestSetup& setup, const Target& target, TraceLevel level) {
  if (target.info().live()) {
    return {.service = PlanService::kRealOfLibrary,
            .build = {.daemon = setup.corosync, .libraries = setup.corosync_library_dir}};
  }
  const auto* const simulated = dynamic_cast<const SimulatedTarget*>(&target);
  return {.shows_switches =
              level == TraceLevel::kHost && simulated != nullptr && !simulated->has_needed_world()};
}

}  // namespace tools
}  // namespace cmapsim
