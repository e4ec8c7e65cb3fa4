#include "conformance/cluster/table/table_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "conformance/cluster/judge/results/cluster_trace.h"
#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/table/failure_table.h"
#include "conformance/report/terminal/wrap.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr size_t kMostNamedRows = 8;

// What happened, with "that node" for the row's own.
std::string CourseWithoutNode(const FailureRow& row) {
  std::string changed;
  for (std::string_view text = row.course; !text.empty();) {
    const std::string_view next = text.substr(0, std::max<size_t>(text.find_first_of(" ,;"), 1));
    changed += next == row.node ? "that node" : next;
    text.remove_prefix(next.size());
  }
  return changed;
}

struct RowGroup {
  const FailureRow* first;
  std::vector<std::string> nodes = {};
  // In each row so far, the course is the same, or it is the same about the row's own node.
  bool is_literal = true;
  bool is_about_node = true;

  bool Add(const FailureRow& row) {
    const bool literal = is_literal && row.course == first->course;
    const bool about_node = is_about_node && CourseWithoutNode(row) == CourseWithoutNode(*first);
    if (row.node.empty() || first->node.empty() || !(literal || about_node) ||
        row.outage != first->outage || row.CountedVerdict() != first->CountedVerdict() ||
        row.kind != first->kind || row.advice != first->advice)
      return false;
    is_literal = literal;
    is_about_node = about_node;
    nodes.push_back(row.node);
    return true;
  }
};

std::vector<std::string> NamesOfRows(std::vector<FailureRow> rows, const auto& is_named) {
  std::erase_if(rows, [&](const FailureRow& row) { return !is_named(row); });
  for (FailureRow& row : rows)
    row = {.kind = row.number == 0 ? "the cluster without a failure" : row.kind, .node = row.node};
  std::vector<std::string> names;
  for (const FailureRow& row : MergedRows(rows)) names.push_back(row.failure());
  return names;
}

// Each kind of failure once, with its longest outage.
std::string OkRowsInBrief(const std::vector<FailureRow>& rows) {
  std::string text;
  for (const bool has_fencing : {false, true}) {
    InOrder<std::string, std::vector<FailureRow>> kinds;
    for (const FailureRow& row : rows) {
      if (row.severity == Severity::kOk && row.number != 0 && row.has_fencing == has_fencing)
        kinds[row.kind].push_back(
            {.kind = row.kind, .node = row.node, .longest_outage_ms = row.longest_outage_ms});
    }
    std::string list;
    for (const auto& [kind, alike] : kinds) {
      const int64_t longest =
          std::ranges::max(alike, {}, &FailureRow::longest_outage_ms).longest_outage_ms;
      AddListed(
          list,
          fmt::format("{} ({})", MergedRows(alike)[0].failure(), FormatOutage(longest, false)),
          "; ");
    }
    if (!list.empty())
      text +=
          fmt::format("\nok{} (longest outage): {}\n", has_fencing ? ", with fencing" : "", list);
  }
  return text;
}

// The row's remarks that are not in `told`, which gets them, and its advice, as indented lines.
std::string RemarksAndAdviceLines(const FailureRow& row, std::vector<std::string>& told) {
  std::string text;
  for (const std::string& remark : row.remarks) {
    if (AddIfNew(remark, told)) text += "  " + remark + "\n";
  }
  for (std::string_view lines = row.advice; !lines.empty();)
    text.append("  ").append(TakeTo(lines, "\n")).append("\n");
  return text;
}

// From the worst to the mildest. The first that names a clause counts.
constexpr std::pair<std::string_view, std::string_view> kClausesInWords[] = {
    {"resource.once", "a resource runs on too many nodes"},
    {"quorum.split", "the cluster has a split brain"},
    {"fencing.all-off", "all nodes are off"},
    {"fencing.loop", "a node is fenced repeatedly"},
    {"resource.nowhere", "a resource runs nowhere"},
    {"fencing.fails", "fencing fails"},
    {"fencing.healthy", "a healthy node is fenced"},
    {"daemon.*,links.*,reload.*", "corosync fails"},
    {"program.*", "a program fails"},
    {"resource.outage", "the outage is too long"},
    {"resource.place", "a resource is on the wrong node"},
    {"quorum.*", "the quorum state is wrong"},
    {"members.*", "the membership is wrong or changes too slowly"},
    {"group.*", "CPG messaging misbehaves"},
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
                                            : "the service is down until the nodes have rebooted";
  std::string text =
      "worst problem: " + (row.number == 0 ? "even without a failure" : "if " + row.failure()) +
      ", " + (words.empty() ? std::string(warning) : words) +
      (row.needs_guess ? " (assuming Proxmox HA)" : "") + "\n  what happened: " + row.course + "\n";
  std::vector<std::string> told;
  return has_helping_remedy ? text : text + RemarksAndAdviceLines(row, told);
}

}  // namespace

