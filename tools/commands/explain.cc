// cmapsim explain: explains a clause, a situation or a fault.

#include "conformance/report/explain.h"

#include <poll.h>

#include <cerrno>
#include <csignal>
#include <memory>
#include <string>
#include <vector>

#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/judge/spec/finding_ids.h"
#include "conformance/cluster/judge/spec/known_defects.h"
#include "conformance/cluster/plan/plan_text.h"
#include "conformance/cluster/table/remedies/remedies.h"
#include "conformance/fixed_cases/error_codes.h"
#include "conformance/generate/suite.h"
#include "conformance/programs/judges/judge_program.h"
#include "conformance/properties/properties.h"
#include "conformance/report/terminal/wrap.h"
#include "conformance/search/findings/finding.h"
#include "conformance/spec/clause.h"
#include "conformance/spec/expectations.h"
#include "conformance/spec/situations.h"
#include "conformance/spec/versions.h"
#include "sim/core/match/glob.h"
#include "sim/core/words.h"
#include "sim/plan/corosync/library_functions.h"
#include "sim/plan/fault.h"
#include "sim/plan/yaml/plan_yaml_fault.h"
#include "tools/commands/commands.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/output.h"

namespace cmapsim {
inline namespace tools {
namespace {

// An example fault with a value for each field, which users can copy into a plan.
Fault ExampleFault(std::string_view name) {
  Fault fault;
  const FaultRow& row = *FindFaultRow(name);
  if (!ParseFaultName(name, fault)) {  // for a pattern such as "host.*.errno", pick a call
    fault.kind = row.kind;
    fault.call = row.kind == FaultKind::kHostReady ? LibcCall::poll : LibcCall::recv;
  }
  fault.delay_ns = row.Takes(FaultField::kJump) ? -kHour : row.Takes(FaultField::kFor) ? 0 : kDay;
  fault.size = 16;
  fault.function = *FindLibraryFunction("cmap_get_uint32");
  std::string_view("nodelist.*").copy(fault.key.data(), fault.key.size());
  if (row.Takes(FaultField::kErrno)) {
    const auto documented =
        fault.call == LibcCall::kCount ? std::span<const int>() : DocumentedErrnos(fault.call);
    fault.number = documented.empty() ? EACCES : documented.front();
  }
  if (row.Takes(FaultField::kError)) fault.number = 10;  // CS_ERR_BUSY
  if (row.Takes(FaultField::kRevents)) fault.number = POLLHUP;
  if (row.Takes(FaultField::kSignal)) fault.number = SIGUSR1;
  return fault;
}

std::string ErrnoNames(std::span<const int> errnos) {
  std::string text;
  for (const int error : errnos) text += (text.empty() ? "" : " ") + ErrnoName(error);
  return text;
}

std::string ExplainFault(std::string_view name) {
  const FaultRow& row = *FindFaultRow(name);
  std::string text = std::string(name) + "\n" + std::string(row.sentence) + "\n";
  if (row.Lies()) {
    text += "A correct service never does this; the fault only tests the client's robustness.\n";
  }
  const Fault example = ExampleFault(name);
  if (row.kind == FaultKind::kHostErrno && name == FaultName(example)) {
    text +=
        "\nerrno values in the call's manual page: " + ErrnoNames(DocumentedErrnos(example.call)) +
        "\nother errno values that libqb or corosync translates to error codes: " +
        ErrnoNames(RobustnessErrnos(example.call)) + "\n";
  }
  text += "\nin a plan:\n  faults:\n    - ";
  AppendFault(example, text);
  return text + "\n";
}

// The faults whose names the glob matches.
std::string ListFaults(const Glob& glob) {
  std::string text;
  for (const std::string_view name : FaultNames()) {
    if (!glob.Matches(name)) continue;
    text += std::string(name) + "\n  " + std::string(FindFaultRow(name)->sentence) + "\n";
  }
  return text;
}

// `word`: a kind of finding as a sweep prints it, a glob of them, or the id of a finding.
std::string ListProgramFindings(const std::string& word, const Glob& glob) {
  std::string text;
  for (const FindingKind kind : AllFindingKinds()) {
    const std::string name(FindingKindName(kind));
    if (glob.Matches(name) || (word + "-").starts_with(FileNameOf(name) + "-"))
      text += name + ", a finding in a program\n  " + std::string(FindingKindSentence(kind)) + "\n";
  }
  return text;
}

std::string ExplainRemedy(const RemedyRow& remedy) {
  return std::string(remedy.id) + ", a remedy for a cluster configuration\n  " +
         std::string(remedy.help) + "\n";
}

std::string ListRemedies(const std::string& word, const Glob& glob) {
  std::string text;
  for (const RemedyRow& remedy : RemedyRows()) {
    if (glob.Matches(remedy.id) || remedy.id.starts_with(word + ".") ||
        remedy.id.ends_with("." + word))
      text += ExplainRemedy(remedy);
  }
  return WrapLines(text, 80);
}

// `word`: a glob of clauses, their first part such as "quorum", or the id of a finding.
std::string ListClusterClauses(const std::string& word) {
  constexpr size_t kWidth = 80;
  if (!Glob::Parse(ClauseOfId(word))) return {};
  std::vector<ClusterClause> clauses = ClausesMatching(word);
  if (clauses.empty()) clauses = ClausesMatching(word + ".*");
  std::string text;
  for (const ClusterClause& clause : clauses) {
    text += std::string(clause.id) + ", a cluster clause\n  " + std::string(clause.promise) + "\n";
    if (clauses.size() > 1) continue;
    text += clause.when == JudgedWhen::kAtEnd
                ? "  This clause is checked at the end of the run, when the cluster has had time "
                  "to recover.\n"
                : "  This clause is checked even if the cluster does not recover.\n";
    if (const Clause* const rule = SentenceOfId(word)) {
      text += "\n" + rule->page + ", " + rule->place + ": \"" + rule->sentence + "\"\n  " +
              rule->text + "\n";
    }
    if (const KnownDefect* const known = FindKnownDefect(CorosyncDefects(), word, "")) {
      text += "\nknown in corosync " + VersionWords(known->versions) + "\n  " + known->reason +
              "\n  plan: " + known->evidence.front() + "\n";
    }
    for (const RemedyRow& remedy : RemedyRows()) {
      if (NamesClause(remedy.clauses, clause.id)) text += "\n" + ExplainRemedy(remedy);
    }
    text += "\nto report only findings of this clause:\n  cmapsim cluster --clause=" +
            std::string(clause.id) +
            " PLAN\nto accept such findings, add this to the plan:\n  allow: " +
            std::string(clause.id) + "\n";
  }
  return WrapLines(text, kWidth);
}

std::string ListSteps(const Glob& glob) {
  std::string text;
  for (const StepRow& row : StepRows()) {
    if (!glob.Matches(row.name())) continue;
    text += std::string(row.name()) + ", a step in a cluster plan\n  " + FormatUsage(row) + "\n  " +
            std::string(row.help) + "\n";
  }
  return WrapLines(text, 80);
}

// The message for an unknown word: similar words, and what can be explained.
std::string DescribeUnknownWord(const std::string& word) {
  std::vector<std::string_view> known;
  const std::vector<Clause>& clauses = ClauseRegister::Get().clauses();
  for (const Clause& clause : clauses) {
    // The page "cmap_dispatch(3)" gives the word "cmap_dispatch".
    const std::string_view page = clause.page;
    if (page.find('(') != page.npos) known.push_back(page.substr(0, page.find('(')));
  }
  for (const Clause& clause : clauses) known.push_back(clause.id);
  for (const ClusterClause& clause : ClusterClauses()) known.push_back(clause.id);
  for (const RemedyRow& remedy : RemedyRows()) known.push_back(remedy.id);
  for (const FaultRow& row : FaultTable()) {
    if (row.OfCall()) known.push_back(row.name);
  }
  for (const std::string_view name : FaultNames()) known.push_back(name);
  for (const FindingKind kind : AllFindingKinds()) known.push_back(FindingKindName(kind));
  for (const StepRow& row : StepRows()) known.push_back(row.name());
  for (const std::string_view id : SituationIds()) known.push_back(id);
  for (const Property* property : EveryProperty()) known.push_back(property->name);
  std::string message = "unknown clause, situation or fault " + Quoted(word);
  if (const auto near = NearestWord(word, known)) {
    return message + "; did you mean " + Quoted(*near) + "?";
  }
  std::string within;
  for (const std::string_view id : known) {
    if (id.find(word) != std::string_view::npos) within += "\n  " + std::string(id);
  }
  return message + (within.empty() ? "; `cmapsim explain '*'` lists all names"
                                   : "; these names contain that text:" + within);
}

constexpr std::string_view kAllSituations = "situations";

int Run(const std::string& word) {
  std::string text;
  if (FindFaultRow(word) != nullptr) {
    text = ExplainFault(word);
  } else if (const Clause* const clause = ClauseRegister::Get().Find(word)) {
    std::vector<Property> properties = AllProperties();
    std::ranges::copy(EnumeratedProperties(), std::back_inserter(properties));
    text = ExplainClause(*clause, properties);
  } else if (word == kAllSituations) {
    text = ListSituations();
  } else if (FindSituationRow(word.substr(0, word.find('('))) != nullptr) {
    // An id without parentheses stands for the situation with each parameter.
    const SituationRow* const row = FindSituationRow(word);
    const auto situation = row != nullptr ? Situation(row->situation) : ParseSituation(word);
    if (!situation) return FailWith(situation.error());
    text = ExplainSituation(*situation);
  } else if (const auto glob = Glob::Parse(word); !glob) {
    return FailWith("explain " + word + ": " + glob.error());
  } else if (const auto id = CheckIdGlob(word, nullptr);
             !id && cluster::CheckClauseGlob(word) && ListProperties(*glob).empty()) {
    return FailWith(id.error());
  } else {
    text = ListSteps(*glob) + ListClauses(word) + ListClusterClauses(word) +
           ListRemedies(word, *glob) + ListProgramFindings(word, *glob) + ListFaults(*glob) +
           ListProperties(*glob) + ListSituations(*glob);
    if (text.empty()) return FailWith(DescribeUnknownWord(word));
  }
  if (auto written = WriteText(text); !written) return FailWith(written.error());
  return kConforms;
}

}  // namespace

Command AddExplain(CommandLine& line) {
  auto word = std::make_shared<std::string>();
  CommandLine& explain =
      line.AddSubcommand("explain", "Describe a clause, situation, fault or finding");
  explain
      .AddOption(
          "clause-situation-or-fault", "CLAUSE|SITUATION|FAULT", *word,
          "Name of a clause, situation, fault, finding, property, remedy or cluster step; a glob "
          "or the name of a manual page lists all matches, and \"situations\" lists all situations")
      .Required();
  explain.SetFooter(
      "The exit status is 2 if the name is unknown.\n\n"
      "Examples:\n"
      "  cmapsim explain cmap_dispatch.one\n"
      "  cmapsim explain cmap_set\n"
      "  cmapsim explain 'cmap_get.shortcuts.*'\n"
      "  cmapsim explain deleted_tracker.only\n"
      "  cmapsim explain dispatch/one/one-pending\n"
      "  cmapsim explain quorum.split\n"
      "  cmapsim explain service.reply.delay");
  return {&explain, [word] { return Run(*word); }};
}

}  // namespace tools
}  // namespace cmapsim
