#include "conformance/report/results/result_file.h"

#include <algorithm>
#include <limits>
#include <nlohmann/json.hpp>
#include <utility>

#include "conformance/judge/parts.h"
#include "conformance/report/clusters/cluster_layout.h"
#include "conformance/report/results/conclusion.h"
#include "conformance/report/results/fields.h"
#include "conformance/report/words.h"
#include "sim/core/text.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace report {
namespace {

// Where a released format has a fact only within a text or a mixed list, the reader recovers it.
template <typename Visitor>
constexpr bool kReads = std::is_same_v<Visitor, JsonReader&>;

Word<Verdict> AsWord(Verdict& verdict) { return {verdict, kAllVerdicts, &VerdictName, "verdict"}; }

Word<Transport> AsWord(Transport& transport) {
  static constexpr Transport kAll[] = {Transport::kShm, Transport::kSocket};
  return {transport, kAll, &TransportName, "transport"};
}

// Empty: the clause has no parts (conformance/judge/parts.h), or no property exercises it.
NamedCounts PartsSeen(const Result& result) {
  NamedCounts counts;
  if (result.property.empty()) return counts;
  for (const std::string& part : PartsOf(result.clause)) {
    const size_t i = counts.size();
    counts.emplace_back(part, i < result.parts.size() ? result.parts[i] : 0);
  }
  return counts;
}

void ReadWordsOfRow(const std::string& failure, const std::string& verdict, FailureRow& row) {
  row.kind = failure;
  if (const size_t at = (" " + failure + " ").find(" " + row.node + " ");
      !row.node.empty() && at != failure.npos)
    row.kind.replace(at, row.node.size(), "{}");
  row.severity =
      static_cast<Severity>(std::ranges::find(kVerdictsOfRows, verdict) - kVerdictsOfRows.begin());
  if (row.severity != Severity::kFinding) return;
  for (const std::string_view clause : SplitAt(verdict, ' ')) row.clauses.emplace_back(clause);
}

auto CountsOf(const std::vector<Result>& results, Verdict Result::*which) {
  return [&results, which](auto& field) {
    for (const Verdict verdict : kAllVerdicts) {
      field(VerdictName(verdict), std::ranges::count(results, verdict, which), Key::kSpare);
    }
  };
}

}  // namespace

// The keys of the files, in their order. Results of clusters lack many of the spare ones.

void Fields(auto& field, FileIdentity& file) {
  field("role", file.role);
  field("path", file.path);
  field("version", file.version);
  field("sha256", file.sha256);
}

void Fields(auto& field, ShardIdentity& shard) {
  field("search", shard.search);
  field("index", shard.index);
  field("count", shard.count);
  field("inputs", shard.inputs);
  field("unfinished", shard.unfinished, Key::kIfSet);
  field("command", shard.command, Key::kIfSet);
  field("directory", shard.directory, Key::kIfSet);
  field("program", shard.program, Key::kIfSet);
}

void Fields(auto& field, Identity& identity) {
  field("files", identity.files);
  field("kernel", identity.kernel);
  field("cmapsim", identity.version);
  field("commit", identity.commit, Key::kSpare);
  field("command", identity.command);
  field("shard", identity.shard, Key::kLater);
}

void Fields(auto& field, Result& result) {
  field("clause", result.clause);
  field("property", result.property, Key::kSpare);
  field("verdict", AsWord(result.verdict));
  field("compatible", AsWord(result.compatible));
  field("cases", result.cases);
  field("unknown", result.unknown, Key::kIfSet);
  field("situation", result.situation, Key::kSpare);
  std::string detail = result.DetailWithReason();
  field("detail", kReads<decltype(field)> ? result.detail : detail);
  field("plan", OrNull{result.plan});
  field("outcome", result.outcome, Key::kIfSet);
  if constexpr (kReads<decltype(field)>) {
    NamedCounts seen;
    field("parts", seen, Key::kIfSet);
    for (const std::string& part : PartsOf(result.clause)) {
      const auto at = std::ranges::find(seen, part, &NamedCounts::value_type::first);
      result.parts.push_back(at == seen.end() ? 0 : at->second);
    }
  } else {
    field("parts", PartsSeen(result), Key::kIfSet);
  }
}

