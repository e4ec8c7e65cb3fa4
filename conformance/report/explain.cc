#include "conformance/report/explain.h"

#include <fmt/format.h>

#include <algorithm>

#include "conformance/fixed_cases/error_codes.h"
#include "conformance/properties/properties.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/spec/clause.h"
#include "conformance/spec/clause_ids.h"
#include "conformance/spec/clause_pattern.h"
#include "conformance/spec/dispatch_errors.h"
#include "conformance/spec/versions.h"
#include "sim/core/lists.h"
#include "sim/core/match/glob.h"
#include "sim/core/text.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace report {
namespace {

constexpr size_t kWidth = 100;

// Wraps the text into lines of at most kWidth characters, and indents each by `indent` spaces.
std::string WrapAndIndent(std::string_view text, size_t indent = 2) {
  std::string out;
  for (const std::string& line : FilledLines(text, kWidth - indent))
    out.append(indent, ' ').append(line).append("\n");
  return out;
}

std::string FormatClauseHead(const Clause& clause) {
  std::string out = clause.id + "\n";
  if (!clause.page.empty()) out += "page: " + clause.page + "\n";
  out += "place: " + clause.place + "\n";
  if (!clause.sentence.empty()) out += "sentence: " + clause.sentence + "\n";
  out += "level: " + std::string(ClauseLevelName(clause.level)) + "\n\n";
  return out + WrapAndIndent(clause.text);
}

std::string ListExercisingProperties(const Clause& clause,
                                     const std::vector<Property>& properties) {
  std::string out;
  for (const Property& property : properties) {
    if (!IsListed(clause.id, property.clauses)) continue;
    out += "  " + property.name + ": " + property.sentence + "\n";
  }
  return out.empty() ? "" : "\nproperties that test this clause:\n" + out;
}

// Names the plans that make a function return a code, or says why there is none.
std::string ListPlansOfErrorCode(const FunctionErrorCode& pair) {
  if (pair.witnesses.empty())
    return "\nno plan can make the function return this code:\n" + WrapAndIndent(pair.reason);
  std::string out = "\nplans that cause this code:\n";
  for (const ErrorWitness& witness : pair.witnesses) {
    out += "  " + witness.path;
    if (!witness.AppliesTo(Transport::kShm)) out += " (socket only)";
    if (!witness.AppliesTo(Transport::kSocket)) out += " (shm only)";
    out += "\n" + WrapAndIndent(witness.means, 4);
  }
  return out;
}

// Says for an error code of cmap_dispatch which modes return it, and why the others cannot.
std::string ExplainEachDispatchMode(std::string_view code) {
  std::string out = "\nin each dispatch mode:\n";
  for (int32_t mode = kDispatchOne; mode <= kDispatchOneNonblocking; ++mode) {
    const std::string_view why = WhyImpossible(mode, code);
    out += "  " + DispatchModeName(mode) + ": ";
    out += why.empty() ? "possible; tested by generated cases and by the errno matrix\n"
                       : "impossible\n" + WrapAndIndent(why, 4);
  }
  return out;
}

// Says what tests a clause that no property exercises. Empty: properties exercise it.
std::string ExplainIndirectJudging(const Clause& clause, const std::vector<Property>& properties) {
  if (!clause.not_judged.empty()) return "\nnot tested:\n" + WrapAndIndent(clause.not_judged);
  if (!clause.offered.empty()) {
    return "\npasses if the library defines " + clause.offered + " and a case calls it\n";
  }
  std::string out;
  for (const std::string& id : clause.judged_as) {
    const Clause& base = *ClauseRegister::Get().Find(id);
    out += "\ntested through: " + id + "\n" + WrapAndIndent(base.text) +
           ListExercisingProperties(base, properties);
  }
  return out;
}

// Says what tests the clause.
std::string ExplainHowClauseIsTested(const Clause& clause,
                                     const std::vector<Property>& properties) {
  std::string out =
      ExplainIndirectJudging(clause, properties) + ListExercisingProperties(clause, properties);
  const auto pair = std::ranges::find(ErrorPairs(), &clause, &FunctionErrorCode::clause);
  if (pair != ErrorPairs().end()) out += ListPlansOfErrorCode(*pair);
  if (clause.id.starts_with(kDispatchErrorClauses)) {
    out +=
        ExplainEachDispatchMode(std::string_view(clause.id).substr(kDispatchErrorClauses.size()));
  }
  if (clause.id == id::undocumented_dispatch_errno) {
    out +=
        "\ncorosync's result for each errno and mode: "
        "fixtures/expectations/dispatch_matrix_corosync_3_1_7.csv\n";
  }
  if (clause.id.starts_with("undocumented.abi.")) {
    out += "\ntested by inspecting the library file\n";
  }
  if (clause.id == id::undocumented_recorded_runs) {
    out += "\nplans and their recorded results: fixtures/plans/recorded\n";
  }
  return out.empty() ? "\nno property tests this clause yet\n" : out;
}

std::string JoinAcceptedOutcomes(const Expectation& e) {
  return fmt::format("{}", fmt::join(e.accept, ", or "));
}

// "send, recv: EINTR"
std::string FormatCallsAndErrnos(const Expectation& e) {
  return fmt::format("{}{}: {}", fmt::join(e.calls, ", "),
                     e.caller ? fmt::format(" from {}", LibraryName(*e.caller)) : "",
                     e.errnos.empty() ? "any errno" : fmt::format("{}", fmt::join(e.errnos, ", ")));
}

std::string ListExpectations(const Clause& clause) {
  const Expectations& expectations = CorosyncExpectations();
  std::string out;
  for (const Expectation& e : expectations.list()) {
    if (!ClausePattern::Checked(e.clause).Matches(clause.id)) continue;
    out += "\n" + expectations.target;
    if (!e.versions.empty()) out += " " + VersionWords(e.versions);
    if (!e.libqb.empty()) out += " with libqb " + VersionWords(e.libqb);
    if (!e.situation.IsUsual()) out += ", " + e.situation.Sentence();
    out += ": " + JoinAcceptedOutcomes(e) + "\n" + WrapAndIndent(e.reason) +
           "  evidence: " + e.evidence + "\n";
    if (!e.situation.IsUsual()) out += "  situation: " + e.situation.Id() + "\n";
    if (!e.calls.empty()) out += "  calls: " + FormatCallsAndErrnos(e) + "\n";
    if (!e.in.empty()) out += fmt::format("  in: {}\n", fmt::join(e.in, ", "));
    if (!e.after.empty()) out += fmt::format("  after: {}\n", fmt::join(e.after, ", "));
    if (!e.shows.empty()) out += fmt::format("  shows: {}\n", fmt::join(e.shows, ", "));
  }
  return out;
}

// Returns the globs of the situation's clauses, one on each line.
std::string ClausesOf(const SituationRow& row) {
  return fmt::format("  {}\n", fmt::join(SplitAt(row.clauses, ' '), "\n  "));
}

// "handle.finalized(FUNCTION)"
std::string IdWithParameterPlaceholder(const SituationRow& row) {
  const std::string_view form = ParameterForm(row.parameter);
  return std::string(row.id) + (form.empty() ? "" : "(" + std::string(form) + ")");
}

}  // namespace

