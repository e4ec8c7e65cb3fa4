#include "conformance/report/results/checklist.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <string_view>
#include <utility>

#include "conformance/report/counts.h"
#include "conformance/spec/clause.h"

namespace cmapsim::inline report {
namespace {

constexpr size_t kMostText = 160;
constexpr size_t kFewLines = 4;

// Cuts a long text between two words.
std::string_view Begin(std::string_view text) {
  if (text.size() <= kMostText) return text;
  const size_t space = text.rfind(' ', kMostText);
  return text.substr(0, space == std::string_view::npos ? kMostText : space);
}

// Makes one line of a text, and escapes the characters that Markdown or HTML would interpret.
std::string Plain(std::string_view text) {
  const std::string_view begin = Begin(text);
  std::string out;
  for (const char c : begin) {
    const auto byte = static_cast<unsigned char>(c);
    if (std::string_view("\\`*_[]<>|#").find(c) != std::string_view::npos) out += '\\';
    out += byte < ' ' ? ' ' : c;
  }
  return begin.size() < text.size() ? out + " ..." : out;
}

// Returns the id of a clause and its promise.
std::string Promise(const std::string& id) {
  const Clause* const clause = ClauseRegister::Get().Find(id);
  return "`" + id + "`" + (clause == nullptr ? "." : ": " + Plain(clause->text));
}

std::string Name(const ResultFile& file, const RecordedTarget& target) {
  const std::string version = target.version.empty() ? "" : target.version + ", ";
  return Plain(target.name) + " (" + version + Plain(file.path) + ")";
}

struct Part {
  std::string title;
  std::vector<std::string> lines;
};

// Returns "- [ ] ", or "- [x] " if there is nothing to do.
std::string Box(bool done) { return done ? "- [x] " : "- [ ] "; }

// Merges lines that differ only in their target.
class ByTarget {
 public:
  void Add(std::string begin, std::string target) {
    const auto at = std::find_if(all_.begin(), all_.end(),
                                 [&begin](const auto& entry) { return entry.first == begin; });
    if (at != all_.end()) {
      ++at->second.second;
    } else {
      all_.emplace_back(std::move(begin), std::pair(std::move(target), 0));
    }
  }

  [[nodiscard]] std::vector<std::string> Lines(bool done) const {
    std::vector<std::string> lines;
    for (const auto& [begin, targets] : all_) {
      const std::string more =
          targets.second == 0 ? "" : " and " + std::to_string(targets.second) + " more";
      lines.push_back(Box(done));
      lines.back().append(begin).append(" In ").append(targets.first).append(more).append(".");
    }
    return lines;
  }

 private:
  std::vector<std::pair<std::string, std::pair<std::string, size_t>>> all_;
};

std::vector<std::string> ToMend(const std::vector<ResultFile>& files) {
  ByTarget lines;
  for (const ResultFile& file : files) {
    for (const RecordedTarget& target : file.targets) {
      for (const RecordedCause& cause : target.details->causes) {
        lines.Add(Promise(cause.clause), Name(file, target) + ": " + Plain(cause.detail));
      }
    }
  }
  return lines.Lines(/*done=*/false);
}

// Lists the clauses with this verdict.
std::vector<std::string> With(const std::vector<ResultFile>& files, Verdict verdict, bool done) {
  const std::string_view word = VerdictName(verdict);
  ByTarget lines;
  for (const ResultFile& file : files) {
    for (const RecordedTarget& target : file.targets) {
      for (const RecordedClause& clause : target.clauses) {
        // Skip clauses that are judged as others, because those are listed already.
        if (clause.detail.starts_with("as ")) continue;
        if (clause.verdict != word && clause.compatible != word) continue;
        lines.Add(Promise(clause.clause), Name(file, target));
      }
    }
  }
  return lines.Lines(done);
}

std::vector<std::string> LackingClauses(const std::vector<ResultFile>& files) {
  std::vector<std::string> lines;
  for (const ResultFile& file : files) {
    for (const RecordedTarget& target : file.targets) {
      const size_t count = target.details->lacking.size();
      if (count == 0) continue;
      lines.push_back(Box(/*done=*/false) + std::to_string(count) + " clauses in " +
                      Name(file, target) + ".");
    }
  }
  return lines;
}

// The lines of a part's head: its title between two empty lines, or one empty line for the first
// part.
size_t HeadOf(const Part& part) { return part.title.empty() ? 1 : 3; }

// Distributes the lines. Each part gets a few, and the first parts, which matter most, get the
// rest.
std::string Fit(const std::string& title, std::vector<Part> parts) {
  parts.erase(std::remove_if(parts.begin(), parts.end(),
                             [](const Part& part) { return part.lines.empty(); }),
              parts.end());
  std::string text = title + "\n";
  size_t left = kMostChecklistLines - 1;
  for (const Part& part : parts) left -= HeadOf(part) + std::min(part.lines.size(), kFewLines);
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

// Adds a line for each search of a program, and one for each of its new findings. Returns how many
// searches need a look.
size_t AddPrograms(const ResultFile& file, Part& searches, Part& findings) {
  if (file.of_programs.empty()) return 0;
  size_t bad = 0;
  for (const nlohmann::json& search : nlohmann::json::parse(file.of_programs)) {
    const std::string name = Plain(search["program"][0].get<std::string>());
    const bool good = search["summary"]["status"] == 0;
    bad += good ? 0 : 1;
    searches.lines.push_back(Box(good) + name + " (" + Plain(file.path) +
                             "): " + Plain(search["summary"].value("outcome", "")));
    for (const nlohmann::json& finding : search["findings"]) {
      if (finding.contains("known") && !finding["known"].is_null()) continue;
      findings.lines.push_back(Box(/*done=*/false) + Plain(finding.value("kind", "")) + " in " +
                               name + ": " + Plain(finding.value("detail", "")) + ".");
    }
  }
  return bad;
}

}  // namespace

std::string FormatChecklist(const std::vector<ResultFile>& files) {
  Part targets;
  Part to_mend = {"To mend", ToMend(files)};
  size_t bad = 0;
  for (const ResultFile& file : files) {
    bad += AddPrograms(file, targets, to_mend);
    for (const RecordedTarget& target : file.targets) {
      const bool good = target.details->status == 0;
      bad += good ? 0 : 1;
      targets.lines.push_back(Box(good) + Name(file, target) + ": " +
                              Plain(target.details->outcome));
    }
  }
  const size_t all = targets.lines.size();
  const std::string title =
      "# cmapsim: " + std::to_string(bad) + " of " + std::to_string(all) + " targets to look at";
  return Fit(title, {std::move(targets),
                     std::move(to_mend),
                     {"Known departures that no longer show",
                      With(files, Verdict::kUnexpectedPass, false)},
                     {"Flaky: run the check again", With(files, Verdict::kFlaky, false)},
                     {"Too little evidence", LackingClauses(files)},
                     {"Known departures", With(files, Verdict::kExpectedFail, true)}});
}

}  // namespace cmapsim::report