void Fields(auto& field, SituationMet& met) {
  field("clause", met.clause);
  field("situation", met.situation);
  field("verdict", AsWord(met.verdict));
  field("compatible", AsWord(met.compatible));
  field("cases", met.cases);
  field("failing", met.failing);
  field("outcomes", met.outcomes);
  field("known", met.known, Key::kIfSet);
  field("mended", met.mended, Key::kIfSet);
}

void Fields(auto& field, CheckCause& cause) {
  field("clause", cause.clause);
  field("situation", cause.situation);
  field("cases", cause.cases);
  field("of", cause.of);
  field("detail", cause.detail);
  field("plan", OrNull{cause.plan}, Key::kSpare);
  field("property", cause.property, Key::kSpare);
  field("also", cause.also);
}

void Fields(auto& field, search::Lacking& lacking) {
  field("clause", lacking.clause);
  field("cases", lacking.cases, Key::kSpare);
  field("parts", lacking.parts, Key::kSpare);
}

void Fields(auto& field, DispatchCellMet& cell) {
  field("row", cell.row);
  field("verdict", AsWord(cell.verdict));
  field("compatible", AsWord(cell.compatible));
  field("cases", cell.cases);
  field("forged", cell.forged);
  field("unknown", cell.unknown);
}

void Fields(auto& field, DispatchModeMet& met) {
  field("mode", met.mode);
  field("generated", met.generated);
  field("fixed", met.fixed);
  field("errnos", met.errnos);
  field("errnos_differing", met.errnos_differing);
  field("cells", met.cells, Key::kLater);
}

void Fields(auto& field, PlanTrace& trace) {
  field("plan", trace.plan);
  field("digest", trace.digest);
  field("trace", trace.lines);
}

void Fields(auto& field, ExamplePlan& plan) {
  field("plan", plan.plan);
  field("clauses", plan.clauses);
  field("text", plan.text);
  field("replay", plan.replay);
  field("trace", plan.trace);
  field("c_program", OrNull{plan.c_program});
}

void Fields(auto& field, RepeatedRuns& runs) {
  field("runs", runs.runs);
  field("showing", runs.showing);
}

// An element of "ids". "causes" and "plans" have the rest.
void Fields(auto& field, ClusterFinding& finding) {
  field("id", finding.id);
  field("known", OrNull{finding.known});
  field("expected", finding.is_expected);
  field("fixed_plans", finding.fixed_plans);
  field("fixed_plan", finding.fixed_plan, Key::kIfSet);
  field("promise", finding.promise, Key::kIfSet);
  field("repeats", finding.repeats.on_build);
  field("on_baseline", finding.repeats.on_reference);
  field("by_chance", finding.is_by_chance, Key::kLater);
  field("guessed", finding.is_guessed, Key::kIfSet);
  field("runs", finding.numbers, Key::kLater);
  field("example", finding.example, Key::kLater);
  field("rank", finding.rank, Key::kLater);
}

void Fields(auto& field, FailureRow& row) {
  std::string failure = row.failure();
  std::string verdict = row.verdict();
  field("number", row.number);
  field("failure", failure);
  field("node", row.node, Key::kIfSet);
  field("duration_ms", row.duration_ms, Key::kIfSet);
  field("happened", row.course);
  field("outage", row.outage);
  field("longest_outage_ms", row.longest_outage_ms, Key::kLater);
  field("outage_lasts", row.outage_lasts, Key::kLater);
  field("verdict", verdict);
  if constexpr (kReads<decltype(field)>) ReadWordsOfRow(failure, verdict, row);
  field("ok", row.severity == Severity::kOk);
  field("has_finding", row.severity == Severity::kFinding);
  field("allowed", row.is_allowed, Key::kIfSet);
  field("advisory", row.is_advisory, Key::kIfSet);
  field("needs_guess", row.needs_guess, Key::kIfSet);
  field("runs", row.runs, Key::kLater);
  field("worst_runs", row.worst_runs, Key::kLater);
  field("short_runs", row.short_runs, Key::kIfSet);
  field("remedies", row.remedies, Key::kIfSet);
  field("advice", row.advice, Key::kIfSet);
  field("plan", row.path);
  field("text", row.plan);
  field("replay", row.replay);
  field("trace", row.trace, Key::kLater);
}