std::string ExplainClause(const Clause& clause, const std::vector<Property>& properties) {
  return FormatClauseHead(clause) + ExplainHowClauseIsTested(clause, properties) +
         ListExpectations(clause);
}

std::string ExplainSituation(const Situation& situation) {
  const Expectations& expectations = CorosyncExpectations();
  const SituationRow& row = situation.row();
  std::string out = situation.Id() + "\n";
  const std::string sentence = situation.Sentence();
  if (!sentence.empty()) out += "sentence: " + sentence + "\n";
  if (!ParameterForm(row.parameter).empty() && situation.parameter().empty()) {
    out += "parameter: " + IdWithParameterPlaceholder(row) + "\n";
  }
  out += "\nclauses that can be tested in this situation:\n" + ClausesOf(row);
  std::string known;
  for (const Expectation& e : expectations.list()) {
    const bool same = situation.parameter().empty()
                          ? e.situation.id() == situation.id()
                          : e.Covers(SplitAt(e.clause, ':')[0], situation);
    if (same)
      known += "  " + e.clause + " [" + e.situation.Id() + "]: " + JoinAcceptedOutcomes(e) + "\n";
  }
  if (!known.empty()) out += "\nexpectations of " + expectations.target + ":\n" + known;
  return out;
}

std::string ListProperties(const Glob& glob) {
  std::vector<const Property*> found = EveryProperty();
  std::erase_if(found, [&glob](const Property* one) {
    const std::string test = TestNameOf(one->name, one->mode);
    return !glob.Matches(one->name) && !glob.Matches(test) && !glob.text().ends_with("." + test);
  });
  std::string out;
  for (const Property* one : found)
    out += one->name + ": a property\n" + WrapAndIndent(one->sentence);
  if (found.size() != 1) return out;
  const Property& property = *found[0];
  out += property.small_plans ? "  Its cases are enumerated, and are the same for every seed.\n"
                              : "  Its cases are generated from the seed.\n";
  return out +
         fmt::format(
             "\nclauses that it tests:\n  {}\n\nto run it:\n  cmap_test --gtest_filter='*.{}'\n",
             fmt::join(property.clauses, "\n  "), TestNameOf(property.name, property.mode));
}

std::string ListSituations(const Glob& glob) {
  std::string out;
  for (const SituationRow& row : SituationTable()) {
    if (!glob.Matches(row.id)) continue;
    out += IdWithParameterPlaceholder(row);
    if (!row.sentence.empty()) out += ": " + std::string(row.sentence);
    out += "\n";
  }
  return out;
}

std::string ListClauses(std::string_view glob) {
  std::vector<const Clause*> found = ClauseRegister::Get().Match(glob);
  if (found.empty()) found = ClauseRegister::Get().Match(std::string(glob) + ".*");
  std::string out;
  for (const Clause* clause : found) {
    out += clause->id + ", " + std::string(ClauseLevelName(clause->level)) + "\n" +
           WrapAndIndent(clause->text);
  }
  return out;
}

}  // namespace report
}  // namespace cmapsim
