#include "conformance/report/record/report_data.h"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <string_view>
#include <utility>

#include "conformance/report/record/check_fields.h"
#include "conformance/report/record/known_departures.h"
#include "conformance/spec/clause.h"
#include "conformance/spec/situations.h"
#include "sim/core/match/glob.h"
#include "sim/core/text.h"
#include "sim/plan/operations.h"

namespace cmapsim {
inline namespace report {
namespace {

using Json = nlohmann::ordered_json;

constexpr size_t kMostDetail = 600;

// Shortens a text. The result file has the rest.
std::string ShortenDetail(const std::string& text) {
  return text.size() <= kMostDetail ? text : text.substr(0, kMostDetail) + " ...";
}

// The priority of a plan's text in the page. Plans of failures come first.
enum class Priority : uint8_t { kFails, kDeparts, kPasses };
constexpr Priority kPriorities[] = {Priority::kFails, Priority::kDeparts, Priority::kPasses};

Priority PriorityOf(const RecordedCheck& target, const Result& clause) {
  if (IsBad(target, clause)) return Priority::kFails;
  return Passes(clause) ? Priority::kPasses : Priority::kDeparts;
}

// Stores each text once, because several clauses and targets share it.
class Texts {
 public:
  // Returns the number of the text. -1: the text is empty, or there is no space for it.
  int64_t Add(Json text) {
    if (text.empty() || (text.is_string() && text.get_ref<const std::string&>().empty())) return -1;
    const std::string key = text.dump(-1, ' ', false, Json::error_handler_t::replace);
    const auto at = numbers_.find(key);
    if (at != numbers_.end()) return at->second;
    if (key.size() > left_) return -1;
    left_ -= key.size();
    const auto number = static_cast<int64_t>(all_.size());
    numbers_.emplace(key, number);
    all_.push_back(std::move(text));
    return number;
  }
  Json Take() { return std::move(all_); }

 private:
  size_t left_ = kMostPlanBytes;
  std::map<std::string, int64_t> numbers_;
  Json all_ = Json::array();
};

class Data {
 public:
  Data(const std::vector<ShownTarget>& targets, Json programs) : programs_(std::move(programs)) {
    for (const auto& [file, record] : targets)
      columns_.push_back({file, record, ClausesOf(*record)});
  }

  Json Make() {
    AddClauses();
    AddSituations();
    for (const Priority priority : kPriorities) AddPlans(priority);
    Json targets = Json::array();
    for (const Column& column : columns_) targets.push_back(JsonOf(column));
    Json clauses = Json::array();
    for (const std::string& id : order_) clauses.push_back(std::move(clauses_[id]));
    Json sentences = Json::object();
    for (const std::string& id : situations_) sentences[id] = SentenceOfSituation(id);
    return {{"targets", std::move(targets)},      {"clauses", std::move(clauses)},
            {"programs", std::move(programs_)},   {"situations", std::move(sentences)},
            {"operations", ActorsOfOperations()}, {"texts", texts_.Take()},
            {"departures", KnownDepartures()}};
  }

 private:
  struct Column {
    std::string file;
    const RecordedCheck* report;
    std::vector<ClauseResults> clauses;
  };

  // Lists the operations that are no calls of libcmap, and who carries them out.
  static Json ActorsOfOperations() {
    Json places = Json::object();
    for (const OperationRow& row : kOperations) {
      if ((row.traits & op_trait::kOfLibrary) != 0) continue;
      const bool of_service =
          row.effect == OpEffect::kOfService || row.effect == OpEffect::kOfCluster;
      places[std::string(row.name)] = of_service ? "service" : "client";
    }
    return places;
  }

  [[nodiscard]] Json KnownDepartures() const {
    std::vector<const TargetReport*> reports;
    for (const Column& column : columns_) reports.push_back(column.report);
    const std::vector<KnownDeparture> departures = KnownDeparturesOf(reports);
    Json list = Json::array();
    for (const KnownDeparture& one : departures) {
      if (one.is_derived) continue;
      list.push_back({{"clause", one.clause},
                      {"harm", one.harm == Harm::kOther ? "" : HarmName(one.harm)},
                      {"situation", one.situation},
                      {"reason", ShortenDetail(one.reason)},
                      {"patches", one.patches}});
    }
    return {{"harm", DescribeHarm(departures)},
            {"note", AnyBlocksAfterReadyPoll(reports) ? kNoteOnBlockingDispatch : ""},
            {"patches", DescribePatches(departures)},
            {"list", std::move(list)}};
  }

  static std::string SentenceOfSituation(const std::string& id) {
    if (const auto situation = ParseSituation(id)) return situation->Sentence();
    const SituationRow* row = FindSituationRow(id);
    return row == nullptr ? "" : std::string(row->sentence);
  }

  static Json JsonOf(const Column& column) {
    const RecordedCheck& report = *column.report;
    const TargetInfo& target = report.target;
    Json causes = Json::array();
    for (const CheckCause& cause : report.causes) {
      causes.push_back({{"clause", cause.clause},
                        {"situation", cause.situation},
                        {"cases", cause.cases},
                        {"of", cause.of},
                        {"detail", ShortenDetail(cause.detail)},
                        {"also", cause.also}});
    }
    Json lacking = Json::array();
    for (const search::ClauseLackingEvidence& one : report.lacking) lacking.push_back(one.clause);
    return {{"name", target.name},
            {"file", column.file},
            {"library", target.library},
            {"version", target.version},
            {"service", target.service},
            {"transport", TransportName(target.transport)},
            // The seed is a string, because numbers in JavaScript are exact only up to 2^53.
            {"seed", std::to_string(report.seed)},
            {"cases", report.cases},
            {"outcome", report.outcome.line},
            {"status", report.outcome.status},
            {"compatible", report.claims_compatibility},
            {"cmapsim", report.identity.version},
            {"kernel", report.identity.kernel},
            {"command", report.identity.command},
            {"files", JsonWriter::Of(report.identity.files)},
            {"causes", std::move(causes)},
            {"lacking", std::move(lacking)}};
  }

  Json& ClauseOf(const std::string& id) {
    const auto [at, is_new] = clauses_.try_emplace(id);
    if (!is_new) return at->second;
    order_.push_back(id);
    Json& json = at->second;
    json["id"] = id;
    if (const Clause* clause = ClauseRegister::Get().Find(id)) {
      json["page"] = clause->page;
      json["place"] = clause->place;
      json["sentence"] = clause->sentence;
      json["level"] = ClauseLevelName(clause->level);
      json["text"] = clause->text;
      if (!clause->judged_as.empty()) json["judged_as"] = clause->judged_as;
      if (!clause->not_judged.empty()) json["not_judged"] = clause->not_judged;
      if (clause->judged_as.empty() && clause->not_judged.empty()) {
        json["situations"] = SituationsOf(id);
      }
    }
    json["cells"] = Json(columns_.size(), nullptr);
    return json;
  }

  // Returns the ids of the situations in which the clause can be judged.
  Json SituationsOf(const std::string& clause) {
    static const std::vector<std::pair<std::string, Glob>> all = [] {
      std::vector<std::pair<std::string, Glob>> globs;
      for (const SituationRow& row : SituationTable()) {
        for (std::string_view rest = row.clauses; !rest.empty();) {
          globs.emplace_back(row.id, Glob::Checked(TakeTo(rest, " ")));
        }
      }
      return globs;
    }();
    std::set<std::string> ids;
    for (const auto& [id, glob] : all) {
      if (glob.Matches(clause)) ids.insert(id);
    }
    situations_.insert(ids.begin(), ids.end());
    return ids;
  }

  void AddClauses() {
    for (size_t i = 0; i < columns_.size(); ++i) {
      for (const auto& [sum, all] : columns_[i].clauses) {
        ClauseOf(sum.clause)["cells"][i] = {{"documented", VerdictName(sum.verdict)},
                                            {"compatible", VerdictName(sum.compatible)},
                                            {"cases", sum.cases},
                                            {"detail", ShortenDetail(sum.detail)}};
      }
    }
  }

  void AddSituations() {
    for (size_t i = 0; i < columns_.size(); ++i) {
      for (const SituationSummary& met : columns_[i].report->situations) {
        Json& cell = ClauseOf(met.clause)["cells"][i];
        if (cell.is_null()) continue;
        situations_.insert(met.situation);
        Json row = {{"id", met.situation},
                    {"documented", VerdictName(met.verdict)},
                    {"compatible", VerdictName(met.compatible)},
                    {"cases", met.cases},
                    {"failing", met.failing},
                    {"outcomes", met.CasesByOutcome()}};
        if (!met.known.empty()) row["known"] = met.known;
        if (met.mended) row["mended"] = true;
        cell["met"].push_back(std::move(row));
      }
    }
  }

  void AddPlans(Priority priority) {
    for (size_t i = 0; i < columns_.size(); ++i) {
      std::map<std::string, const ExamplePlan*> plans;
      for (const ExamplePlan& plan : columns_[i].report->plans) {
        for (const std::string& clause : plan.clauses) plans[clause] = &plan;
      }
      for (const auto& [sum, all] : columns_[i].clauses) {
        const ExamplePlan* const plan = plans[sum.clause];
        if (plan == nullptr || PriorityOf(*columns_[i].report, sum) != priority) continue;
        Json& cell = ClauseOf(sum.clause)["cells"][i];
        AddPlanToCell(*plan, priority, i, cell);
        const auto seen = std::ranges::find_if(all, [plan](const Result& result) {
          return result.plan == plan->plan && !result.outcome.empty();
        });
        if (seen != all.end()) cell["seen"] = ShortenDetail(seen->detail);
      }
    }
  }

  void AddPlanToCell(const ExamplePlan& plan, Priority priority, size_t column, Json& cell) {
    cell["plan"] = plan.plan;
    cell["replay"] = plan.replay;
    cell["text"] = texts_.Add(plan.text);
    if (priority == Priority::kPasses) return;
    cell["program"] = texts_.Add(plan.c_program);
    // Live checks save no traces of the written plans. So fall back on the trace of a simulated
    // target with the same library, which shows the same behaviour.
    size_t from = column;
    const std::vector<std::string>* trace = columns_[column].report->TraceOf(plan);
    const std::string& library = columns_[column].report->target.library_sha256;
    for (size_t i = 0; trace == nullptr && i < columns_.size(); ++i) {
      if (columns_[i].report->target.library_sha256 != library) continue;
      trace = columns_[i].report->TraceOf(plan);
      from = i;
    }
    if (trace == nullptr) return;
    cell["trace"] = texts_.Add(*trace);
    if (from != column) cell["trace_of"] = from;
  }

  std::vector<Column> columns_;
  Json programs_;
  std::map<std::string, Json> clauses_;
  std::vector<std::string> order_;  // the order of the register, which the results have too
  std::set<std::string> situations_;
  Texts texts_;
};

}  // namespace

std::string ReportData(const std::vector<ShownTarget>& targets) {
  return ReportData(targets, Json::array());
}

std::string ReportData(const std::vector<ShownTarget>& targets,
                       const nlohmann::ordered_json& programs) {
  const std::string text =
      Data(targets, programs).Make().dump(-1, ' ', false, Json::error_handler_t::replace);
  // Escape each "<", so that the data cannot end its script element. JSON has "<" only in strings.
  std::string safe;
  safe.reserve(text.size() + text.size() / 64);
  for (const std::string_view part : SplitAt(text, '<')) {
    safe.append(part.data() == text.data() ? "" : "\\u003c").append(part);
  }
  return safe;
}

}  // namespace report
}  // namespace cmapsim
