#include "tools/commands/cluster/each_failure.h"

#include <algorithm>
#include <cstdio>
#include <vector>

#include "conformance/cluster/known_defects.h"
#include "conformance/cluster/pacemaker/failures.h"
#include "conformance/cluster/plan_text.h"
#include "conformance/cluster/runner/finding_files.h"
#include "conformance/cluster/runner/in_processes.h"
#include "conformance/cluster/shown/failure_table.h"
#include "conformance/report/progress.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/search/findings/finding.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/sha256.h"
#include "tools/commands/cluster/cluster_search.h"
#include "tools/commands/exit_status.h"
#include "tools/commands/interrupt.h"
#include "tools/commands/output.h"

namespace cmapsim {
inline namespace tools {
namespace {

class FailureTrial {
 public:
  FailureTrial(const ClusterPlanFile& file, const Builds& builds, const FailureOptions& options)
      : file_(file),
        builds_(builds),
        options_(options),
        folder_(options.folder + "/failures-" +
                Sha256Hex(FormatClusterPlan(file.plan)).substr(0, 8)) {}

  ErrorOr<int> Run() {
    results_.glob = options_.clause;
    // It is at rest for as long as the others are before their step, and so saves their checkpoint.
    ClusterPlan plain = file_.plan;
    plain.until = kSecond;
    const auto first = RunCluster(plain, builds_, {.source = file_.source, .start = {&store_, 0}});
    if (!first) return Error(first.error());
    if (first->trouble) std::fputs(first->trouble->details.c_str(), stderr);
    const bool is_sound = first->trace.findings(options_.clause).empty();
    if (first->trouble && is_sound) return Error("not judged: " + first->trouble->line);
    auto done = Add("none", plain, FormatTraceAndLogs(first->trace));
    if (done && is_sound)
      done = TryAll(SingleFailures(file_.plan, file_.rings, ResourceStates(first->trace)));
    if (!done) return Error(done.error());
    const size_t width = OutputWidth() == 0 ? 100 : OutputWidth();
    if (auto written = WriteOutput({}, FormatFailureTable(rows_, width) + Fitted(details_));
        !written)
      return Error(written.error());
    Inform("cmapsim: each row has its plan and its trace in " + AbsoluteWord(folder_));
    for (const std::string& line : FormatSelectedClauses(results_)) Inform("cmapsim: " + line);
    const std::string count = std::to_string(rows_.size() - 1) + " failures";
    Inform("cmapsim: " +
           (!is_sound       ? "the cluster has findings without any failure, so none was tried"
            : failing_ == 0 ? "nothing found in " + count
                            : "findings in " + std::to_string(failing_) + " of " + count) +
           (results_.skipped == 0 ? "" : "; not judged: " + std::to_string(results_.skipped)));
    if (Interrupted()) return kInterruptedStatus;
    return failing_ > 0 ? kFinding : results_.skipped > 0 ? kTrouble : kConforms;
  }

 private:
  [[nodiscard]] ClusterPlan PlanWith(const ClusterFailure& failure) const {
    ClusterPlan plan = file_.plan;
    plan.steps = {failure.step};
    plan.steps[0].after = kSecond;
    return plan;
  }

  ErrorOr<void> TryAll(const std::vector<ClusterFailure>& failures) {
    Progress progress(stderr);
    progress.Begin("failures");
    ErrorOr<void> added;
    const auto run_one = [&](int64_t i) {
      const auto run = RunCluster(PlanWith(failures[static_cast<size_t>(i)]), builds_,
                                  {.source = file_.source, .start = {&store_, 0}});
      return run ? FormatTraceAndLogs(run->trace) : run.error();
    };
    auto done = InProcesses(
        std::ssize(failures), options_.jobs, run_one, [&](int64_t i, const std::string& result) {
          const ClusterFailure& failure = failures[static_cast<size_t>(i)];
          progress.Update(i + 1, std::ssize(failures));
          return (added = Add(failure.name, PlanWith(failure), result)).has_value();
        });
    return added ? done : added;
  }

  // `result`: a trace, or why there is none.
  ErrorOr<void> Add(const std::string& failure, const ClusterPlan& plan,
                    const std::string& result) {
    const auto trace = ParseClusterTrace(TraceIn(result));
    if (!trace) return Error(failure + ": " + result);
    const FailureRow& row = rows_.emplace_back(RowOfFailure(failure, *trace, options_.clause));
    std::string name = failure;
    std::ranges::replace(name, ' ', '-');
    const std::string path = folder_ + "/" + FileNameOf(name);
    const std::string replay =
        OwnCommand() + " cluster" + builds_.words + " " + AbsoluteWord(path + ".yaml");
    failing_ += VerdictOfRun(results_.AddRun(*trace)) == Verdict::kFail ? 1 : 0;
    if (!row.is_ok)
      details_ += "\n" + failure + "\n" + DetailsOf(*trace) + "  replay: " + replay + "\n";
    if (const ClusterEvent* const first = trace->First(EventKind::kFinding)) {
      details_ += "  timeline: " + AbsoluteWord(path + ".html") +
                  "\n  debug: " + DebugCommandOf(*trace, *first, builds_.words, path + ".yaml") +
                  "\n";
    }
    return WriteRunFiles(path, result, failure, replay).and_then([&] {
      return WriteFindingFile(
          path + ".yaml",
          Commented(failure + ": " + row.course + "\nreplay: " + replay) + FormatClusterPlan(plan));
    });
  }

  [[nodiscard]] std::string DetailsOf(const ClusterTrace& trace) const {
    std::string text;
    for (const ClusterEvent& event : trace.events) {
      const std::string node = event.node == kNoNode ? "" : trace.NameOf(event.node) + " ";
      if (!RemarkIn(event).empty()) text += "  " + node + RemarkIn(event) + "\n";
      if (event.kind == EventKind::kReport) text += "  > " + event.As<ev::Report>().line + "\n";
      if (event.kind != EventKind::kFinding) continue;
      const auto& finding = event.As<ev::Finding>();
      text += "  " + finding.id + ": " + node + finding.text + "\n";
      if (const KnownDefect* const known = FindKnownDefect(CorosyncDefects(), finding.id, version_))
        text += "  a known defect of corosync: " + known->reason + "\n";
    }
    return text;
  }

  const ClusterPlanFile& file_;
  const Builds& builds_;
  const FailureOptions& options_;
  const std::string folder_;
  const std::string version_ = VersionOf(builds_);
  CheckpointStore store_;
  std::vector<FailureRow> rows_;
  std::string details_;  // of the rows that are not ok
  int failing_ = 0;
  ClusterResults results_;
};

}  // namespace

ErrorOr<int> TryEachFailure(const ClusterPlanFile& file, const Builds& builds,
                            const FailureOptions& options) {
  return FailureTrial(file, builds, options).Run();
}

}  // namespace tools
}  // namespace cmapsim