void Fields(auto& field, Remedy& remedy) {
  field("id", remedy.id);
  field("cause", remedy.cause);
  field("pcs", remedy.pcs);
  field("crm", remedy.crm);
  field("lines", remedy.lines);
  field("runs", remedy.runs);
  field("failing_runs", remedy.failing_runs);
  field("outcome", remedy.outcome);
  field("subjects", remedy.subjects, Key::kIfSet);
}

void Fields(auto& field, Margin& margin) {
  field("what", margin.what);
  field("safe_ms", margin.safe_ms);
  field("fenced_ms", margin.fenced_ms);
}

void Fields(auto& field, RecordedTarget& report) {
  field("format", report.format, Key::kSpare);
  const bool whole = report.format > 0;
  if (whole) {
    field("identity", report.identity);
    field("summary", [&report](auto& inner) {
      inner("outcome", report.outcome.line);
      inner("status", report.outcome.status);
      inner("failing", report.causes.size(), Key::kSpare);
      inner("cases", int64_t{report.cases}, Key::kSpare);
    });
  }
  field("target", [&target = report.target, whole](auto& inner) {
    inner("name", target.name);
    inner("library", target.library);
    inner("sha256", target.library_sha256);
    inner("version", target.version);
    if (!whole) return;
    inner("service", target.service);
    inner("transport", AsWord(target.transport));
    inner("calls_without_row", target.calls_without_row, Key::kLater);
    std::vector<std::string> not_offered = target.not_offered();
    inner("not_offered", not_offered, Key::kLater);
    if constexpr (kReads<decltype(inner)>) {
      for (const std::string& name : not_offered)
        (name.starts_with("cmap_") ? target.lacking_functions : target.lacking_features)
            .push_back(name);
    }
  });
  field("seed", report.seed);
  field("claims_compatibility", report.claims_compatibility, Key::kLater);
  field("outcome", std::string(report.outcome.line), Key::kLater);
  if (whole) field("lacking", report.lacking);
  field("cases", report.cases, Key::kSpare);
  field("cases_enumerated", report.cases_enumerated, Key::kIfSet);
  field("cases_steered", report.cases_steered, Key::kLater);
  field("cases_left_out", report.cases_left_out, Key::kLater);
  field("cases_struck", report.cases_struck, Key::kLater);
  field("longest_wait_ms", report.longest_wait_ms, Key::kIfSet);
  field("longest_reply_ms", report.longest_reply_ms, Key::kIfSet);
  field("trouble", OrNull{report.problem}, Key::kSpare);
  field("results", report.results);
  field("situations", report.situations, Key::kSpare);
  if (whole) field("causes", report.causes);
  field("traces", report.traces, Key::kSpare);
  if (!whole) return;
  field("dispatch_modes", report.dispatch_modes, Key::kLater);
  field("dispatch_departures", report.dispatch_departures, Key::kIfSet);
  field("plans", report.plans);
  field(
      "asked",
      [&report](auto& inner) {
        inner("clause", report.asking.clause_glob);
        inner("few_cases", report.asking.few_cases);
        inner("evidence", report.evidence_owed);
      },
      Key::kLater);
  field("unprepared", report.unprepared, Key::kIfSet);
  const Key of_clusters = IsOfClusters(report) ? Key::kLater : Key::kIfSet;
  ClusterTally& clusters = report.clusters;
  std::vector<ClusterFinding> ids;
  if (report.has_ids) ids = ListOfIds(clusters);
  field("ids", ids, of_clusters);
  if (kReads<decltype(field)> && IsOfClusters(report)) ReadClusterLayout(ids, report);
  field("fixed_plans", clusters.fixed_plans, of_clusters);
  field("reference", clusters.reference, Key::kIfSet);
  field("lacks_reference", clusters.lacks_reference, Key::kIfSet);
  field("lacks_memory", clusters.lacks_memory, Key::kIfSet);
  field("baseline_sha256", clusters.old_build_sha256, Key::kIfSet);
  field("cases_partial", clusters.partial, Key::kIfSet);
  field("cases_skipped", clusters.skipped, Key::kIfSet);
  field("omitted", clusters.omitted, Key::kIfSet);
  field("rows", clusters.table.rows, Key::kIfSet);
  field("remedies", clusters.table.remedies, Key::kIfSet);
  field("margins", clusters.table.margins, Key::kIfSet);
  field("notes", clusters.table.notes, Key::kIfSet);
  field("cluster_name", clusters.table.cluster, Key::kIfSet);
  field("spares", clusters.table.spares, Key::kIfSet);
  field("lacks_cib", clusters.table.lacks_cib, Key::kIfSet);
  field("strict", clusters.table.is_strict, Key::kIfSet);
  field("counts", CountsOf(report.results, &Result::verdict), Key::kSpare);
  field("compatible_counts", CountsOf(report.results, &Result::compatible), Key::kSpare);
  field("wall",
        NamedCounts{{"search_ms", report.search_time.count()},
                    {"shrink_ms", report.shrink_time.count()}},
        Key::kSpare);
}

