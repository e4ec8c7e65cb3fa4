#include "tools/commands/cluster/each_failure.h"

#include <cstdio>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "conformance/cluster/known_defects.h"
#include "conformance/cluster/pacemaker/failures.h"
#include "conformance/cluster/plan_text.h"
#include "conformance/cluster/runner/finding_files.h"
#include "conformance/cluster/shown/failure_table.h"
#include "conformance/report/progress.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/search/findings/finding.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/sha256.h"
#include "tools/commands/cluster/cluster_search.h"
#include "tools/commands/output.h"

namespace cmapsim {
inline namespace tools {
namespace {

class FailureTrial {
 public:
  FailureTrial(const ClusterPlanFile& file, const Builds& builds, const SearchOptions& options)
      : file_(file),
        builds_(builds),
        options_(options),
        folder_(options.findings + "/failures-" +
                Sha256Hex(FormatClusterPlan(file.plan)).substr(0, 8)) {}

  ErrorOr<int> Run() {
    results_.glob = options_.clause;
    results_.seed = file_.plan.seed;
    // It is at rest for as long as the others are before their step, and so saves their checkpoint.
    ClusterPlan plain = file_.plan;
    plain.until = kSecond;
    const auto first = RunCluster(plain, builds_, {.source = file_.source, .start = {&store_, 0}});
    if (!first) return Error(first.error());
    if (first->trouble) std::fputs(first->trouble->details.c_str(), stderr);
    const bool is_sound = first->trace.findings(options_.clause).empty();
    if (first->trouble && is_sound) return Error("not judged: " + first->trouble->line);
    const std::string name = names_.Of("none");
    // Each shard needs this run, and the first one has its row.
    if (!is_sound || options_.limits.shard.index == 0)
      Add(0, "none", name, plain, FormatTraceAndLogs(first->trace));
    if (is_sound) TryAll(SingleFailures(file_.plan, file_.rings, ResourceStates(first->trace)));
    for (auto& [id, cause] : causes_) results_.causes.push_back(std::move(cause));
    const size_t width = OutputWidth() == 0 ? 100 : OutputWidth();
    if (options_.prints_text()) {
      const auto written =
          WriteOutput({}, FormatFailureTable(results_.rows, width) + Fitted(details_));
      if (!written) results_.trouble = written.error();
    }
    const auto status =
        TellClusters(options_, results_, IdentityOfClusters(options_, builds_, file_.plan), "");
    Inform("cmapsim: each row has its plan and its trace in " + AbsoluteWord(folder_));
    for (const std::string& line : FormatSelectedClauses(results_)) Inform("cmapsim: " + line);
    Inform("cmapsim: " + results_.LastLine());
    return status;
  }

 private:
  [[nodiscard]] ClusterPlan PlanWith(const ClusterFailure& failure) const {
    ClusterPlan plan = file_.plan;
    plan.steps = {failure.step};
    plan.steps[0].after = kSecond;
    return plan;
  }

  void TryAll(const std::vector<ClusterFailure>& failures) {
    // All shards give a row the same name.
    std::vector<std::string> names;
    names.reserve(failures.size());
    for (const ClusterFailure& failure : failures) names.push_back(names_.Of(failure.name));
    Progress progress(stderr);
    progress.Begin("failures");
    const auto run_one = [&](int64_t i) {
      const auto run = RunCluster(PlanWith(failures[static_cast<size_t>(i)]), builds_,
                                  {.source = file_.source, .start = {&store_, 0}});
      return run ? FormatTraceAndLogs(run->trace) : run.error();
    };
    const auto take = [&](int64_t i, const std::string& result) {
      const auto at = static_cast<size_t>(i);
      return Add(i + 1, failures[at].name, names[at], PlanWith(failures[at]), result);
    };
    const std::string left = RunShard(options_.limits, std::ssize(failures),
                                      /*is_open_ended=*/false, progress, run_one, take);
    if (!left.empty()) results_.trouble = left;
  }

  // `result`: a trace, or why there is none. Returns whether the table goes on.
  bool Add(int64_t number, const std::string& failure, const std::string& name,
           const ClusterPlan& plan, const std::string& result) {
    const auto trace = ParseClusterTrace(TraceIn(result));
    if (!trace) {
      results_.trouble = failure + ": " + result;
      return false;
    }
    const std::string path = folder_ + "/" + name;
    FailureRow& row = results_.rows.emplace_back(RowOfFailure(failure, *trace, options_.clause));
    row.number = number;
    row.has_finding = VerdictOfRun(results_.AddRun(*trace)) == Verdict::kFail;
    row.path = path + ".yaml";
    row.plan = FormatClusterPlan(plan);
    row.replay = OwnCommand() + " cluster" + builds_.words + " " + AbsoluteWord(row.path);
    AddCauses(row, *trace);
    const std::string head = Commented(failure + ": " + row.course + "\nreplay: " + row.replay);
    const auto written = WriteRunFiles(path, result, failure, row.replay).and_then([&] {
      return WriteFindingFile(row.path, head + row.plan);
    });
    if (!written) results_.trouble = written.error();
    if (!row.is_ok) details_ += "\n" + failure + "\n" + DetailsOf(*trace);
    if (!row.is_ok && written) details_ += "  replay: " + row.replay + "\n";
    if (const ClusterEvent* const first = trace->First(EventKind::kFinding); first && written) {
      details_ += "  timeline: " + AbsoluteWord(path + ".html") +
                  "\n  debug: " + DebugCommandOf(*trace, *first, builds_.words, row.path) + "\n";
    }
    return true;
  }

  // The first row that shows an id is its example.
  void AddCauses(const FailureRow& row, const ClusterTrace& trace) {
    for (ClusterCause& found : CausesOfRun(trace, options_.clause, row.plan, row.replay)) {
      found.path = row.path;
      found.example = row.number;
      found.detail = row.failure + ": " + found.detail;
      ClusterCause& cause = causes_.try_emplace(found.id, found).first->second;
      cause.numbers.push_back(row.number);
      cause.runs = std::ssize(cause.numbers);
    }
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
  const SearchOptions& options_;
  const std::string folder_;
  const std::string version_ = VersionOf(builds_);
  CheckpointStore store_;
  FileNames names_;
  std::map<std::string, ClusterCause> causes_;
  std::string details_;  // of the rows that are not ok
  ClusterResults results_;
};

}  // namespace

ErrorOr<int> TryEachFailure(const ClusterPlanFile& file, const Builds& builds,
                            const SearchOptions& options) {
  return FailureTrial(file, builds, options).Run();
}

}  // namespace tools
}  // namespace cmapsim
