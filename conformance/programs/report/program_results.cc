#include "conformance/programs/report/program_results.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <span>

#include "conformance/programs/findings/source_places.h"
#include "conformance/programs/runs/lines.h"
#include "conformance/report/junit.h"
#include "conformance/sweep/report.h"
#include "conformance/targets/replay_command.h"
#include "sim/core/lists.h"
#include "sim/plan/trace/line.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace report {
namespace {

// The calls and callbacks around the last fault, or before the end if there was none.
std::vector<std::string> LinesToShow(std::string_view trace) {
  constexpr size_t kBefore = 40;
  constexpr size_t kMost = 100;
  std::vector<std::string_view> lines;
  size_t injected = SIZE_MAX;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.mark == '*') injected = lines.size();
    if (line.mark != 0 && line.mark != '|') lines.push_back(line.text);
  }
  injected = std::min(injected, lines.size());
  const std::span<const std::string_view> rest =
      std::span(lines).subspan(injected - std::min(injected, kBefore));
  const auto shown = rest.first(std::min(rest.size(), kMost));
  return {shown.begin(), shown.end()};
}

std::string OutputToShow(const ProgramCause& cause) {
  constexpr size_t kMost = 4000;
  const auto differ = [](const std::string& usual, const std::string& now) {
    return usual == now ? "" : DiffOf(usual, now);
  };
  const std::string text = differ(cause.baseline.output, cause.run.output) +
                           differ(cause.baseline.errors, cause.run.errors);
  if (text.empty()) return {};
  return "--- without the fault\n+++ with it\n" + text.substr(0, kMost) +
         (text.size() > kMost ? " ...\n" : "");
}

CauseTexts TextsOfCause(const ProgramCause& cause, const ProgramCommand& command) {
  const std::string plan =
      cause.path.empty() ? "plan.yaml" : AbsoluteWord(cause.path + "/plan.yaml");
  return {.sentence = std::string(FindingKindSentence(cause.finding.kind)),
          .plan = FormatGeneratedPlan(cause.plan),
          .again = command.cmapsim + " run --plan=" + plan + BoundOptionsFor(cause) +
                   command.run_words + " -- " + command.TextAnywhere(),
          .output = OutputToShow(cause),
          .trace = LinesToShow(cause.run.trace),
          .injected_in = TextOfPlace(WhereInjected(cause)),
          .wrong_in = TextOfPlace(WhereWrong(cause)),
          .debug = cause.path.empty() ? "" : DebugCommandFor(cause, command, cause.path)};
}

std::string JunitFailureOf(const ProgramCause& finding) {
  std::string evidence;
  for (const auto& [fault, runs] : finding.faults) {
    evidence += "fault: " + fault + ", in " + Count(runs, "run") + "\n";
  }
  const std::pair<const char*, std::string> facts[] = {
      {"call", finding.site.function},
      {"injected in", finding.texts.injected_in},
      {"misbehaves in", finding.texts.wrong_in},
      {"note", finding.needs_unsent_reply ? kUnsentReply : ""},
      {"directory", finding.path},
      {"again", finding.texts.again}};
  for (const auto& [label, text] : facts) {
    if (!text.empty()) evidence += fmt::format("{}: {}\n", label, text);
  }
  return JunitElement("failure", {{"message", finding.detail}, {"type", finding.id}}, evidence);
}

}  // namespace

void RecordCauses(const SortedCauses& sorted, const ProgramCommand& command,
                  RecordedSearch& search) {
  search.findings = sorted.causes;
  search.of_libraries = sorted.of_libraries;
  for (ProgramCause& cause : search.findings) {
    cause.texts = TextsOfCause(cause, command);
    if (search.identity.shard.count == 1) cause.keys.clear();
  }
}

void RecordShare(const ProgramShare& share, const KnownFindings& known, RecordedSearch& search) {
  search.share = {share};
  for (const KnownFinding& entry : known.list)
    search.share.known.push_back({entry.id.text(), entry.reason});
  for (const KnownInFunction& entry : known.in_functions)
    search.share.known.push_back({entry.id, entry.reason, entry.calling_function});
}