// Three lists have causes of programs, and each adds keys to these.
void Fields(auto& field, ProgramCause& cause) {
  NamedCounts faults(cause.faults.begin(), cause.faults.end());
  field("kind", cause.kind);
  field("detail", cause.detail);
  field("call", OrNull{cause.site.function}, Key::kSpare);
  field("from", OrNull{cause.site.program}, Key::kSpare);
  field("faults", faults);
  field("runs", cause.runs, Key::kSpare);
  field("repeated", cause.repeated, Key::kSpare);
  if constexpr (kReads<decltype(field)>) {
    cause.faults.insert(faults.begin(), faults.end());
    for (const FindingKind kind : AllFindingKinds()) {
      if (FindingKindName(kind) == cause.kind) cause.finding.kind = kind;
    }
  }
}

constexpr auto kFieldsOfFinding = [](auto& field, ProgramCause& cause) {
  field("id", cause.id, Key::kSpare);
  Fields(field, cause);
  field("known", OrNull{cause.known}, Key::kSpare);
  field("folder", OrNull{cause.path}, Key::kSpare);
  field("sentence", cause.texts.sentence, Key::kLater);
  field("plan", cause.texts.plan, Key::kLater);
  field("again", cause.texts.again, Key::kLater);
  field("output", cause.texts.output, Key::kLater);
  field("trace", cause.texts.trace, Key::kLater);
  field("injected_in", cause.texts.injected_in, Key::kLater);
  field("wrong_in", cause.texts.wrong_in, Key::kLater);
  field("debug", cause.texts.debug, Key::kLater);
  field("function_in_id", cause.function_in_id, Key::kIfSet);
  field("keys", cause.keys, Key::kIfSet);
};

constexpr auto kFieldsOfPart = [](auto& field, ProgramCause& cause) {
  field("key", cause.key);
  field("rank", cause.rank);
  Fields(field, cause);
  field("shrunk_key", cause.shrunk_key, Key::kIfSet);
  field("place", cause.finding.place, Key::kIfSet);
  field("library", cause.finding.library, Key::kIfSet);
  field("trouble_kind", cause.disturbance_kind, Key::kIfSet);
  field("race", cause.is_race, Key::kIfSet);
};

