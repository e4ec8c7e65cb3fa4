#include "conformance/cluster/table/worst_problem.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/table/table_text.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace cluster {

namespace {

// From the worst to the mildest. The first that names a clause counts.
constexpr std::pair<std::string_view, std::string_view> kClausesInWords[] = {
    {"resource.once", "a resource runs twice"},
    {"quorum.split", "the cluster has a split brain"},
    {"fencing.all-off", "all nodes are off"},
    {"fencing.loop", "a node is fenced again and again"},
    {"resource.nowhere", "a resource runs nowhere"},
    {"fencing.fails", "fencing fails"},
    {"fencing.healthy", "a healthy node is fenced"},
    {"daemon.*,links.*,reload.*", "corosync fails"},
    {"program.*", "a program fails"},
    {"resource.outage", "the outage is too long"},
    {"resource.place", "a resource is on the wrong node"},
    {"quorum.*", "quorum is wrong"},
    {"members.*", "the membership is wrong or late"},
    {"group.*", "group messaging is wrong"},
    {"command.*", "a command or an invariant fails"},
    {"run.*", "the run does not end"}};

// The row's indices in kClausesInWords, in ascending order.
std::set<size_t> HarmsOf(const FailureRow& row) {
  std::set<size_t> harms;
  for (const std::string& clause : row.clauses) {
    const auto* const found = std::ranges::find_if(
        kClausesInWords, [&](auto& one) { return NamesClause(one.first, clause); });
    if (found != std::end(kClausesInWords))
      harms.insert(static_cast<size_t>(found - kClausesInWords));
  }
  return harms;
}

// A problem that the user can end comes before a defect of corosync or pacemaker. Null: all rows
// are ok, allowed or not judged.
const FailureRow* WorstRowOf(const FailureTable& table) {
  const auto rank = [](const FailureRow& row) {
    const std::set<size_t> harms = HarmsOf(row);
    const bool has_finding = row.severity == Severity::kFinding;
    return std::tuple(has_finding || (row.warns() && !row.is_allowed), row.always_fails(),
                      row.needs_guess, row.fails_if_strict() && row.severity > Severity::kUnstable,
                      !row.is_advisory, row.severity,
                      harms.empty() ? 0 : std::size(kClausesInWords) - *harms.begin(),
                      !row.remedies.empty(), row.outage_lasts);
  };
  const auto worst = std::ranges::max_element(table.rows, {}, rank);
  return worst != table.rows.end() && std::get<0>(rank(*worst)) ? &*worst : nullptr;
}

// `has_helping_remedy`: that remedy follows, and takes the place of the row's remarks and advice.
std::string FormatProblem(const FailureRow& row, bool has_helping_remedy) {
  const std::string words = FindingsInWords(row);
  const std::string_view warning =
      row.severity == Severity::kUnstable   ? "the membership is unstable"
      : row.severity == Severity::kDegraded ? "the cluster does not recover fully by itself"
      : row.outage_lasts                    ? "the service stays down"
                                            : "the service is down until nodes have booted";
  std::string text =
      "worst problem: " + (row.number == 0 ? "even without a failure" : "if " + row.failure()) +
      ", " + (words.empty() ? std::string(warning) : words) + (row.needs_guess ? ", with HA" : "") +
      "\n  what happened: " + row.course + "\n";
  std::vector<std::string> told;
  return has_helping_remedy ? text : text + LinesBelow(row, told);
}

}  // namespace

std::string FindingsInWords(const FailureRow& row) {
  std::string words;
  for (const size_t harm : HarmsOf(row)) AddListed(words, kClausesInWords[harm].second, ", and ");
  return words;
}

std::string FormatRemediesAndWorstProblem(const FailureTable& table,
                                          std::string (*fit)(const std::string&)) {
  const FailureRow* const worst = WorstRowOf(table);
  std::string others;
  std::string own;
  bool helps = false;
  for (const Remedy& remedy : table.remedies) {
    const bool is_own = worst != nullptr && IsListed(remedy.id, worst->remedies);
    helps |= is_own && remedy.helps() && !worst->needs_strict;
    (is_own ? own : others) += "\n" + FormatRemedy(remedy, RowsOfRemedy(table, remedy.id), fit);
  }
  if (const std::string rows = RowsOfRemedy(table, ""); !rows.empty())
    others += "\n" + fit("no remedy is known for: " + rows + "\n");
  return worst == nullptr ? others : others + "\n" + fit(FormatProblem(*worst, helps)) + own;
}

}  // namespace cluster
}  // namespace cmapsim