void RecordSweep(const LibrarySweepReport& report, const TargetInfo& target,
                 RecordedSearch& search) {
  for (const auto& [id, found] : report.found) {
    ProgramCause& cause = search.findings.emplace_back();
    static_cast<Finding&>(cause) = found;
    cause.kind = WithoutErrors(found);
    cause.faults = {{FaultsText(found.plan.faults), found.runs}};
    cause.texts = {.plan = FormatGeneratedPlan(found.plan),
                   .again = ReplayCommand(target, found.path.empty() ? "plan.yaml" : found.path),
                   .debug = found.debug};
    ProgramCause& part = search.share.causes.emplace_back();
    part.key = id;
    // This rank makes the merge of shards take the shortest plan as the example, and of several
    // such plans the first.
    part.rank = found.rank << 32 | found.unit;
  }
}

NamedCounts CountsOfSweep(const SweepResult& swept, int64_t not_in_sample) {
  return {{"points", swept.singles.points},
          {"faults", swept.singles.faults},
          {"not_in_sample", not_in_sample},
          {"runs", swept.singles.runs},
          {"struck", swept.singles.taken},
          {"left_out", swept.singles.left_out + swept.pairs.left_out},
          {"pairs", swept.pairs.faults},
          {"pairs_struck", swept.pairs.taken},
          {"not_judged", swept.singles.not_judged + swept.pairs.not_judged}};
}

int64_t CountIn(const NamedCounts& counts, std::string_view name) {
  const auto at = std::ranges::find(counts, name, &NamedCounts::value_type::first);
  return at == counts.end() ? 0 : at->second;
}

std::string WhyNotComplete(const RecordedSearch& search) {
  if (!search.problem.empty()) return search.problem;
  if (search.lacks_faults) return "some faults were not injected";
  const int64_t not_judged = CountIn(search.counts, "not_judged");
  return not_judged > 0 ? Count(not_judged, "run") + " could not be judged" : "";
}

Outcome OutcomeOf(const RecordedSearch& search, bool with_problem) {
  size_t fresh = 0;
  std::set<std::string_view> kinds;
  for (const ProgramCause& finding : search.findings) {
    if (!finding.known.empty()) continue;
    ++fresh;
    kinds.insert(finding.kind);
  }
  std::string line = fresh == 0 ? "no finding"
                     : search.concerns_library
                         ? Count(kinds.size(), "finding") + " in " + Count(fresh, "plan")
                         : Count(fresh, "finding");
  if (const int64_t others = CountIn(search.counts, "not_in_sample"); others > 0) {
    const int64_t faults = CountIn(search.counts, "faults");
    line +=
        fmt::format(" in a sample: {} of {} faults were tried; use --every-point to try them all",
                    faults, faults + others);
  }
  const std::string why_not = WhyNotComplete(search);
  if (!search.problem.empty()) {
    line += "; not complete" + (with_problem ? ": " + search.problem : "");
  } else if (fresh == 0 && !why_not.empty()) {
    line += "; not complete: " + why_not;
  }
  return {ExitStatusOf(fresh > 0, why_not.empty()), line};
}

RecordedSearch Concluded(RecordedSearch record) {
  record.identity.shard.unfinished = record.problem;
  record.outcome = OutcomeOf(record);
  return record;
}

std::string SuiteOfSearch(const RecordedSearch& search) {
  const std::string& path = search.program.front();
  const std::string name = path.substr(path.rfind('/') + 1) + "." + search.search;
  JunitSuite suite(name, name);
  suite.AddIdentity(search.identity);
  for (const auto& [what, count] : search.counts) suite.AddProperty(what, std::to_string(count));
  // A library's findings share one JUnit case, because their kinds are not known beforehand.
  InOrder<std::string, std::string> cases = {{"findings", ""}};
  if (!search.concerns_library) {
    cases.clear();
    for (const FindingKind kind : AllFindingKinds()) cases.emplace_back(FindingKindName(kind), "");
  }
  for (const ProgramCause& finding : search.findings) {
    if (finding.known.empty())
      cases[search.concerns_library ? "findings" : finding.kind] += JunitFailureOf(finding);
  }
  for (const auto& [kind, failures] : cases) suite.AddCase(kind, failures);
  suite.AddCompleteness(WhyNotComplete(search));
  return suite.Text(static_cast<double>(search.search_ms) / 1000);
}

}  // namespace report
}  // namespace cmapsim
