#include "conformance/report/departures.h"

#include <fmt/format.h>

#include <vector>

#include "conformance/spec/clause.h"
#include "conformance/spec/versions.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace report {
namespace {

using Alike = std::vector<const Expectation*>;

bool IsDeparture(const Expectation& e) {
  const Clause* clause = ClauseRegister::Get().Find(e.clause);
  return e.calls.empty() && clause->level != ClauseLevel::kUndocumented;
}

std::string SituationInWords(const Expectation& e) {
  return e.situation.IsUsual() ? "always" : e.situation.Sentence();
}

// Departures with the same reason, in the order of their first ones.
auto DeparturesByReason(const Expectations& expectations) {
  InOrder<std::string, Alike> groups;
  for (const Expectation& e : expectations.list()) {
    if (IsDeparture(e)) groups[e.reason].push_back(&e);
  }
  return groups;
}

std::string AcceptedOutcomes(const Expectation& e) {
  return fmt::format("`{}`", fmt::join(e.accept, "`, or `"));
}

std::string LinkTo(const std::string& plan) {
  return "[" + plan.substr(plan.rfind('/') + 1) + "](../../" + plan + ")";
}

// Returns a text such as "simulated over shm and socket; live over shm". If the expectation names
// no places, this is the transport of the plan.
std::string DescribeAffectedTargets(const Expectation& e, const std::string& plan) {
  std::string simulated;
  std::string live;
  for (const std::string& place : e.shows) {
    const bool is_live = place.starts_with("live ");
    AddListed(is_live ? live : simulated, place.substr(is_live ? 5 : 0), " and ");
  }
  if (e.shows.empty()) simulated = plan.find("\ntransport: socket") == plan.npos ? "shm" : "socket";
  std::string out;
  if (!simulated.empty()) out = "simulated over " + simulated;
  if (!live.empty()) AddListed(out, "live over " + live, "; ");
  if (e.shows.empty()) out += "; elsewhere not recorded";
  return out;
}

std::string FormatPromise(const Expectation& e) {
  const Clause& clause = *ClauseRegister::Get().Find(e.clause);
  return "- **`" + clause.id + "`** (" + clause.page + ", " + clause.place +
         ") promises: " + clause.text + "\n";
}

std::string FormatDepartureGroup(const Expectations& all, const Alike& group,
                                 const ReadTextFn& read) {
  std::vector<std::string> clauses;
  std::vector<std::string> situations;
  for (const Expectation* e : group) {
    AddIfNew(e->clause, clauses);
    if (!e->situation.IsUsual()) AddIfNew(SituationInWords(*e), situations);
  }
  std::string out =
      fmt::format("### {}{}\n\nWhy: {}\n\n", clauses.size() == 1 ? "`" + clauses[0] + "`: " : "",
                  situations.empty() ? SituationInWords(*group[0])
                                     : fmt::format("{}", fmt::join(situations, "; ")),
                  group[0]->reason);
  for (const Expectation* e : group) {
    out += FormatPromise(*e) + "  " + all.target + " " + VersionWords(e->versions) +
           (e->accept.size() > 1 ? " gives one of " : " gives ") + AcceptedOutcomes(*e) +
           (situations.size() > 1 ? " (" + SituationInWords(*e) + "): " : ": ") +
           DescribeAffectedTargets(*e, read(e->evidence)) + "; " + LinkTo(e->evidence) + ".\n";
  }
  return out + "\n";
}

// Escapes a text for a cell of a table.
std::string EscapeBars(std::string text) {
  for (size_t at = text.find('|'); at != text.npos; at = text.find('|', at + 2))
    text.insert(at, "\\");
  return text;
}

// ", in cmap_get, after cmap_set or wrong result"
std::string FormatConditions(const Expectation& e) {
  return (e.in.empty() ? "" : fmt::format(", in {}", fmt::join(e.in, " or "))) +
         (e.after.empty() ? "" : fmt::format(", after {}", fmt::join(e.after, " or ")));
}

std::string FormatFailedCalls(const Expectations& all) {
  std::string rows;
  for (const Expectation& e : all.list()) {
    if (e.calls.empty()) continue;
    rows += fmt::format("| `{}`: {} | {}{} | {} | {} | {} | {} |\n", e.clause, SituationInWords(e),
                        fmt::join(e.calls, ", "),
                        e.caller ? fmt::format(" of {}", LibraryName(*e.caller)) : "",
                        e.errnos.empty() ? "any" : fmt::format("{}", fmt::join(e.errnos, ", ")),
                        EscapeBars(AcceptedOutcomes(e) + FormatConditions(e)), EscapeBars(e.reason),
                        LinkTo(e.evidence));
  }
  if (rows.empty()) return rows;
  return "## After a failed call of the C library\n\nEach entry covers the call that was hit, and "
         "later calls of its connection.\n\n"
         "| where | calls | errnos | what happens | why | plan |\n|---|---|---|---|---|---|\n" +
         rows + "\n";
}

std::string FormatUndocumented(const Expectations& all) {
  std::string out;
  for (const Clause& clause : ClauseRegister::Get().clauses()) {
    std::string rows;
    for (const Expectation& e : all.list()) {
      if (e.clause != clause.id || !e.calls.empty() || IsDeparture(e)) continue;
      rows += "| " + EscapeBars(SituationInWords(e)) + " | " + EscapeBars(AcceptedOutcomes(e)) +
              " | " + EscapeBars(e.reason) + " | " + LinkTo(e.evidence) + " |\n";
    }
    if (rows.empty()) continue;
    out += "### `" + clause.id + "`\n\n" + clause.text + " (" + clause.place +
           ")\n\n| situation | what happens | why | plan |\n|---|---|---|---|\n" + rows + "\n";
  }
  return out;
}

}  // namespace

std::string FormatUnderFaults(const KnownFindings& known) {
  std::string out =
      "\n## Under faults\n\nWhat `cmapsim sweep` finds under one fault of the client's host, and "
      "the fault does not excuse.\n"
      "A finding names what goes wrong, the function, the fault and the transport; * stands for "
      "any.\n"
      "Each was simulated, unless [observed.md](observed.md) says more.\n\n| finding | why | plan "
      "|\n|---|---|---|\n";
  for (const KnownFinding& finding : known.list) {
    out += "| `" + EscapeBars(finding.id.text()) + "` | " + EscapeBars(finding.reason) + " | " +
           LinkTo(finding.evidence) + " |\n";
  }
  return out;
}

std::string FormatDepartures(const Expectations& expectations, const ReadTextFn& read) {
  const auto groups = DeparturesByReason(expectations);
  size_t count = 0;
  for (const auto& [cause, group] : groups) count += group.size();
  std::string out =
      "<!-- Made by `bazel run //docs:departures` from the expectations: edit those. -->\n"
      "# Departures\n\nWhere " +
      expectations.target +
      " departs from its manual pages, as the clauses restate them, and what it does where they "
      "are silent.\n"
      "Each entry is an expectation with a plan that shows it. Tests run every one of these "
      "plans.\n"
      "`cmapsim replay` runs a plan again, and `cmapsim explain` explains a clause.\n\n## Where it "
      "departs\n\n" +
      Count(count, "departure") + " from clauses, with " + Count(groups.size(), "cause") + ".\n\n";
  for (const auto& [cause, group] : groups) out += FormatDepartureGroup(expectations, group, read);
  out += FormatFailedCalls(expectations) + "## Where the pages are silent\n\n" +
         FormatUndocumented(expectations);
  while (out.ends_with("\n\n")) out.pop_back();
  return out;
}

}  // namespace report
}  // namespace cmapsim
