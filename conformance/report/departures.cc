#include "conformance/report/departures.h"

#include <fmt/format.h>

#include <cctype>
#include <string>
#include <vector>

#include "conformance/spec/clause.h"
#include "conformance/spec/versions.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace report {
namespace {

using Alike = std::vector<const Expectation*>;
using Words = std::vector<std::string>;

const Clause& ClauseOfEntry(const Expectation& e) { return *ClauseRegister::Get().Find(e.clause); }

bool IsDeparture(const Expectation& e) {
  return e.calls.empty() && ClauseOfEntry(e).level != ClauseLevel::kUndocumented;
}

// Groups the entries by a key, in the order of their first ones.
InOrder<std::string, Alike> GroupedBy(const Alike& entries, const auto& key_of) {
  InOrder<std::string, Alike> groups;
  for (const Expectation* e : entries) groups[key_of(*e)].push_back(e);
  return groups;
}

// Returns the distinct texts that `text_of` gives for the entries, except the empty one.
Words DistinctTexts(const auto& entries, const auto& text_of) {
  Words texts;
  for (const auto* entry : entries) {
    if (const std::string text = text_of(*entry); !text.empty()) AddIfNew(text, texts);
  }
  return texts;
}

// "a, b or c"
std::string Alternatives(const Words& words) {
  std::string text;
  for (size_t i = 0; i < words.size(); ++i)
    AddListed(text, words[i], i + 1 == words.size() ? " or " : ", ");
  return text;
}

std::string AsCode(const std::string& text) { return "`" + text + "`"; }

// Makes the text fit after a label: "The key is NULL." becomes "the key is NULL."
std::string Uncapitalized(std::string text) {
  if (text.size() > 1 && std::isupper(static_cast<unsigned char>(text[1])) == 0)
    text[0] = static_cast<char>(std::tolower(static_cast<unsigned char>(text[0])));
  return text;
}

// Does not change the name of a function, such as cmap_get.
std::string Capitalized(std::string text) {
  if (!text.empty() && !text.starts_with("cmap_"))
    text[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(text[0])));
  return text;
}

// "Result: `CS_OK`", or "Possible results if the value is very long: `CS_OK` or `crash`".
std::string ResultsInWords(const Expectation& e, const std::string& condition = {}) {
  Words outcomes;
  for (const std::string& outcome : e.accept) outcomes.push_back(AsCode(outcome));
  return fmt::format("{}{}: {}", outcomes.size() == 1 ? "Result" : "Possible results",
                     condition.empty() ? "" : " if " + condition, Alternatives(outcomes));
}

// The text of a clause about an error code names only the cause of the error.
std::string RequirementOf(const Expectation& e) {
  constexpr std::string_view kErrors = ".errors.";
  const std::string& text = ClauseOfEntry(e).text;
  const size_t at = e.clause.find(kErrors);
  if (at == std::string::npos) return text;
  return fmt::format("The function returns {} if {}", e.clause.substr(at + kErrors.size()),
                     Uncapitalized(text));
}

// Links to the plans of expectations or known findings, in parentheses.
std::string LinksToPlans(const auto& entries) {
  const Words links = DistinctTexts(entries, [](const auto& entry) {
    const std::string& plan = entry.evidence;
    return "[" + plan.substr(plan.rfind('/') + 1) + "](../../" + plan + ")";
  });
  return fmt::format("({})", fmt::join(links, ", "));
}

// Describes situations that differ only in their parameters.
std::string DescribeAlikeSituations(const Alike& entries) {
  const Situation& situation = entries[0]->situation;
  const Words names =
      DistinctTexts(entries, [](const Expectation& e) { return e.situation.parameter(); });
  if (!names.empty()) {
    if (situation.id() == SituationId::kFunction) return "the function is " + Alternatives(names);
    if (situation.id() == SituationId::kMode) return "the dispatch mode is " + Alternatives(names);
    if (const std::string_view sentence = situation.row().sentence; !sentence.empty())
      return fmt::format("{} ({})", sentence, fmt::join(names, ", "));
  }
  std::string text = situation.Sentence();
  if (situation.id() != SituationId::kPlan) return text;
  // A plan's description is a comment in its file, and a complete sentence.
  if (text.ends_with('.')) text.pop_back();
  return Uncapitalized(text);
}

