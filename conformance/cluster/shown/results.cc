#include "conformance/cluster/shown/results.h"

#include <fmt/format.h>
#include <sys/utsname.h>

#include <algorithm>
#include <functional>
#include <nlohmann/json.hpp>

#include "conformance/cluster/clauses.h"
#include "conformance/search/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

using Json = nlohmann::ordered_json;

std::string OutcomeLine(const ClusterResults& results) {
  const int64_t expected = std::ranges::count(results.causes, true, &ClusterCause::is_expected);
  const int64_t rare = std::ranges::count(results.causes, true, &ClusterCause::is_by_chance);
  std::string found = Count(results.findings(), "finding");
  if (results.findings() == 0) found = expected + rare == 0 ? "nothing found" : "nothing new found";
  const std::string partial =
      fmt::format("; the end of {} is not judged", Count(results.partial, "run"));
  return found + " in " + Count(results.runs, "run") +
         (expected == 0 ? "" : ", beside " + Count(expected, "known defect")) +
         (rare == 0 ? "" : "; " + Count(rare, "rare finding") + " did not come again") +
         (results.partial == 0 ? "" : partial) +
         (results.trouble.empty() ? "" : "; not complete: " + results.trouble);
}

Json LinesOf(std::string_view text) {
  Json lines = Json::array();
  while (!text.empty()) lines.push_back(TakeTo(text, "\n"));
  return lines;
}

void AddClause(const ClusterResults& results, std::string_view clause, Json& target) {
  const ClauseRuns runs = results.RunsOf(clause);
  const bool fails = runs.failing > 0;
  const ClusterCause* cause = nullptr;
  for (const ClusterCause& one : results.causes) {
    if (ClauseOfId(one.id) == clause && (cause == nullptr || !cause->counts())) cause = &one;
  }
  const char* const compatible = fails && cause->counts() ? "fail"
                                 : runs.judged > 0        ? "pass"
                                                          : "not reached";
  const char* const verdict = fails && !cause->counts() ? "expected fail" : compatible;
  target["results"].push_back({{"clause", clause},
                               {"property", "cluster"},
                               {"verdict", verdict},
                               {"compatible", compatible},
                               {"cases", runs.judged},
                               {"detail", fails ? cause->detail : runs.why},
                               {"plan", fails ? Json(cause->path) : Json()}});
  target["situations"].push_back({{"clause", clause},
                                  {"situation", "cluster"},
                                  {"verdict", verdict},
                                  {"compatible", compatible},
                                  {"cases", runs.judged},
                                  {"failing", runs.failing},
                                  {"outcomes", Json::object()}});
}

Json JsonOfId(const ClusterCause& cause) {
  const auto runs = [](const Repeats& repeats) {
    return Json{{"runs", repeats.runs}, {"showing", repeats.showing}};
  };
  return {{"id", cause.id},
          {"known", cause.known.empty() ? Json() : Json(cause.known)},
          {"expected", cause.is_expected},
          {"fixed_plans", cause.fixed_plans},
          {"repeats", runs(cause.repeats)},
          {"on_baseline", runs(cause.on_baseline)}};
}

}  // namespace

std::vector<ClauseResult> ClusterResults::AddRun(const ClusterTrace& trace) {
  std::vector<ClauseResult> results = ResultsOfClauses(trace, glob);
  ++runs;
  partial += ResultsOfClauses(trace, "members.return").at(0).is_judged() ? 0 : 1;
  skipped += VerdictOfRun(results) == Verdict::kSkipped ? 1 : 0;
  for (const ClauseResult& result : results) {
    ClauseRuns& sum = clauses[result.clause];
    sum.failing += result.verdict == Verdict::kFail ? 1 : 0;
    sum.judged += result.is_judged() ? 1 : 0;
    if (!result.is_judged()) sum.why = result.why;
  }
  return results;
}

ClauseRuns ClusterResults::RunsOf(std::string_view clause) const {
  return clauses.contains(clause) ? clauses.at(clause) : ClauseRuns{.why = trouble};
}

int64_t ClusterResults::findings() const {
  return std::ranges::count_if(causes, &ClusterCause::counts);
}

