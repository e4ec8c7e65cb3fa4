#include "conformance/report/results/program_results.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>
#include <span>

#include "conformance/programs/lines.h"
#include "conformance/report/junit.h"
#include "conformance/report/results/identity_json.h"
#include "conformance/targets/replay_command.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "sim/trace/line.h"

namespace cmapsim::inline report {
namespace {

using Json = nlohmann::ordered_json;

Json TextOrNull(const std::string& text) { return text.empty() ? Json() : Json(text); }

Json JsonOf(const ProgramCause& cause) {
  return {{"kind", FindingKindName(cause.finding.kind)},
          {"detail", cause.finding.detail},
          {"call", TextOrNull(cause.site.function)},
          {"from", TextOrNull(cause.site.program)},
          {"faults", cause.faults},
          {"runs", cause.count()},
          {"repeated", cause.repeated}};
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

Json JsonOf(const ToldCause& told, const ProgramCommand& command) {
  Json object = {{"id", told.id}};
  object.update(JsonOf(told.cause));
  object["known"] = TextOrNull(told.known);
  object["folder"] = TextOrNull(told.folder);
  object["sentence"] = FindingKindSentence(told.cause.finding.kind);
  object["plan"] = FormatPlan(told.cause.plan);
  object["again"] = command.cmapsim + " run --plan=" +
                    (told.folder.empty() ? "plan.yaml" : AbsoluteWord(told.folder + "/plan.yaml")) +
                    command.run_words + " -- " + command.TextAnywhere();
  object["output"] = OutputToShow(told.cause);
  object["trace"] = LinesToShow(told.cause.run.trace);
  return object;
}

size_t CountFresh(const std::vector<ToldCause>& findings) {
  size_t fresh = 0;
  for (const ToldCause& told : findings) fresh += told.known.empty() ? 1 : 0;
  return fresh;
}

std::string Failure(const ToldCause& told) {
  std::string evidence;
  for (const auto& [fault, runs] : told.cause.faults) {
    evidence += "fault: " + fault + ", in " + std::to_string(runs) + " runs\n";
  }
  if (!told.cause.site.function.empty()) evidence += "call: " + told.cause.site.function + "\n";
  if (!told.folder.empty()) evidence += "folder: " + told.folder + "\n";
  return fmt::format("      <failure message=\"{}\" type=\"{}\">{}</failure>\n",
                     XmlText(told.cause.finding.detail), XmlText(told.id), XmlText(evidence));
}

std::string Case(const std::string& suite, std::string_view name, const std::string& inside) {
  std::string text =
      fmt::format("    <testcase classname=\"{}\" name=\"{}\"", XmlText(suite), XmlText(name));
  return text + (inside.empty() ? "/>\n" : ">\n" + inside + "    </testcase>\n");
}

}  // namespace

std::string FormatProgramJson(const ProgramResults& results) {
  Json findings = Json::array();
  for (const ToldCause& told : results.findings) findings.push_back(JsonOf(told, results.command));
  Json of_libraries = Json::array();
  for (const ProgramCause& cause : results.of_libraries) {
    Json object = JsonOf(cause);
    object["reason"] = cause.finding.library;
    of_libraries.push_back(std::move(object));
  }
  Json counts = Json::object();
  for (const auto& [name, count] : results.counts) counts[name] = count;
  const size_t fresh = CountFresh(results.findings);
  // An array, like the results of a check, so that users can join results of several programs or
  // shards.
  const Json array = {{{"identity", IdentityJson(results.identity)},
                       {"summary",
                        {{"outcome", results.outcome},
                         {"status", results.status},
                         {"findings", fresh},
                         {"known", results.findings.size() - fresh}}},
                       {"search", results.search},
                       {"program", results.program},
                       {"counts", std::move(counts)},
                       {"notes", results.notes},
                       {"trouble", TextOrNull(results.trouble)},
                       {"findings", std::move(findings)},
                       {"of_libraries", std::move(of_libraries)},
                       {"wall", {{"search_ms", std::llround(results.seconds * 1000)}}}}};
  return array.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

std::string FormatProgramJunit(const ProgramResults& results) {
  const std::string& path = results.program.front();
  const std::string suite = path.substr(path.rfind('/') + 1) + "." + results.search;
  std::string cases;
  size_t failures = 0;
  for (const FindingKind kind : AllFindingKinds()) {
    std::string inside;
    for (const ToldCause& told : results.findings) {
      if (told.cause.finding.kind == kind && told.known.empty()) inside += Failure(told);
    }
    failures += inside.empty() ? 0 : 1;
    cases += Case(suite, FindingKindName(kind), inside);
  }
  const bool error = !results.trouble.empty();
  cases += Case(suite, "complete",
                error ? fmt::format("      <error message=\"{}\" type=\"not complete\"/>\n",
                                    XmlText(results.trouble))
                      : "");
  std::string text = fmt::format(
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"cmapsim\">\n"
      "  <testsuite name=\"{}\" tests=\"{}\" failures=\"{}\" errors=\"{}\" skipped=\"0\" "
      "time=\"{:.3f}\">\n    <properties>\n",
      XmlText(suite), AllFindingKinds().size() + 1, failures, error ? 1 : 0, results.seconds);
  text += IdentityProperties(results.identity);
  for (const auto& [name, count] : results.counts) {
    text += JunitProperty(name, std::to_string(count));
  }
  return text + "    </properties>\n" + cases + "  </testsuite>\n</testsuites>\n";
}

}  // namespace cmapsim::report
