#include "conformance/report/results/json.h"

#include <nlohmann/json.hpp>

#include "conformance/judge/parts.h"
#include "conformance/report/counts.h"
#include "conformance/report/results/identity_json.h"
#include "conformance/report/results/result_format.h"

namespace cmapsim::inline report {
namespace {

using Json = nlohmann::ordered_json;

Json JsonOf(const TargetInfo& target) {
  return {{"name", target.name},
          {"library", target.library},
          {"sha256", target.library_sha256},
          {"version", target.version},
          {"service", target.service},
          {"transport", target.transport == Transport::kShm ? "shm" : "socket"},
          {"calls_without_row", target.calls_without_row},
          {"not_offered", target.not_offered}};
}

Json JsonOf(const Result& result) {
  std::string detail = result.detail;
  if (!result.reason.empty()) detail += " (known: " + result.reason + ")";
  Json object = {{"clause", result.clause},
                 {"property", result.property},
                 {"verdict", VerdictName(result.verdict)},
                 {"compatible", VerdictName(result.compatible)},
                 {"cases", result.cases},
                 {"situation", result.situation.Id()},
                 {"detail", std::move(detail)},
                 {"plan", result.plan.empty() ? Json() : Json(result.plan)}};
  if (!result.outcome.empty()) object["outcome"] = result.outcome;
  const std::vector<std::string>& parts = PartsOf(result.clause);
  if (result.property.empty() || parts.empty()) return object;
  Json counts = Json::object();
  for (size_t i = 0; i < parts.size(); ++i) {
    counts[parts[i]] = i < result.parts.size() ? result.parts[i] : 0;
  }
  object["parts"] = std::move(counts);
  return object;
}

Json JsonOf(const SituationMet& met) {
  Json outcomes = Json::object();
  for (const OutcomeTally& one : met.tally.outcomes) outcomes[one.outcome] = one.cases;
  Json object = {{"clause", met.clause},
                 {"situation", met.tally.situation.Id()},
                 {"verdict", VerdictName(met.tally.documented)},
                 {"compatible", VerdictName(met.tally.compatible)},
                 {"cases", met.tally.cases},
                 {"failing", met.tally.failing},
                 {"outcomes", std::move(outcomes)}};
  if (!met.known.empty()) object["known"] = met.known;
  if (met.mended) object["mended"] = true;
  return object;
}

Json JsonOf(const Cause& cause) {
  return {{"clause", cause.clause},     {"situation", cause.situation.Id()},
          {"cases", cause.cases},       {"of", cause.of},
          {"detail", cause.detail},     {"plan", cause.plan.empty() ? Json() : Json(cause.plan)},
          {"property", cause.property}, {"also", cause.also}};
}

Json JsonOf(const Lacking& one) {
  return {{"clause", one.clause}, {"cases", one.cases}, {"parts", one.parts}};
}

Json JsonOf(const PlanTrace& one) {
  return {{"plan", one.plan}, {"digest", one.digest}, {"trace", one.lines}};
}

Json JsonOf(const ShownPlan& one) {
  return {
      {"plan", one.plan},   {"clauses", one.clauses},
      {"text", one.text},   {"replay", one.replay},
      {"trace", one.trace}, {"c_program", one.c_program.empty() ? Json() : Json(one.c_program)}};
}

template <typename T>
Json JsonOf(const std::vector<T>& list) {
  Json array = Json::array();
  for (const T& one : list) array.push_back(JsonOf(one));
  return array;
}

Json JsonOf(const VerdictCounts& counts) {
  Json object = Json::object();
  for (const Verdict verdict : kAllVerdicts) {
    object[std::string(VerdictName(verdict))] = counts[verdict];
  }
  return object;
}

Json JsonOf(const TargetReport& report, const Asking& asking, const Identity& identity,
            const ReadTextFn& read) {
  VerdictCounts documented;
  VerdictCounts compatible;
  for (const Result& result : report.results) {
    ++documented[result.verdict];
    ++compatible[result.compatible];
  }
  const Outcome outcome = OutcomeOf({report}, asking);
  return {{"format", kResultFormat},
          {"identity", IdentityJson(identity)},
          {"summary",
           {{"outcome", outcome.line},
            {"status", outcome.status},
            {"failing", report.causes.size()},
            {"cases", report.cases}}},
          {"target", JsonOf(report.target)},
          {"seed", report.seed},
          {"claims_compatibility", report.claims_compatibility},
          {"outcome", outcome.line},
          {"lacking", JsonOf(report.lacking)},
          {"cases", report.cases},
          {"cases_steered", report.cases_steered},
          {"cases_left_out", report.cases_left_out},
          {"trouble", report.trouble.empty() ? Json() : Json(report.trouble)},
          {"results", JsonOf(report.results)},
          {"situations", JsonOf(report.situations)},
          {"causes", JsonOf(report.causes)},
          {"traces", JsonOf(report.traces)},
          {"plans", JsonOf(ShownPlans(report, read))},
          {"counts", JsonOf(documented)},
          {"compatible_counts", JsonOf(compatible)},
          {"wall",
           {{"search_ms", report.search_time.count()}, {"shrink_ms", report.shrink_time.count()}}}};
}

}  // namespace

std::string FormatJson(const std::vector<TargetReport>& reports, const Asking& asking,
                       const Identity& identity, const ReadTextFn& read) {
  Json array = Json::array();
  for (const TargetReport& report : reports) {
    array.push_back(JsonOf(report, asking, identity, read));
  }
  // Bytes that are not UTF-8, for example in a path, must not spoil a report.
  return array.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace cmapsim::report
