#include "conformance/cluster/shown/results.h"

#include <fmt/format.h>
#include <sys/utsname.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "conformance/cluster/clauses.h"
#include "conformance/search/lists.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

using Json = nlohmann::ordered_json;

std::string OutcomeLine(const ClusterResults& results) {
  const std::string found =
      results.causes.empty() ? "nothing found" : Count(std::ssize(results.causes), "finding");
  const std::string partial =
      fmt::format("; the end of {} is not judged", Count(results.partial, "run"));
  return found + " in " + Count(results.runs, "run") + (results.partial == 0 ? "" : partial) +
         (results.trouble.empty() ? "" : "; not complete: " + results.trouble);
}

Json LinesOf(std::string_view text) {
  Json lines = Json::array();
  while (!text.empty()) lines.push_back(TakeTo(text, "\n"));
  return lines;
}

void AddClause(const ClusterResults& results, const std::string& clause, Json& target) {
  const auto failing = results.failing.find(clause);
  const bool fails = failing != results.failing.end();
  const auto cause = std::ranges::find(results.causes, clause,
                                       [](const ClusterCause& one) { return ClauseOfId(one.id); });
  const char* const verdict = fails ? "fail" : "pass";
  target["results"].push_back({{"clause", clause},
                               {"property", "cluster"},
                               {"verdict", verdict},
                               {"compatible", verdict},
                               {"cases", results.runs},
                               {"detail", fails ? cause->detail : ""},
                               {"plan", fails ? Json(cause->path) : Json()}});
  target["situations"].push_back({{"clause", clause},
                                  {"situation", "cluster"},
                                  {"verdict", verdict},
                                  {"compatible", verdict},
                                  {"cases", results.runs},
                                  {"failing", fails ? failing->second : 0},
                                  {"outcomes", Json::object()}});
}

}  // namespace

std::string FormatClusterResults(const ClusterResults& results) {
  std::string text = fmt::format("corosync {}: {}\n", results.version, results.daemon);
  for (const ClusterCause& cause : results.causes) {
    text += fmt::format("\n{}, in {}\n  {}\n", cause.id, Count(cause.runs, "run"), cause.detail);
    for (const std::string& line : cause.report) text += "  > " + line + "\n";
    text += "  replay: " + cause.replay + "\n";
  }
  return text + "\nagain: " + results.command + "\n" + OutcomeLine(results) + "\n";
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
  for (const char* const list : {"results", "situations", "causes", "plans", "lacking"}) {
    target[list] = Json::array();
  }
  for (const std::string& clause : results.clauses) AddClause(results, clause, target);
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
  }
  return Json::array({target}).dump(1, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace cluster
}  // namespace cmapsim