constexpr auto kFieldsOfLibraryDefect = [](auto& field, ProgramCause& cause) {
  Fields(field, cause);
  field("reason", cause.finding.library, Key::kSpare);
};

void Fields(auto& field, FurtherRun& run) {
  field("way", run.way);
  field("order", run.order);
  field("fault", run.fault);
  field("own_point", run.is_own_point, Key::kIfSet);
  field("cause", run.cause, Key::kIfSet);
}

void Fields(auto& field, RecordedKnown& known) {
  field("finding", known.glob);
  field("reason", known.reason);
}

void Fields(auto& field, RecordedShare& share) {
  field("parts", ListWith(share.causes, kFieldsOfPart));
  field("further", share.further);
  field("needs_further", share.needs_further);
  field("known", share.known);
  field("of_whole", share.of_whole);
}

void Fields(auto& field, RecordedSearch& search) {
  field("identity", search.identity);
  field("summary", [&search](auto& inner) {
    const auto fresh = [&search] {
      return std::ranges::count(search.findings, "", &ProgramCause::known);
    };
    inner("outcome", search.outcome.line, Key::kSpare);
    inner("status", search.outcome.status);
    inner("findings", fresh(), Key::kSpare);
    inner("known", std::ssize(search.findings) - fresh(), Key::kSpare);
  });
  field("search", search.search);
  field("program", search.program);
  field("counts", search.counts);
  field("notes", search.notes);
  field("trouble", OrNull{search.problem}, Key::kSpare);
  field("findings", ListWith(search.findings, kFieldsOfFinding));
  field("of_libraries", ListWith(search.of_libraries, kFieldsOfLibraryDefect));
  field("of_library", search.is_of_library, Key::kIfSet);
  field("lacks_faults", search.lacks_faults, Key::kIfSet);
  if (search.identity.shard.count != 1) field("share", search.share, Key::kLater);
  field("wall", NamedCounts{{"search_ms", search.search_ms}}, Key::kSpare);
}

namespace {

// Bytes that are not UTF-8, for example in a path, must not spoil a report.
std::string TextOfFile(const JsonWriter::Json& json) {
  return json.dump(2, ' ', false, JsonWriter::Json::error_handler_t::replace) + "\n";
}

void CheckShard(const ShardIdentity& shard, const std::string& place) {
  if (shard.index < 1 || shard.index > shard.count)
    throw WrongJson(place + ".identity.shard.index: expected a number from 1 to the count");
}

void ReadTarget(const nlohmann::json& json, const std::string& place, RecordedTarget& target) {
  if (json.contains("format") && json["format"].is_number() && json["format"] > kResultFormat) {
    throw WrongJson("a later version of cmapsim wrote it, in format " + json["format"].dump() +
                    ", and this one reads up to " + std::to_string(kResultFormat));
  }
  if (json.contains("search")) {
    throw WrongJson(
        "these are results of a program, which only `cmapsim report` and `compare` read");
  }
  target.format = 0;
  target.has_ids = json.contains("ids");
  target.has_situations = json.contains("situations");
  JsonReader::ReadAt(json, target, [&place] { return place; });
  CheckShard(target.identity.shard, place);
}

void ReadSearch(const nlohmann::json& json, const std::string& place, RecordedSearch& search) {
  JsonReader::ReadAt(json, search, [&place] { return place; });
  CheckShard(search.identity.shard, place);
  if (search.program.empty()) throw WrongJson(place + ".program: expected a program");
  if (!json["counts"].contains("runs")) throw WrongJson(place + ".counts: runs is missing");
}

// What stands where the parser stopped.
std::string WhyNoJson(std::string_view text, size_t stop) {
  if (text.starts_with("\xff\xfe") || text.starts_with("\xfe\xff"))
    return "it is UTF-16, not UTF-8";
  if (text.find_first_not_of(" \t\r\n") == text.npos) return "it is empty";
  if (stop >= text.size()) return "it is cut off there";
  std::string_view line = text.substr(stop == 0 ? 0 : text.rfind('\n', stop - 1) + 1);
  line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
  return Quoted(TakeTo(line, "\r\n")) + " cannot stand there";
}

}  // namespace