// Names each situation once, with its parameters: "the handle has been finalized (cmap_set,
// cmap_get), or the dispatch mode is ONE or ALL". Empty: there is only the usual situation.
std::string SituationsInWords(Alike entries) {
  std::erase_if(entries, [](const Expectation* e) { return e->situation.IsUsual(); });
  const auto key_of = [](const Expectation& e) {
    const SituationId id = e.situation.id();
    const bool has_own_sentence = id == SituationId::kPlan || id == SituationId::kDispatchCell;
    return has_own_sentence ? e.situation.Sentence() : std::string(e.situation.row().id);
  };
  std::string text;
  for (const auto& [key, alike] : GroupedBy(entries, key_of))
    AddListed(text, DescribeAlikeSituations(alike), ", or ");
  return text;
}

// Returns a sentence that says where the departure was observed, after a space. Empty: everywhere.
std::string NoteOnTargets(const Expectation& e, const ReadTextFn& read) {
  if (e.shows.empty()) {
    const bool has_sockets = read(e.evidence).find("\ntransport: socket") != std::string::npos;
    return fmt::format(
        " Observed in simulation with the `{}` transport; other targets are not recorded.",
        has_sockets ? "socket" : "shm");
  }
  Words simulated;
  Words live;
  for (const std::string& place : e.shows) {
    const bool is_live = place.starts_with("live ");
    AddIfNew(AsCode(place.substr(is_live ? 5 : 0)), is_live ? live : simulated);
  }
  constexpr size_t kTransports = 2;
  if (simulated.size() == kTransports && live.size() == kTransports) return "";
  if (simulated == live) return " Observed only with the " + live[0] + " transport.";
  if (simulated.size() == kTransports && live.empty()) return " Observed only in simulation.";
  const auto transports = [](const Words& names) {
    return names.size() == 1 ? "the " + names[0] + " transport" : "both transports";
  };
  std::string text;
  if (!simulated.empty()) text = "in simulation with " + transports(simulated);
  if (!live.empty()) AddListed(text, "on a real daemon with " + transports(live), ", and ");
  return " Observed only " + text + ".";
}

// Formats the departures that have one reason. `usual` has the versions that need no mention.
std::string FormatCause(const Alike& cause, const Words& usual, const ReadTextFn& read) {
  const auto id_of = [](const Expectation& e) { return AsCode(e.clause); };
  const auto situation_of = [](const Expectation& e) { return SituationsInWords({&e}); };
  const auto notes_of = [&](const Expectation& e) {
    const std::string versions = e.versions.empty() ? "not recorded" : VersionWords(e.versions);
    return (e.versions == usual ? "" : " Versions: " + versions + ".") + NoteOnTargets(e, read);
  };
  const bool shares_notes = GroupedBy(cause, notes_of).size() == 1;
  const bool names_situations = DistinctTexts(cause, situation_of).size() > 1;
  const auto result_of = [&](const Expectation& e) {
    return ResultsInWords(e, names_situations ? situation_of(e) : "");
  };

  const Words clauses = DistinctTexts(cause, id_of);
  std::string heading = clauses.size() == 1 ? clauses[0] : "";
  if (const std::string situations = SituationsInWords(cause); !situations.empty())
    AddListed(heading, heading.empty() ? Capitalized(situations) : situations, ": ");
  std::string out = fmt::format("### {}\n\n{}{}\n\n", heading.empty() ? clauses[0] : heading,
                                cause[0]->reason, shares_notes ? notes_of(*cause[0]) : "");
  // Clauses with the same text and the same result share an item, and so do the results of one
  // clause.
  const auto alike = GroupedBy(
      cause, [&](const Expectation& e) { return RequirementOf(e) + result_of(e) + notes_of(e); });
  InOrder<std::string, std::string> items;
  for (const auto& [key, same] : alike) {
    const Expectation& e = *same[0];
    const std::string ids = fmt::format("{}", fmt::join(DistinctTexts(same, id_of), ", "));
    items["- " + ids + ": " + RequirementOf(e) + "\n"] += fmt::format(
        "  {} {}.{}\n", result_of(e), LinksToPlans(same), shares_notes ? "" : notes_of(e));
  }
  for (const auto& [clause, results] : items) out += clause + results;
  return out + "\n";
}

