#include "conformance/report/record/update_expectations.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <utility>

#include "conformance/judge/verdict.h"
#include "conformance/search/tally/fault_blame.h"
#include "conformance/spec/clause_ids.h"
#include "conformance/spec/expectations.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace report {
namespace {

constexpr std::string_view kList = "expectations:";
constexpr std::string_view kLacks = "lacks:";

// The outcomes of all targets for one situation of one clause.
struct SeenOutcomes {
  std::vector<std::string> outcomes;  // all that were seen
  std::vector<std::string> failures;  // outcomes that break the clause, or are unlike corosync
  std::vector<std::string> passes;    // outcomes that keep the clause, against an expectation
  bool mended = false;                // the clause was kept often enough
  std::string detail;                 // of the first finding
  std::string plan;
};

using ClauseInSituation = std::pair<std::string, std::string>;
using ByClauseInSituation = std::map<ClauseInSituation, SeenOutcomes>;

// The effects of one group (fault_blame.h), and its example.
struct FaultEntry {
  std::vector<FaultEffect> effects;
  std::string detail;
  std::string plan;
};

struct Seen {
  ByClauseInSituation by_clause;
  InOrder<std::string, FaultEntry> by_fault;
};

// Enters the failures with this outcome that are blamed on faults. Tells whether there are any.
bool AddFailuresOfFaults(const TargetReport& report, const SituationSummary& met,
                         const std::string& outcome, const FaultBlame& blame, Seen& seen) {
  const auto cases = met.suspects.find(outcome);
  if (cases == met.suspects.end()) return false;
  for (const Suspects& suspects : cases->second) {
    const FaultEffect* const effect = blame.Of(met.clause, met.situation, outcome, suspects);
    if (effect == nullptr) return false;
    FaultEntry& entry = seen.by_fault[GroupOf(*effect)];
    entry.effects.push_back(*effect);
    const auto cause = std::ranges::find(report.causes, GroupOf(*effect), &CheckCause::fault);
    if (cause == report.causes.end() || !entry.plan.empty()) continue;
    entry.detail = cause->detail;
    entry.plan = cause->plan;
  }
  return true;
}

void AddSeenOutcomes(const TargetReport& report, const SituationSummary& met,
                     const FaultBlame& blame, Seen& seen) {
  SeenOutcomes& shown = seen.by_clause[{met.clause, met.situation}];
  const bool finding = IsBad(report, met);
  shown.mended = shown.mended || met.mended;
  for (const auto& [outcome, cases] : met.outcomes) {
    AddIfNew(outcome, shown.outcomes);
    const auto at = met.findings.find(outcome);
    if (!finding || at == met.findings.end()) continue;
    if (AddFailuresOfFaults(report, met, outcome, blame, seen)) continue;
    AddIfNew(std::string(ExpectedForm(outcome)),
             at->second == Verdict::kFail ? shown.failures : shown.passes);
  }
  if (!finding || !shown.plan.empty()) return;
  for (const Result& result : report.results) {
    if (result.clause != met.clause || result.situation != met.situation) continue;
    if (!IsBad(report, result)) continue;
    if (shown.detail.empty()) shown.detail = result.detail;
    // Several results of a clause may name the same plan. That plan shows only the situation of the
    // first such result, so use it as evidence for that situation alone.
    const auto first = std::ranges::find_if(report.results, [&result](const Result& other) {
      return other.clause == result.clause && other.plan == result.plan;
    });
    if (shown.plan.empty() && first->situation == met.situation) shown.plan = result.plan;
  }
}

Seen CollectSeenOutcomes(const std::vector<TargetReport>& reports) {
  std::vector<SituationSummary> situations;
  for (const TargetReport& report : reports)
    situations.insert(situations.end(), report.situations.begin(), report.situations.end());
  const FaultBlame blame(situations);
  Seen all;
  for (const TargetReport& report : reports) {
    for (const SituationSummary& met : report.situations) {
      if (met.clause != id::undocumented_abi_functions) AddSeenOutcomes(report, met, blame, all);
    }
  }
  return all;
}

// Nothing: no report tells which functions the library lacks.
std::optional<std::vector<std::string>> LackingFunctionsIn(
    const std::vector<TargetReport>& reports) {
  for (const TargetReport& report : reports) {
    if (std::ranges::count(report.situations, id::undocumented_abi_functions,
                           &SituationSummary::clause) > 0)
      return report.target.lacking_functions;
  }
  return {};
}

// Quotes a text as in JSON, which YAML can read too.
std::string InQuotes(const std::string& text) {
  return nlohmann::json(text).dump(-1, ' ', true, nlohmann::json::error_handler_t::replace);
}

std::string FormatYamlList(const std::vector<std::string>& texts) {
  std::string list;
  for (const std::string& text : texts) AddListed(list, InQuotes(text));
  return "[" + list + "]";
}

std::string ClauseAndSituationPrefix(const ClauseInSituation& place) {
  return place.first + (place.second == kUsualSituation ? "" : " (" + place.second + ")") + ": ";
}

// Returns the fields that name the faults and the functions that they have hit, for each entry. An
// entry accepts each of its errnos of each of its calls, so calls share one only if they were seen
// with the same errnos.
std::vector<std::vector<std::string>> FaultFields(const std::vector<FaultEffect>& effects) {
  using Names = std::set<std::string_view>;
  struct Faults {
    Names calls;
    Names clauses;
  };
  std::map<std::string_view, Names> errnos_of_call;
  for (const FaultEffect& effect : effects) {
    std::string_view error = effect.fault.parameter();
    const std::string_view call = TakeTo(error, ".");
    errnos_of_call[call].insert(error);
  }
  std::map<Names, Faults> by_errnos;
  for (const FaultEffect& effect : effects) {
    const std::string_view call = FailedCallOf(effect);
    Faults& faults = by_errnos[errnos_of_call[call]];
    faults.calls.insert(call);
    faults.clauses.insert(effect.clause);
  }
  std::vector<std::vector<std::string>> entries;
  for (const auto& [errnos, faults] : by_errnos) {
    std::vector<std::string>& fields = entries.emplace_back();
    fields.push_back(fmt::format("clause: {}", fmt::join(faults.clauses, ":")));
    if (FailedCallOf(effects[0]).empty()) {
      fields.push_back("situation: " + effects[0].fault.Id());
    } else {
      fields.push_back(fmt::format("calls: [{}]", fmt::join(faults.calls, ", ")));
      fields.push_back(fmt::format("errnos: [{}]", fmt::join(errnos, ", ")));
    }
  }
  return entries;
}

// Returns the position after the last text of `accept` in an entry. npos: `accept` is no list
// between brackets.
size_t EndOfAcceptList(const std::string& entry) {
  constexpr std::string_view kAccept = "accept: [";
  size_t at = entry.find(kAccept);
  if (at == entry.npos) return at;
  char quote = 0;
  for (at += kAccept.size(); at < entry.size(); ++at) {
    const char c = entry[at];
    if (quote != 0) {
      if (c == '\\' && quote == '"') ++at;
      if (c == quote) quote = 0;
    } else if (c == '"' || c == '\'') {
      quote = c;
    } else if (c == ']') {
      return at;
    }
  }
  return entry.npos;
}

std::vector<std::string> LinesOf(std::string_view text) {
  std::vector<std::string> lines = SplitLines(text);
  for (std::string& line : lines) line += '\n';
  return lines;
}

bool IsNeitherBlankNorComment(const std::string& line) {
  const size_t begin = line.find_first_not_of(" \n");
  return begin != line.npos && line[begin] != '#';
}

class Updating {
 public:
  Updating(std::string_view text, const Expectations& old, Seen seen)
      : lines_(LinesOf(text)),
        old_(old),
        shown_(std::move(seen.by_clause)),
        faults_(std::move(seen.by_fault)) {}

