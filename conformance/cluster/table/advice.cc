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
  const std::string own(planned.advice);
  if (!row.warns()) return row.severity == Severity::kFinding && row.remedies.empty() ? own : "";
  if (row.is_allowed) return "no need to act: the plan allows this";
  if (!row.remedies.empty()) return fmt::format("act: {}", fmt::join(row.remedies, ", "));
  if (planned.steps.empty()) return "act unless this is intended: it needs no failure";
  if (!own.empty()) return own;
  return row.severity == Severity::kDegraded
             ? "act after such a failure: the cluster does not recover fully by itself"
             : "act if the services must survive this failure: these files do not let them";
}

}  // namespace

std::string WhoseDefect(const std::string& id, const FailureRow& row) {
  if (const std::string known = DefectOfPacemaker(id); !known.empty()) return "this is " + known;
  const auto is = [&](std::initializer_list<const char*> globs) {
    return row.remedies.empty() &&
           std::ranges::any_of(globs, [&](const char* glob) { return MatchesId(glob, id); });
  };
  if (is({"resource.once", "resource.nowhere/blocked", "program.exit/pacemakerd"}))
    return "this is most likely a defect of pacemaker, and not of your files";
  if (is({"resource.nowhere/unstable", "members.*", "quorum.*", "group.*", "daemon.*", "links.*"}))
    return "this is most likely a defect of corosync on such links, and not of your files";
  return "no trial has shown that a change of your files ends this";
}

std::string AdviceOn(const FailureRow& row, const PlannedRow& planned,
                     const std::vector<std::string>& ids) {
  std::vector<std::string> owners;
  for (const std::string& id : ids) {
    if (row.needs_strict)
      AddIfNew(WhoseDefect(id, row) + ", so it counts only with --strict", owners);
  }
  std::string lines = fmt::format("{}", fmt::join(owners, "\n"));
  if (const std::string act = AdviceWhetherToAct(row, planned); !act.empty())
    AddListed(lines, act, "\n");
  if (row.severity == Severity::kNotJudged) return lines;
  for (const std::string& node : row.unfenced) {
    AddListed(
        lines,
        fmt::format("pacemaker waits for the fencing of {}; only after you have seen that this "
                    "node is off, run:\n  stonith_admin --confirm={}",
                    node, ShellWord(node)),
        "\n");
  }
  if (row.cleanups.empty()) return lines;
  AddListed(
      lines,
      fmt::format(
          "to clear the failure of {}, repair its cause, and run:\n  crm_resource --cleanup{}",
          Few(row.cleanups, 4),
          row.cleanups.size() == 1 ? " --resource=" + ShellWord(row.cleanups[0]) : ""),
      "\n");
  return lines;
}

}  // namespace cluster
}  // namespace cmapsim