std::string FormatViolations(const Alike& departures, const ReadTextFn& read) {
  if (departures.empty()) return "";
  const auto causes = GroupedBy(departures, [](const Expectation& e) { return e.reason; });
  const Words& usual = departures[0]->versions;
  std::string out = fmt::format(
      "## Departures from the manual pages\n\n"
      "The {} below have {}.\n"
      "Each section gives one cause, followed by each violated clause and the actual result.\n"
      "Unless noted otherwise, a departure was observed both in simulation and on a real daemon, "
      "and with both transports (`shm` and `socket`).\n",
      Count(departures.size(), "departure"), Count(causes.size(), "cause"));
  if (!usual.empty()) out += "The affected versions are " + VersionWords(usual) + ".\n";
  out += "\n";
  for (const auto& [reason, cause] : causes) out += FormatCause(cause, usual, read);
  return out;
}

// Describes the entry's `after` field: what else must happen during or after the failed call.
std::string ConditionOf(const Expectation& e) {
  Words functions = e.after;
  const bool has_wrong_result = std::erase(functions, kWrongResult) > 0;
  std::string text = functions.empty() ? "" : "the client calls " + Alternatives(functions);
  if (has_wrong_result) AddListed(text, "a call returns a wrong result", ", or if ");
  return text;
}

std::string FormatFailedCall(const Expectation& e) {
  std::string out =
      fmt::format("- **A call to {} fails{}{}.** {}\n", Alternatives(e.calls),
                  e.caller ? fmt::format(" in {}", LibraryName(*e.caller)) : "",
                  e.errnos.empty() ? "" : " with " + Alternatives(e.errnos), e.reason);
  if (!e.after.empty()) out += "  This happens only if " + ConditionOf(e) + ".\n";
  if (!e.in.empty()) out += fmt::format("  Affected functions: {}.\n", fmt::join(e.in, ", "));
  return out + fmt::format("  {} {}.\n", ResultsInWords(e), LinksToPlans(Alike{&e}));
}

std::string FormatFailedCalls(const Alike& entries) {
  if (entries.empty()) return "";
  std::string out =
      "## After a failed C library call\n\n"
      "Each entry covers the libcmap call in which the failure occurred, and later calls on the "
      "same connection.\nAn entry that names no errno applies to all errnos.\n\n";
  const auto heading_of = [](const Expectation& e) {
    return AsCode(e.clause) + (e.situation.IsUsual() ? "" : ": " + e.situation.Sentence());
  };
  for (const auto& [heading, group] : GroupedBy(entries, heading_of)) {
    out += "### " + heading + "\n\n";
    for (const Expectation* e : group) out += FormatFailedCall(*e);
    out += "\n";
  }
  return out;
}