std::vector<std::string> FormatSelectedClauses(const ClusterResults& results) {
  std::vector<std::string> lines;
  if (results.glob == "*") return lines;
  for (const auto& [clause, runs] : results.clauses) {
    lines.push_back(fmt::format("{}: broken in {} of {}", SelectedId(clause, results.glob),
                                runs.failing, Count(runs.judged, "run")));
    if (runs.judged < results.runs)
      lines.back() +=
          fmt::format("; not judged in {} more, as when {}", results.runs - runs.judged, runs.why);
  }
  return lines;
}

std::string FormatClusterResults(const ClusterResults& results) {
  std::string text = fmt::format("corosync {}: {}\n", results.version, results.daemon);
  // What counts stands last, beside the outcome.
  std::vector<ClusterCause> causes = results.causes;
  std::ranges::stable_sort(causes, std::less(), &ClusterCause::counts);
  for (const ClusterCause& cause : causes) {
    text += fmt::format("\n{}, in {}\n  {}\n", cause.id, Count(cause.runs, "run"), cause.detail);
    if (!cause.known.empty()) text += "  known: " + cause.known + "\n";
    if (cause.is_by_chance) {
      text +=
          fmt::format("  rare: it does not count, since none of {} with other delays shows it\n",
                      Count(cause.repeats.runs, "run"));
    }
    for (const std::string& line : cause.report) text += "  > " + line + "\n";
    text += "  replay: " + cause.replay + "\n";
    if (cause.counts() && !cause.debug.empty()) text += "  debug: " + cause.debug + "\n";
  }
  text += "\nagain: " + results.command + "\n";
  for (const std::string& line : FormatSelectedClauses(results)) text += line + "\n";
  return text + OutcomeLine(results) + "\n";
}

std::string FormatClusterJson(const ClusterResults& results) {
  utsname machine = {};
  uname(&machine);
  const Json file = {{"role", "corosync"},
                     {"path", results.daemon},
                     {"version", results.version},
                     {"sha256", results.sha256}};
  Json target = {
      {"format", 1},
      {"target",
       {{"name", "cluster"},
        {"library", results.daemon},
        {"sha256", results.sha256},
        {"version", results.version},
        {"service", "cluster"},
        {"transport", "shm"}}},
      {"seed", results.seed},
      {"cases", results.runs},
      {"trouble", results.trouble.empty() ? Json() : Json(results.trouble)},
      {"summary", {{"outcome", OutcomeLine(results)}, {"status", results.status}}},
      {"identity",
       {{"cmapsim", results.cmapsim},
        {"kernel", fmt::format("{} {} {}", machine.sysname, machine.release, machine.machine)},
        {"command", results.command},
        {"files", Json::array({file})}}}};
  for (const char* const list : {"results", "situations", "causes", "plans", "lacking", "ids"}) {
    target[list] = Json::array();
  }
  for (const ClusterClause& clause : ClausesMatching(results.glob))
    AddClause(results, clause.id, target);
  for (const ClusterCause& cause : results.causes) {
    const std::string_view clause = ClauseOfId(cause.id);
    target["causes"].push_back({{"clause", clause},
                                {"situation", cause.id},
                                {"cases", cause.runs},
                                {"of", results.runs},
                                {"detail", cause.detail},
                                {"also", Json::array()}});
    target["plans"].push_back({{"plan", cause.path},
                               {"clauses", Json::array({cause.id})},
                               {"text", cause.plan},
                               {"replay", cause.replay},
                               {"trace", LinesOf(cause.trace)},
                               {"c_program", nullptr}});
    target["ids"].push_back(JsonOfId(cause));
  }
  for (const auto& [id, repeats] : results.absent) {
    ClusterCause cause;
    cause.id = id;
    cause.repeats = repeats;
    target["ids"].push_back(JsonOfId(cause));
  }
  target["fixed_plans"] = results.fixed_plans;
  if (!results.baseline_sha256.empty()) target["baseline_sha256"] = results.baseline_sha256;
  return Json::array({target}).dump(1, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace cluster
}  // namespace cmapsim
