#include "conformance/cluster/runner/table/remedy_trial.h"

#include <fmt/format.h>

#include <algorithm>

#include "conformance/cluster/outages.h"
#include "conformance/cluster/output/failure_table.h"
#include "conformance/cluster/runner/in_processes.h"
#include "conformance/cluster/runner/node_configuration.h"
#include "conformance/search/lists.h"
#include "sim/core/machine/memory_file.h"
#include "sim/world/files/writable.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Empty: it costs nothing here.
std::string CostIn(const FailureRow& now, const FailureRow& before) {
  if (now.severity > before.severity) return before.failure() + ": now " + now.verdict();
  const Nanos more = (now.longest_outage_ms - before.longest_outage_ms) * kMillisecond;
  if (now.outage_lasts || before.outage_lasts || more < kSecond) return {};
  return before.failure() + ": " + FormatTenths(more) + " longer";
}

}  // namespace

ErrorOr<UserFiles> UserFilesOf(const ClusterPlan& plan, const Builds& builds) {
  return ConfigurationFor(plan, builds).and_then([&](const std::string& configuration) {
    return ReadUserFiles(plan, configuration);
  });
}

std::vector<Changes> DiagnoseRun(const UserFiles& files, const ClusterPlan& plan,
                                 const ClusterTrace& trace, bool must_serve) {
  std::vector<Changes> found = Diagnose(files, plan, trace);
  return found.empty() && must_serve ? Diagnose(files, plan, BeforeLastStep(trace)) : found;
}

Remedy TryRemedy(const Changes& changes, const std::vector<TrialRun>& runs, const Builds& builds,
                 SearchLimits limits) {
  Remedy remedy = changes.remedy;
  const auto untried = [&](const std::string& why) {
    Remedy plain = changes.remedy;
    plain.outcome = why;
    return plain;
  };
  if (!changes.is_setting) return untried("it is more than a setting");
  if (!WritableDirectories().empty()) return untried("a run would change the --writable files");
  const MemoryFile cib("cmapsim-cib");
  if (!cib.Fill(FormatXml(changes.cib))) return untried("the CIB cannot be copied");
  const auto plan_of = [&](int64_t i) {
    return changes.AppliedTo(runs[static_cast<size_t>(i)].plan,
                             "/proc/self/fd/" + std::to_string(cib.fd()));
  };
  const auto files = UserFilesOf(plan_of(0), builds);
  if (!files) return untried(files.error());
  CheckpointStore store;
  const auto work = [&](int64_t i) {
    const auto place = runs.size() > 2 ? std::optional(0) : std::nullopt;
    const auto run = RunCluster(plan_of(i), builds, {.start = {&store, place}});
    return run ? FormatClusterTrace(run->trace) : run.error();
  };
  std::vector<std::string> verdicts;
  std::vector<std::string> others;
  std::vector<std::string> costs;
  std::string problem;
  int64_t taken = 0;
  const auto take = [&](int64_t i, const std::string& result) {
    const TrialRun& run = runs[static_cast<size_t>(i)];
    const auto trace = ParseClusterTrace(result);
    if (!trace) problem = result;
    if (!trace) return false;
    ++taken;
    const FailureRow row = RowOfFailure(remedy.id, *trace, "*", run.must_serve);
    if (run.control != nullptr) {
      if (std::string cost = CostIn(row, *run.control); !cost.empty()) costs.push_back(cost);
      return !limits.Stops();
    }
    ++remedy.runs;
    std::vector<std::string> causes;
    for (const Changes& cause : DiagnoseRun(*files, plan_of(i), *trace, run.must_serve))
      causes.push_back(cause.remedy.id);
    if (IsListed(remedy.id, causes) || (causes.empty() && row.severity >= Severity::kDown)) {
      ++remedy.failing_runs;
      AddIfNew(row.severity >= Severity::kDown ? row.verdict() : "the same", verdicts);
    }
    for (const std::string& id : causes) {
      if (id != remedy.id) AddIfNew(id, others);
    }
    return !limits.Stops();
  };
  const auto done = InProcesses(limits.Stops() ? 0 : std::ssize(runs), limits.jobs, work, take);
  if (!done) problem = done.error();
  if (taken < std::ssize(runs))
    return untried(problem.empty() ? "the search has stopped" : problem);
  const std::string symptom(std::ranges::find(RemedyRows(), remedy.id, &RemedyRow::id)->symptom);
  remedy.outcome = fmt::format("{} in {} of {}", verdicts.empty() ? symptom : Few(verdicts, 3),
                               remedy.failing_runs, Count(remedy.runs, "run"));
  if (!others.empty()) remedy.outcome += ", but then " + Few(others, 3) + " is needed, too";
  if (!costs.empty()) remedy.outcome += "; " + Few(costs, 3);
  return remedy;
}

}  // namespace cluster
}  // namespace cmapsim