  ErrorOr<ExpectationsUpdate> Run(const std::string& command,
                                  const std::optional<std::vector<std::string>>& lacks) {
    for (size_t i = 0; i < old_.list().size(); ++i) {
      const auto line = static_cast<size_t>(old_.list()[i].line) - 1;
      const size_t next = i + 1 < old_.list().size()
                              ? static_cast<size_t>(old_.list()[i + 1].line) - 1
                              : EndOfField(line);
      const size_t dash = lines_[line].find_first_not_of(' ');
      if (next <= line || lines_[line][dash] != '-') {
        return Error(
            "line " + std::to_string(line + 1) +
            " of the old file cannot be updated; start each expectation on a new line with a dash");
      }
      indent_ = lines_[line].substr(0, dash);
      if (!Update(old_.list()[i], line, next)) {
        return Error("line " + std::to_string(line + 1) +
                     " of the old file cannot be updated; write `accept` as a list in brackets, "
                     "such as [\"CS_OK\"]");
      }
    }
    for (const auto& [place, shown] : shown_) {
      if (shown.failures.empty()) continue;
      std::vector<std::string> fields = {"clause: " + place.first};
      if (place.second != kUsualSituation) fields.push_back("situation: " + place.second);
      Add(fields, shown.failures, shown.detail, shown.plan.empty() ? command : shown.plan);
      update_.changes.push_back("added: " + ClauseAndSituationPrefix(place) +
                                FormatYamlList(shown.failures));
    }
    for (const auto& [group, entry] : faults_) {
      for (const std::vector<std::string>& fields : FaultFields(entry.effects)) {
        Add(fields, {entry.effects[0].outcome}, entry.detail,
            entry.plan.empty() ? command : entry.plan);
        update_.changes.push_back(fmt::format("added: {} ({})", group, fmt::join(fields, "; ")));
      }
    }
    WriteList();
    if (lacks && !std::ranges::is_permutation(*lacks, old_.lacks)) WriteLacksField(*lacks);
    for (const std::string& line : lines_) update_.text += line;
    auto again = LoadExpectations(update_.text, "the new file");
    if (!again)
      return Error("cannot update the old file; write each of its fields on a separate line: " +
                   again.error());
    update_.expectations = std::move(*again);
    return std::move(update_);
  }