std::vector<FailureRow> MergedRows(const std::vector<FailureRow>& rows) {
  std::vector<RowGroup> groups;
  for (const FailureRow& row : rows) {
    if (std::ranges::none_of(groups, [&](RowGroup& group) { return group.Add(row); }))
      groups.push_back({&row, {row.node}});
  }
  std::vector<FailureRow> merged;
  for (auto& [first, nodes, is_literal, is_about_node] : groups) {
    FailureRow& row = merged.emplace_back(*first);
    if (nodes.size() == 1) continue;
    const std::string last = std::move(nodes.back());
    nodes.pop_back();
    if (!is_literal) row.course = CourseWithoutNode(row);
    row.node = fmt::format("{} or {}", fmt::join(nodes, ", "), last);
  }
  return merged;
}

std::string FormatFailureTable(const std::vector<FailureRow>& rows, size_t width) {
  const std::vector<FailureRow> merged = MergedRows(rows);
  std::vector<std::array<std::string, 4>> cells = {
      {"failure", "what happened", "outage", "verdict"}};
  for (const FailureRow& row : merged)
    cells.push_back({row.title(), row.course, row.outage, row.CountedVerdict()});
  std::array<size_t, 4> widths = {};
  for (const auto& row : cells) {
    for (size_t i = 0; i < row.size(); ++i) widths.at(i) = std::max(widths.at(i), row.at(i).size());
  }
  constexpr size_t kLongestClause = 17;
  constexpr size_t kNarrowest = 20;
  widths[0] = std::min(widths[0], std::max(width * 3 / 10, kNarrowest));
  widths[3] = std::min(widths[3], std::max(width * 2 / 9, kLongestClause));
  const size_t others = widths[0] + widths[2] + widths[3] + 6;
  widths[1] = std::min(widths[1], std::max(width, others + kNarrowest) - others);
  std::string text;
  std::vector<std::string> told;
  for (const auto& row : cells) {
    std::array<std::vector<std::string>, 4> lines;
    size_t height = 0;
    for (size_t i = 0; i < row.size(); ++i) {
      lines.at(i) = FilledLines(row.at(i), widths.at(i));
      height = std::max(height, lines.at(i).size());
    }
    for (size_t line = 0; line < height; ++line) {
      for (size_t i = 0; i < row.size(); ++i)
        text += fmt::format("{:{}}  ", line < lines.at(i).size() ? lines.at(i)[line] : "",
                            widths.at(i));
      text.erase(text.find_last_not_of(' ') + 1);
      text += '\n';
    }
    std::string below;
    if (const auto index = static_cast<size_t>(&row - cells.data()); index > 0)
      below = RemarksAndAdviceLines(merged[index - 1], told);
    text += below + (below.empty() || &row == &cells.back() ? "" : "\n");
  }
  return text;
}

std::string FormatBriefTable(std::vector<FailureRow> rows) {
  std::string text = OkRowsInBrief(rows);
  std::erase_if(rows, [](const FailureRow& row) { return row.severity == Severity::kOk; });
  for (FailureRow& row : rows) {
    row.outage = FormatOutage(row.longest_outage_ms, row.outage_lasts);
    // Omit the details of a finding and of a row with a remedy, which are explained below the rows.
    if (row.severity == Severity::kFinding || (row.warns() && !row.remedies.empty())) {
      row.course.clear();
      row.remarks.clear();
    }
  }
  std::vector<std::string> told;
  for (const FailureRow& row : MergedRows(rows)) {
    text += fmt::format("\n{}: {}; outage: {}\n", row.title(), row.CountedVerdict(), row.outage);
    if (!row.course.empty()) text += "  " + row.course + "\n";
    text += RemarksAndAdviceLines(row, told);
  }
  return text;
}

