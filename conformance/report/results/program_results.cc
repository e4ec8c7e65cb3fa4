#include "conformance/report/results/program_results.h"

#include <algorithm>
#include <cmath>
#include <span>

#include "conformance/programs/findings/source_places.h"
#include "conformance/programs/lines.h"
#include "conformance/report/junit.h"
#include "conformance/report/results/result_file.h"
#include "conformance/targets/replay_command.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "sim/trace/line.h"

namespace cmapsim {
inline namespace report {
namespace {

RecordedCause RecordOf(const ProgramCause& cause) {
  return {.kind = std::string(FindingKindName(cause.finding.kind)),
          .detail = cause.detail,
          .call = cause.site.function,
          .from = cause.site.program,
          .faults = {cause.faults.begin(), cause.faults.end()},
          .runs = cause.runs,
          .repeated = cause.repeated};
}

// The calls and callbacks around the last fault, or before the end if none struck.
std::vector<std::string> LinesToShow(std::string_view trace) {
  constexpr size_t kBefore = 40;
  constexpr size_t kMost = 100;
  std::vector<std::string_view> lines;
  size_t struck = SIZE_MAX;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.mark == '*') struck = lines.size();
    if (line.mark != 0 && line.mark != '|') lines.push_back(line.text);
  }
  struck = std::min(struck, lines.size());
  const std::span<const std::string_view> rest =
      std::span(lines).subspan(struck - std::min(struck, kBefore));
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

RecordedFinding RecordOf(const ProgramCause& cause, const ProgramCommand& command) {
  const std::string plan =
      cause.path.empty() ? "plan.yaml" : AbsoluteWord(cause.path + "/plan.yaml");
  return {.id = cause.id,
          .cause = RecordOf(cause),
          .known = cause.known,
          .folder = cause.path,
          .sentence = std::string(FindingKindSentence(cause.finding.kind)),
          .plan = FormatPlan(cause.plan),
          .again = command.cmapsim + " run --plan=" + plan + BoundOptionsFor(cause) +
                   command.run_words + " -- " + command.TextAnywhere(),
          .output = OutputToShow(cause),
          .trace = LinesToShow(cause.run.trace),
          .injected_in = TextOfPlace(WhereInjected(cause)),
          .wrong_in = TextOfPlace(WhereWrong(cause)),
          .debug = cause.path.empty() ? "" : DebugCommandFor(cause, command, cause.path)};
}

std::string Failure(const ProgramCause& cause) {
  std::string evidence;
  for (const auto& [fault, runs] : cause.faults) {
    evidence += "fault: " + fault + ", in " + std::to_string(runs) + " runs\n";
  }
  if (!cause.site.function.empty()) evidence += "call: " + cause.site.function + "\n";
  if (const std::string place = TextOfPlace(WhereInjected(cause)); !place.empty())
    evidence += "injected in: " + place + "\n";
  if (const std::string place = TextOfPlace(WhereWrong(cause)); !place.empty())
    evidence += "wrong in: " + place + "\n";
  if (!cause.path.empty()) evidence += "directory: " + cause.path + "\n";
  return JunitElement("failure", {{"message", cause.detail}, {"type", cause.id}}, evidence);
}

}  // namespace

std::string FormatProgramJson(const ProgramResults& results) {
  RecordedSearch search = {.identity = results.identity,
                           .outcome = {results.status, results.outcome},
                           .search = results.search,
                           .program = results.program,
                           .counts = results.counts,
                           .notes = results.notes,
                           .trouble = results.trouble,
                           .search_ms = std::llround(results.seconds * 1000)};
  for (const ProgramCause& cause : results.findings) {
    search.findings.push_back(RecordOf(cause, results.command));
  }
  for (const ProgramCause& cause : results.of_libraries) {
    search.of_libraries.push_back({RecordOf(cause), std::string(cause.finding.library)});
  }
  return FormatJson(search);
}

std::string FormatProgramJunit(const ProgramResults& results) {
  const std::string& path = results.program.front();
  const std::string name = path.substr(path.rfind('/') + 1) + "." + results.search;
  JunitSuite suite(name, name);
  suite.AddIdentity(results.identity);
  for (const auto& [what, count] : results.counts) suite.AddProperty(what, std::to_string(count));
  for (const FindingKind kind : AllFindingKinds()) {
    std::string failures;
    for (const ProgramCause& cause : results.findings) {
      if (cause.finding.kind == kind && cause.known.empty()) failures += Failure(cause);
    }
    suite.AddCase(std::string(FindingKindName(kind)), failures);
  }
  const std::string error =
      JunitElement("error", {{"message", results.trouble}, {"type", "not complete"}});
  suite.AddCase("complete", results.trouble.empty() ? "" : error);
  return JunitDocument(suite.Text(results.seconds));
}

}  // namespace report
}  // namespace cmapsim