 private:
  // A new entry names no `versions`, which would require the departure of each case.
  void Add(std::vector<std::string> fields, const std::vector<std::string>& outcomes,
           const std::string& detail, const std::string& evidence) {
    fields.insert(fields.end(), {"accept: " + FormatYamlList(outcomes),
                                 "reason: " + InQuotes("Not explained yet. " + detail),
                                 "evidence: " + InQuotes(evidence)});
    added_ += fmt::format("{}- {}\n", indent_, fmt::join(fields, "\n  " + indent_));
    ++left_;
  }

  // Updates one entry, and removes its outcomes from the new ones. False: the entry's text has a
  // form that this class cannot change.
  bool Update(const Expectation& e, size_t line, size_t next) {
    const auto at = shown_.find({e.clause, e.situation.Id()});
    ++left_;
    if (at == shown_.end() || !e.calls.empty()) return true;
    const bool holds = std::ranges::any_of(at->second.outcomes,
                                           [&e](const std::string& one) { return e.Accepts(one); });
    const std::string place = ClauseAndSituationPrefix(at->first);
    if (!holds && (at->second.mended || !at->second.passes.empty())) {
      // Remove the entry, but leave its situation in `shown_`, so that other failures in that
      // situation get a new entry.
      for (size_t i = line; i < next && IsNeitherBlankNorComment(lines_[i]); ++i) lines_[i].clear();
      --left_;
      update_.changes.push_back("dropped: " + place + FormatYamlList(e.accept) +
                                " no longer occurs");
      return true;
    }
    const SeenOutcomes shown = std::move(at->second);
    shown_.erase(at);
    std::vector<std::string> more = shown.passes;
    for (const std::string& outcome : shown.failures) {
      if (!e.Accepts(outcome)) {
        more.push_back(outcome);
      } else {
        update_.changes.push_back(
            "unchanged: " + place + FormatYamlList({outcome}) +
            " still fails the check, because it is marked as fixed in this version");
      }
    }
    if (more.empty()) return true;
    std::string entry;
    for (size_t i = line; i < next; ++i) entry += std::exchange(lines_[i], {});
    const size_t end = EndOfAcceptList(entry);
    if (end == entry.npos) return false;
    const std::string list = FormatYamlList(more);
    entry.insert(end, ", " + list.substr(1, list.size() - 2));
    lines_[line] = std::move(entry);
    update_.changes.push_back("now also accepted: " + place + list);
    return true;
  }