ErrorOr<ResultFile> ReadResults(std::string_view text, const std::string& path, ResultKinds kinds) {
  ResultFile file = {path};
  const auto refused = [&file](const std::string& why) {
    const char* const writer = file.searches.empty() ? "check --format=json --output=PATH"
                                                     : "sweep --json=PATH -- PROGRAM";
    return Error(file.path + why + "; expected what `cmapsim " + writer + "` writes");
  };
  try {
    const nlohmann::json json = nlohmann::json::parse(text);
    if (!json.is_array()) return refused(": it is no list of targets");
    for (size_t i = 0; i < json.size(); ++i) {
      if (kinds == ResultKinds::kOnlyTargets || !json[i].contains("search")) {
        ReadTarget(json[i], "target " + std::to_string(i + 1), file.targets.emplace_back());
      } else {
        ReadSearch(json[i], "search " + std::to_string(i + 1), file.searches.emplace_back());
      }
    }
  } catch (const nlohmann::json::parse_error& e) {
    const size_t stop = std::min(std::max<size_t>(e.byte, 1) - 1, text.size());
    const auto line = 1 + std::ranges::count(text.substr(0, stop), '\n');
    return refused(":" + std::to_string(line) + ": is no JSON: " + WhyNoJson(text, stop));
  } catch (const nlohmann::json::exception& e) {
    return refused(std::string(": ") + e.what());
  } catch (const WrongJson& wrong) {
    return refused((wrong.place.empty() ? ": " : ": " + wrong.place + ": ") + wrong.problem);
  }
  return file;
}

const std::vector<std::string>* RecordedTarget::TraceOf(const ExamplePlan& plan) const {
  if (!plan.trace.empty()) return &plan.trace;
  const auto at = std::ranges::find(traces, plan.plan, &PlanTrace::plan);
  return at == traces.end() ? nullptr : &at->lines;
}

std::vector<RecordedTarget> RecordsOf(const CheckResults& check, const ReadTextFn& read) {
  std::vector<RecordedTarget> targets;
  for (const TargetReport& report : check.reports) {
    RecordedTarget target = {report};
    target.identity = check.identity;
    target.asking = check.asking;
    target.plans = ExamplePlans(report, read);
    targets.push_back(Concluded(std::move(target)));
  }
  return targets;
}

std::string FormatJson(const std::vector<RecordedTarget>& targets,
                       const std::vector<RecordedSearch>& searches) {
  JsonWriter::Json all = JsonWriter::Of(targets);
  for (const RecordedSearch& search : searches) all.push_back(JsonOfSearch(search));
  return TextOfFile(all);
}

nlohmann::ordered_json JsonOfSearch(const RecordedSearch& search) { return JsonWriter::Of(search); }

nlohmann::ordered_json SchemaOfTarget() {
  auto schema = JsonDescriber::Of(RecordedTarget());
  auto& keys = schema["properties"];
  keys["format"].update({{"minimum", 1}, {"maximum", kResultFormat}});
  keys["seed"]["maximum"] = std::numeric_limits<uint64_t>::max();
  return schema;
}

nlohmann::ordered_json SchemaOfSearch() {
  RecordedSearch of_shard;
  of_shard.identity.shard.count = 2;
  auto schema = JsonDescriber::Of(of_shard);
  auto& keys = schema["properties"];
  keys["search"] = {{"enum", {"sweep", "fuzz"}}};
  for (const char* const list : {"findings", "of_libraries"}) {
    keys[list]["items"]["properties"]["faults"]["description"] =
        "In how many runs each came to it.";
  }
  return schema;
}

}  // namespace report
}  // namespace cmapsim