std::string FormatUndocumented(const Alike& entries) {
  if (entries.empty()) return "";
  std::string out =
      "## Undocumented behaviour\n\n"
      "Each section names a behaviour that the manual pages do not specify, and gives the actual "
      "result and its reason.\n\n";
  const auto result_of = [](const Expectation& e) { return ResultsInWords(e) + e.reason; };
  for (const Clause& clause : ClauseRegister::Get().clauses()) {
    Alike own = entries;
    std::erase_if(own, [&clause](const Expectation* e) { return e->clause != clause.id; });
    if (own.empty()) continue;
    out += "### " + AsCode(clause.id) + "\n\nUnspecified: " + Uncapitalized(clause.text) + "\n\n";
    for (const auto& [key, same] : GroupedBy(own, result_of)) {
      const std::string situations = SituationsInWords(same);
      out +=
          fmt::format("- {}{} {}.\n  Reason: {}\n",
                      situations.empty() ? "" : "Situation: " + situations + ".\n  ",
                      ResultsInWords(*same[0]), LinksToPlans(same), Uncapitalized(same[0]->reason));
    }
    out += "\n";
  }
  return out;
}

}  // namespace

std::string FormatUnderFaults(const KnownFindings& known) {
  // Many reasons differ only in their first sentence, the trigger. Print the rest once.
  using Findings = std::vector<const KnownFinding*>;
  InOrder<std::string, InOrder<std::string, Findings>> by_effect;
  for (const KnownFinding& finding : known.list) {
    const size_t stop = finding.reason.find(". ");
    const size_t end = stop == std::string::npos ? finding.reason.size() : stop + 1;
    const std::string trigger = finding.reason.substr(0, end);
    const std::string effect = finding.reason.substr(end);
    by_effect[effect][trigger].push_back(&finding);
  }
  std::string shared;
  std::string others;
  for (const auto& [effect, triggers] : by_effect) {
    const bool is_shared = !effect.empty() && triggers.size() > 1;
    if (is_shared) {
      shared += "\nAll faults in the following list have this effect: " +
                Uncapitalized(effect.substr(1)) + "\n\n";
    }
    for (const auto& [trigger, findings] : triggers) {
      const Words ids = DistinctTexts(findings, [](const KnownFinding& finding) {
        return AsCode(std::string(finding.id.text()));
      });
      (is_shared ? shared : others) +=
          fmt::format("- {} {}.\n  {}{}\n", fmt::join(ids, ", "), LinksToPlans(findings), trigger,
                      is_shared ? "" : effect);
    }
  }
  return "\n## Findings of sweeps\n\n"
         "`cmapsim sweep` finds these defects by injecting a single fault on the client's host.\n"
         "The id of a finding names the symptom, the function, the fault and the transport, and "
         "`*` matches anything.\n"
         "These defects were observed only in simulation, unless [observed.md](observed.md) says "
         "otherwise.\n" +
         (shared.empty() ? "" : "\n### Findings with a common effect\n" + shared) +
         (others.empty() ? "" : "\n### Other findings\n\n" + others);
}

std::string FormatDepartures(const Expectations& expectations, const ReadTextFn& read) {
  Alike departures;
  Alike failed_calls;
  Alike undocumented;
  for (const Expectation& e : expectations.list())
    (!e.calls.empty() ? failed_calls : IsDeparture(e) ? departures : undocumented).push_back(&e);
  std::string out =
      "<!-- Made by `bazel run //docs:departures` from the expectations: edit those. -->\n"
      "# Departures\n\nThis page lists where " +
      expectations.target +
      " differs from its manual pages, and what it does where they specify nothing.\n"
      "Each entry links to a plan that reproduces it, which you can run with `cmapsim replay`; "
      "cmapsim's tests run all of these plans.\n"
      "`cmapsim explain CLAUSE` shows which part of a manual page a clause comes from.\n\n"
      "A result is a return code or the name of an outcome, written as in an expectations file.\n"
      "`blocked` means that the call never returns, and `no order explains it` means that the "
      "calls are not linearizable.\n"
      "`left:` is followed by the resources that leak, and `told` means that the tracker is "
      "notified.\n\n" +
      FormatViolations(departures, read) + FormatFailedCalls(failed_calls) +
      FormatUndocumented(undocumented);
  while (out.ends_with("\n\n")) out.pop_back();
  return out;
}

}  // namespace report
}  // namespace cmapsim