  // The line of a field of the file, or else that behind the last one.
  [[nodiscard]] size_t LineOf(std::string_view field) const {
    const auto is_it = [field](const std::string& line) { return line.starts_with(field); };
    return static_cast<size_t>(std::ranges::find_if(lines_, is_it) - lines_.begin());
  }

  // The line of the next field of the file.
  [[nodiscard]] size_t EndOfField(size_t line) const {
    while (++line < lines_.size() &&
           std::isalpha(static_cast<unsigned char>(lines_[line][0])) == 0) {
    }
    return std::min(line, lines_.size());
  }

  void WriteList() {
    const size_t line = LineOf(kList);
    if (line == lines_.size() && left_ == 0) return;
    if (line == lines_.size()) lines_.emplace_back();
    // Write "[]" only if no entry is left, because YAML allows no entries below "[]".
    if (old_.list().empty() || left_ == 0)
      lines_[line] = std::string(kList) + (left_ == 0 ? " []\n" : "\n");
    lines_[EndOfField(line) - 1] += added_;
  }

  void WriteLacksField(const std::vector<std::string>& lacks) {
    const size_t line = std::min(LineOf(kLacks), LineOf(kList));
    std::string text = lacks.empty() ? "" : std::string(kLacks) + "\n";
    for (const std::string& function : lacks) text += "  - " + function + "\n";
    for (size_t old = LineOf(kLacks), end = EndOfField(old); old < end; ++old) {
      if (IsNeitherBlankNorComment(lines_[old])) lines_[old].clear();
    }
    lines_.insert(lines_.begin() + static_cast<ptrdiff_t>(line), text);
    update_.changes.push_back("lacks: " + (lacks.empty() ? "nothing" : FormatYamlList(lacks)));
  }

  std::vector<std::string> lines_;
  const Expectations& old_;
  ByClauseInSituation shown_;
  InOrder<std::string, FaultEntry> faults_;
  std::string indent_ = "  ";
  std::string added_;
  int64_t left_ = 0;
  ExpectationsUpdate update_;
};

}  // namespace

std::string ShownDeparturesOfCorosync(const std::vector<TargetReport>& reports) {
  std::set<const Expectation*> shown;  // in the order of the file
  for (const TargetReport& report : reports) {
    for (const SituationSummary& met : report.situations) {
      // Examine failing situations too: `known` is empty there, but some outcomes may be known.
      if (met.known.empty() && met.verdict != Verdict::kFail) continue;
      const auto situation = ParseSituation(met.situation);
      for (size_t i = 0; situation && i < met.outcomes.size(); ++i) {
        const std::string& outcome = met.outcomes[i].first;
        const Expectation* const e = CorosyncExpectations().Find(met.clause, *situation, outcome);
        if (e != nullptr && e->Accepts(outcome) && !e->concerns_service) shown.insert(e);
      }
    }
  }
  std::string text = "target: this library\n";
  if (!shown.empty()) text += std::string(kList) + "\n";
  const std::vector<std::string> lines = LinesOf(CorosyncExpectationsText());
  for (const Expectation* e : shown) {
    auto line = lines.begin() + e->line - 1;
    do {
      // The fields with versions are left out, because they are about corosync and libqb, and not
      // about this library.
      const bool of_version = line->starts_with("    versions:") ||
                              line->starts_with("    libqb:") || line->starts_with("    mended:");
      if (!of_version) text += *line;
    } while (++line != lines.end() && line->starts_with("    "));
  }
  return text;
}

ErrorOr<ExpectationsUpdate> UpdateExpectations(std::string_view text,
                                               const std::vector<TargetReport>& reports,
                                               const std::string& command) {
  const auto old = LoadExpectations(text, "expectations");
  if (!old) return Error(old.error());
  return Updating(text, *old, CollectSeenOutcomes(reports))
      .Run(command, LackingFunctionsIn(reports));
}

}  // namespace report
}  // namespace cmapsim
