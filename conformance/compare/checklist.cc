#include "conformance/compare/checklist.h"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "conformance/report/record/known_departures.h"
#include "conformance/spec/clause.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace compare {
namespace {

constexpr size_t kMostText = 160;
constexpr size_t kFewLines = 4;

// Cuts a long text between two words.
std::string_view TruncateAtWord(std::string_view text) {
  if (text.size() <= kMostText) return text;
  const size_t space = text.rfind(' ', kMostText);
  return text.substr(0, space == std::string_view::npos ? kMostText : space);
}

// Makes one line of a text, and escapes the characters that Markdown or HTML would interpret.
std::string EscapeMarkdown(std::string_view text) {
  const std::string_view begin = TruncateAtWord(text);
  std::string out;
  for (const char c : begin) {
    const auto byte = static_cast<unsigned char>(c);
    if (std::string_view("\\`*_[]<>|#").find(c) != std::string_view::npos) out += '\\';
    out += byte < ' ' ? ' ' : c;
  }
  return begin.size() < text.size() ? out + " ..." : out;
}

// Returns the id of a clause and its promise.
std::string ClauseWithPromise(const std::string& id) {
  const Clause* const clause = ClauseRegister::Get().Find(id);
  return "`" + id + "`" + (clause == nullptr ? "." : ": " + EscapeMarkdown(clause->text));
}

std::string NameOfTarget(const ResultFile& file, const RecordedTarget& report) {
  const TargetInfo& target = report.target;
  const std::string version = target.version.empty() ? "" : target.version + ", ";
  return EscapeMarkdown(target.name) + " (" + version + EscapeMarkdown(file.path) + ")";
}

struct Part {
  std::string title;
  std::vector<std::string> lines;
};

// Returns "- [ ] ", or "- [x] " if there is nothing to do.
std::string CheckboxPrefix(bool done) { return done ? "- [x] " : "- [ ] "; }

// Merges lines that differ only in their target.
using ByTarget = InOrder<std::string, std::vector<std::string>>;

std::vector<std::string> FormatBoxes(const ByTarget& all) {
  std::vector<std::string> lines;
  for (const auto& [begin, targets] : all) {
    lines.push_back(CheckboxPrefix(/*done=*/false) + begin + " In " + Few(targets, 1) + ".");
  }
  return lines;
}

std::vector<std::string> ListCauses(const std::vector<ResultFile>& files) {
  ByTarget lines;
  for (const ResultFile& file : files) {
    for (const RecordedTarget& target : file.targets) {
      for (const CheckCause& cause : target.causes) {
        lines[ClauseWithPromise(cause.clause)].push_back(NameOfTarget(file, target) + ": " +
                                                         EscapeMarkdown(cause.detail));
      }
    }
  }
  return FormatBoxes(lines);
}

// Lists the clauses with this verdict.
std::vector<std::string> ListClausesWith(const std::vector<ResultFile>& files, Verdict verdict) {
  ByTarget lines;
  for (const ResultFile& file : files) {
    for (const RecordedTarget& target : file.targets) {
      for (const auto& [sum, all] : ClausesOf(target)) {
        // Skip a clause that takes its verdict from another clause, which is listed already.
        if (sum.detail.starts_with("as ")) continue;
        if (sum.verdict != verdict && sum.compatible != verdict) continue;
        lines[ClauseWithPromise(sum.clause)].push_back(NameOfTarget(file, target));
      }
    }
  }
  return FormatBoxes(lines);
}

std::vector<std::string> ListKnownDepartures(const std::vector<ResultFile>& files) {
  std::vector<const TargetReport*> reports;
  for (const ResultFile& file : files) {
    for (const RecordedTarget& target : file.targets) reports.push_back(&target);
  }
  const std::vector<KnownDeparture> departures = KnownDeparturesOf(reports);
  const bool blocks = AnyBlocksAfterReadyPoll(reports);
  if (departures.empty() && !blocks) return {};
  std::vector<std::string> lines = {DescribeHarm(departures) + ".", ""};
  if (blocks) lines.insert(lines.end(), {EscapeMarkdown(std::string(kNoteOnBlockingDispatch)), ""});
  if (const std::string patches = DescribePatches(departures); !patches.empty())
    lines[0] += " " + patches;
  for (const KnownDeparture& one : departures) {
    if (one.is_derived) continue;
    lines.push_back(
        CheckboxPrefix(/*done=*/true) +
        (one.harm == Harm::kOther ? "" : fmt::format("**{}** ", HarmName(one.harm))) + "`" +
        one.clause + "`" + (one.situation.empty() ? "" : ", " + EscapeMarkdown(one.situation)) +
        ": " + EscapeMarkdown(one.reason) +
        (one.patches.empty() ? "" : fmt::format(" Patch: {}.", fmt::join(one.patches, ", "))));
  }
  return lines;
}

std::vector<std::string> LackingClauses(const std::vector<ResultFile>& files) {
  std::vector<std::string> lines;
  for (const ResultFile& file : files) {
    for (const RecordedTarget& target : file.targets) {
      const size_t count = target.lacking.size();
      if (count == 0) continue;
      lines.push_back(CheckboxPrefix(/*done=*/false) + Count(count, "clause") + " in " +
                      NameOfTarget(file, target) + ".");
    }
  }
  return lines;
}

// The lines of a part's head: its title between two empty lines, or one empty line for the first
// part.
size_t CountHeadingLines(const Part& part) { return part.title.empty() ? 1 : 3; }

// Distributes the lines. Each part gets a few, and the first parts, which matter most, get the
// rest.
std::string FitIntoChecklist(const std::string& title, std::vector<Part> parts) {
  std::erase_if(parts, [](const Part& part) { return part.lines.empty(); });
  std::string text = title + "\n";
  size_t left = kMostChecklistLines - 1;
  for (const Part& part : parts)
    left -= CountHeadingLines(part) + std::min(part.lines.size(), kFewLines);
  for (const Part& part : parts) {
    const std::vector<std::string>& lines = part.lines;
    const size_t share = left + std::min(lines.size(), kFewLines);
    const size_t shown = lines.size() <= share ? lines.size() : share - 1;
    text += part.title.empty() ? "\n" : "\n## " + part.title + "\n\n";
    for (size_t line = 0; line < shown; ++line) text += lines[line] + "\n";
    left = share - std::min(lines.size(), share);
    if (shown == lines.size()) continue;
    text += "- and " + std::to_string(lines.size() - shown) + " more\n";
  }
  return text;
}

}  // namespace

