#include "conformance/cluster/table/advice.h"

#include <fmt/format.h>

#include <algorithm>
#include <initializer_list>

#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/judge/spec/known_defects.h"
#include "sim/core/lists.h"
#include "sim/core/shell.h"

namespace cmapsim {
inline namespace cluster {

namespace {

std::string AdviceWhetherToAct(const FailureRow& row, const PlannedRow& planned) {
  std::string own(planned.advice);
  if (!row.warns()) return row.severity == Severity::kFinding && row.remedies.empty() ? own : "";
  if (row.is_allowed) return "no action needed: the plan allows this result";
  if (!row.remedies.empty())
    return fmt::format("action needed: see {}", fmt::join(row.remedies, ", "));
  if (planned.steps.empty())
    return "this happens even without a failure; check whether it is intended";
  if (!own.empty()) return own;
  return row.severity == Severity::kDegraded
             ? "after such a failure, the cluster needs an administrator to recover fully"
             : "if your services must survive this failure, change your configuration";
}

}  // namespace

std::string WhoseDefect(const std::string& id, const FailureRow& row) {
  if (const std::string known = DefectOfPacemaker(id); !known.empty()) return "this is " + known;
  const auto is = [&](std::initializer_list<const char*> globs) {
    return row.remedies.empty() &&
           std::ranges::any_of(globs, [&](const char* glob) { return MatchesId(glob, id); });
  };
  if (is({"resource.once", "resource.nowhere/blocked", "program.exit/pacemakerd"}))
    return "this is most likely a defect in pacemaker rather than in your configuration";
  if (is({"resource.nowhere/unstable", "members.*", "quorum.*", "group.*", "daemon.*", "links.*"}))
    return "this is most likely a defect in corosync's handling of partly working links, rather "
           "than in your configuration";
  return "cmapsim knows of no configuration change that fixes this finding";
}

std::string AdviceOn(const FailureRow& row, const PlannedRow& planned,
                     const std::vector<std::string>& ids) {
  std::vector<std::string> owners;
  for (const std::string& id : ids) {
    if (row.needs_strict)
      AddIfNew(WhoseDefect(id, row) + ", so it affects the exit status only with --strict", owners);
  }
  std::string lines = fmt::format("{}", fmt::join(owners, "\n"));
  if (const std::string act = AdviceWhetherToAct(row, planned); !act.empty())
    AddListed(lines, act, "\n");
  if (row.severity == Severity::kNotJudged) return lines;
  for (const std::string& node : row.unfenced) {
    AddListed(lines,
              fmt::format("pacemaker is waiting for {} to be fenced; make sure that the node is "
                          "really off, and only then run:\n  stonith_admin --confirm={}",
                          node, ShellWord(node)),
              "\n");
  }
  if (row.cleanups.empty()) return lines;
  AddListed(
      lines,
      fmt::format(
          "to clear the failure of {}, fix its cause and then run:\n  crm_resource --cleanup{}",
          Few(row.cleanups, 4),
          row.cleanups.size() == 1 ? " --resource=" + ShellWord(row.cleanups[0]) : ""),
      "\n");
  return lines;
}

}  // namespace cluster
}  // namespace cmapsim