std::string RowsOfRemedy(const FailureTable& table, const std::string& id) {
  const auto has_it = [&](const FailureRow& row) {
    if (!id.empty()) return IsListed(id, row.remedies);
    return row.remedies.empty() && (row.severity == Severity::kFinding ||
                                    (row.severity == Severity::kDown && row.fails_if_strict()));
  };
  return Few(NamesOfRows(table.rows, has_it), id.empty() ? kMostNamedRows : 2);
}

std::string FormatTrial(const Remedy& remedy) {
  if (remedy.runs == 0) return "not tried" + (remedy.outcome.empty() ? "" : ": " + remedy.outcome);
  return (remedy.helps()                      ? "tried, and it helps: "
          : remedy.failing_runs < remedy.runs ? "tried, but it is not enough: "
                                              : "tried, but it does not help: ") +
         remedy.outcome;
}

std::string FormatRemedy(const Remedy& remedy, const std::string& rows,
                         std::string (*fit)(const std::string&)) {
  std::string text =
      fit(remedy.id + (rows.empty() ? "" : " (" + rows + ")") + ": " + remedy.cause + "\n");
  const auto add = [&](const std::string& head, const std::vector<std::string>& commands) {
    if (!commands.empty())
      text += fmt::format("  {}\n    {}\n", head, fmt::join(commands, "\n    "));
  };
  add(remedy.pcs == remedy.crm ? "run:" : "with pcs, run:", remedy.pcs);
  if (remedy.pcs != remedy.crm) add("or with crm:", remedy.crm);
  for (const std::string& line : remedy.lines) text += "  " + line + "\n";
  return text + fit("  " + FormatTrial(remedy) + "\n");
}

std::string FormatMargin(const Margin& margin) {
  const std::string safe = FormatTenths(margin.safe_ms * kMillisecond);
  const std::string fenced = FormatTenths(margin.fenced_ms * kMillisecond);
  return margin.what + ": " +
         (margin.fenced_ms == 0 ? "at least " + safe
          : margin.safe_ms == 0 ? "less than " + fenced
                                : safe + "; " + fenced + " leads to fencing");
}

std::string FormatRepeats(const FailureTable& table) {
  int64_t runs = 0;
  for (const FailureRow& row : table.rows) runs += row.runs - 1;
  if (runs == 0) return "each row was run only once";
  const auto rows = std::ranges::count_if(table.rows, [](auto& row) { return row.runs > 1; });
  const bool has_short =
      std::ranges::any_of(table.rows, [](auto& row) { return row.short_runs > 0; });
  return fmt::format(
      "repeated {} with different timing ({}); each row shows its worst run{}", Count(rows, "row"),
      Count(runs, "extra run"),
      has_short
          ? "; for some rows with the verdict ok, the extra runs do not reboot the fenced node"
          : "");
}

std::string LastLineOfTable(const FailureTable& table) {
  const std::vector<FailureRow>& rows = table.rows;
  const auto count = [&](Severity severity) {
    return std::ranges::count(rows, severity, &FailureRow::severity);
  };
  const bool has_none = rows.front().number == 0;
  if (has_none && rows.front().severity == Severity::kFinding)
    return "no failures were injected, because the run without failures already has findings";
  const std::string failures = Count(std::ssize(rows) - (has_none ? 1 : 0), "failure");
  std::string line = count(Severity::kFinding) > 0
                         ? fmt::format("findings in {} of {}", count(Severity::kFinding), failures)
                     : count(Severity::kDown) > 0 ? "no finding in " + failures
                                                  : "nothing found in " + failures;
  if (const auto guessed = std::ranges::count(rows, true, &FailureRow::needs_guess); guessed > 0) {
    line += fmt::format(", {} of them only with Proxmox HA", guessed);
    if (!table.is_strict) line += " (counted only with --strict)";
  }
  if (const auto excused = std::ranges::count(rows, true, &FailureRow::needs_strict);
      excused > 0 && !table.is_strict)
    line += fmt::format(", {} of them counted only with --strict", excused);
  for (const Severity severity :
       {Severity::kDown, Severity::kDegraded, Severity::kUnstable, Severity::kNotJudged}) {
    if (count(severity) == 0) continue;
    const auto has_it = [&](const FailureRow& row) { return row.severity == severity; };
    line += fmt::format("; {}: {} ({})", kVerdictsOfRows.at(static_cast<size_t>(severity)),
                        count(severity), Few(NamesOfRows(rows, has_it), kMostNamedRows));
  }
  return line + (table.lacks_cib ? "; there is no CIB, so only quorum was tested" : "");
}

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