std::string FormatChecklist(const std::vector<ResultFile>& files) {
  Part targets;
  Part to_mend = {"To fix", ListCauses(files)};
  size_t bad = 0;
  const auto add = [&](const std::string& name, const Outcome& outcome) {
    bad += outcome.status == 0 ? 0 : 1;
    targets.lines.push_back(CheckboxPrefix(outcome.status == 0) + name + ": " +
                            EscapeMarkdown(outcome.line));
  };
  for (const ResultFile& file : files) {
    for (const RecordedTarget& target : file.targets)
      add(NameOfTarget(file, target), target.outcome);
    for (const RecordedSearch& search : file.searches) {
      const std::string name = EscapeMarkdown(search.program.front());
      add(name + " (" + EscapeMarkdown(file.path) + ")", search.outcome);
      for (const ProgramCause& finding : search.findings) {
        if (!finding.known.empty()) continue;
        to_mend.lines.push_back(CheckboxPrefix(/*done=*/false) + EscapeMarkdown(finding.kind) +
                                " in " + name + ": " + EscapeMarkdown(finding.detail) + ".");
      }
    }
  }
  const size_t all = targets.lines.size();
  const std::string title =
      "# cmapsim: " + std::to_string(bad) + " of " + Count(all, "target") + " to look at";
  return FitIntoChecklist(
      title,
      {std::move(targets),
       std::move(to_mend),
       {"Known departures that no longer occur", ListClausesWith(files, Verdict::kUnexpectedPass)},
       {"Flaky: run the check again", ListClausesWith(files, Verdict::kFlaky)},
       {"Too little evidence", LackingClauses(files)},
       {"Known departures", ListKnownDepartures(files)}});
}

}  // namespace compare
}  // namespace cmapsim
