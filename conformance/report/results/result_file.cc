#include "conformance/report/results/result_file.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <stdexcept>
#include <utility>

#include "conformance/judge/verdict.h"
#include "conformance/report/counts.h"
#include "conformance/report/results/result_format.h"
#include "sim/core/text.h"
#include "sim/core/words.h"

namespace cmapsim::inline report {
namespace {

using ReadJson = nlohmann::json;

// Only this file throws and catches this. It keeps the many small steps of the reader short.
struct Wrong : std::runtime_error {
  using std::runtime_error::runtime_error;
};

const ReadJson& FieldOf(const ReadJson& object, const char* name, const std::string& place) {
  if (!object.is_object()) throw Wrong(place + ": expected an object");
  const auto at = object.find(name);
  if (at == object.end()) throw Wrong(place + ": " + name + " is missing");
  return *at;
}

std::string TextOf(const ReadJson& object, const char* name, const std::string& place) {
  const ReadJson& field = FieldOf(object, name, place);
  if (!field.is_string()) throw Wrong(place + "." + name + ": expected a text");
  return field.get<std::string>();
}

template <typename Number>
Number NumberOf(const ReadJson& object, const char* name, const std::string& place) {
  const ReadJson& field = FieldOf(object, name, place);
  if (!field.is_number_integer()) throw Wrong(place + "." + name + ": expected a number");
  return field.get<Number>();
}

const ReadJson& ArrayOf(const ReadJson& object, const char* name, const std::string& place) {
  const ReadJson& field = FieldOf(object, name, place);
  if (!field.is_array()) throw Wrong(place + "." + name + ": expected a list");
  return field;
}

Verdict VerdictOf(const std::string& word, const std::string& place) {
  for (const Verdict verdict : kAllVerdicts) {
    if (VerdictName(verdict) == word) return verdict;
  }
  throw Wrong(place + ": " + word + " is no verdict");
}

RecordedSituation SituationOf(const ReadJson& json, const std::string& place) {
  RecordedSituation met = {.clause = TextOf(json, "clause", place),
                           .situation = TextOf(json, "situation", place),
                           .verdict = TextOf(json, "verdict", place),
                           .compatible = TextOf(json, "compatible", place),
                           .cases = NumberOf<int64_t>(json, "cases", place),
                           .failing = NumberOf<int64_t>(json, "failing", place)};
  static_cast<void>(VerdictOf(met.verdict, place));
  static_cast<void>(VerdictOf(met.compatible, place));
  const ReadJson& outcomes = FieldOf(json, "outcomes", place);
  if (!outcomes.is_object()) throw Wrong(place + ".outcomes: expected an object");
  for (const auto& [outcome, cases] : outcomes.items()) {
    if (!cases.is_number_integer()) throw Wrong(place + ".outcomes: expected numbers");
    met.outcomes[outcome] = cases.get<int64_t>();
  }
  if (json.contains("known")) met.known = TextOf(json, "known", place);
  met.mended = json.value("mended", false);
  return met;
}

std::vector<std::string> TextsOf(const ReadJson& object, const char* name,
                                 const std::string& place) {
  std::vector<std::string> texts;
  for (const ReadJson& text : ArrayOf(object, name, place)) {
    if (!text.is_string()) throw Wrong(place + "." + name + ": expected texts");
    texts.push_back(text.get<std::string>());
  }
  return texts;
}

// Reads a text or null. Null gives an empty text.
std::string TextOrNull(const ReadJson& object, const char* name, const std::string& place) {
  return FieldOf(object, name, place).is_null() ? "" : TextOf(object, name, place);
}

// Reads each element of a list with `read`, which gets the element and its place.
template <typename Read>
auto ReadList(const ReadJson& object, const char* name, const std::string& place, Read read) {
  std::vector<decltype(read(object, place))> list;
  for (const ReadJson& one : ArrayOf(object, name, place)) {
    list.push_back(read(one, place + "." + name + "[" + std::to_string(list.size()) + "]"));
  }
  return list;
}

RecordedTrace ReadTrace(const ReadJson& json, const std::string& place) {
  return {.plan = TextOf(json, "plan", place),
          .digest = TextOf(json, "digest", place),
          .lines = TextsOf(json, "trace", place)};
}

RecordedFile FileOf(const ReadJson& json, const std::string& place) {
  return {.role = TextOf(json, "role", place),
          .path = TextOf(json, "path", place),
          .version = TextOf(json, "version", place),
          .sha256 = TextOf(json, "sha256", place)};
}

RecordedCause CauseOf(const ReadJson& json, const std::string& place) {
  return {.clause = TextOf(json, "clause", place),
          .situation = TextOf(json, "situation", place),
          .cases = NumberOf<int64_t>(json, "cases", place),
          .of = NumberOf<int64_t>(json, "of", place),
          .detail = TextOf(json, "detail", place),
          .also = TextsOf(json, "also", place)};
}

RecordedPlan PlanOf(const ReadJson& json, const std::string& place) {
  return {.plan = TextOf(json, "plan", place),
          .clauses = TextsOf(json, "clauses", place),
          .text = TextOf(json, "text", place),
          .replay = TextOf(json, "replay", place),
          .trace = TextsOf(json, "trace", place),
          .c_program = TextOrNull(json, "c_program", place)};
}

RecordedDetails DetailsOf(const ReadJson& json, const std::string& place) {
  const ReadJson& head = FieldOf(json, "target", place);
  const ReadJson& identity = FieldOf(json, "identity", place);
  const ReadJson& summary = FieldOf(json, "summary", place);
  const std::string in_identity = place + ".identity";
  return {
      .service = TextOf(head, "service", place + ".target"),
      .transport = TextOf(head, "transport", place + ".target"),
      .outcome = TextOf(summary, "outcome", place + ".summary"),
      .status = NumberOf<int64_t>(summary, "status", place + ".summary"),
      .cmapsim = TextOf(identity, "cmapsim", in_identity),
      .kernel = TextOf(identity, "kernel", in_identity),
      .command = TextOf(identity, "command", in_identity),
      .files = ReadList(identity, "files", in_identity, FileOf),
      .causes = ReadList(json, "causes", place, CauseOf),
      .plans = ReadList(json, "plans", place, PlanOf),
      .lacking = ReadList(json, "lacking", place, [](const ReadJson& one, const std::string& at) {
        return TextOf(one, "clause", at);
      })};
}

// Adds a result to its clause. The results of one clause follow each other.
void Enter(const ReadJson& json, const std::string& place, std::vector<RecordedClause>& clauses) {
  const std::string clause = TextOf(json, "clause", place);
  const std::string verdict = TextOf(json, "verdict", place);
  const std::string compatible = TextOf(json, "compatible", place);
  const Verdict now = Worse(VerdictOf(verdict, place), VerdictOf(compatible, place));
  const auto cases = NumberOf<int64_t>(json, "cases", place);
  const std::string detail = TextOf(json, "detail", place);
  const ReadJson& plan = FieldOf(json, "plan", place);
  const std::string path = plan.is_string() ? plan.get<std::string>() : std::string();
  const bool is_new = clauses.empty() || clauses.back().clause != clause;
  if (is_new) clauses.push_back({clause, verdict, compatible, cases, detail, path});
  RecordedClause& known = clauses.back();
  if (json.contains("outcome")) known.seen_in.emplace(path, detail);
  if (is_new) return;
  const Verdict before = Worse(VerdictOf(known.verdict, place), VerdictOf(known.compatible, place));
  known.verdict = VerdictName(Worse(VerdictOf(known.verdict, place), VerdictOf(verdict, place)));
  known.compatible =
      VerdictName(Worse(VerdictOf(known.compatible, place), VerdictOf(compatible, place)));
  known.cases += cases;
  if (now == before || Worse(now, before) != now) return;
  known.detail = detail;
  known.plan = path;
}

void CheckFormat(const ReadJson& json, const std::string& place) {
  if (!json.is_object() || !json.contains("format")) return;
  const auto format = NumberOf<int64_t>(json, "format", place);
  if (format <= kResultFormat) return;
  throw Wrong("a later version of cmapsim wrote it, in format " + std::to_string(format) +
              ", and this one reads up to " + std::to_string(kResultFormat));
}

RecordedTarget TargetOf(const ReadJson& json, const std::string& place) {
  CheckFormat(json, place);
  if (json.is_object() && json.contains("search")) {
    throw Wrong("these are results of a program, which only `cmapsim report` reads");
  }
  RecordedTarget target;
  const ReadJson& head = FieldOf(json, "target", place);
  target.name = TextOf(head, "name", place + ".target");
  target.library = TextOf(head, "library", place + ".target");
  target.sha256 = TextOf(head, "sha256", place + ".target");
  target.version = TextOf(head, "version", place + ".target");
  target.seed = NumberOf<uint64_t>(json, "seed", place);
  target.cases = json.value("cases", int64_t{0});
  if (json.contains("trouble")) target.trouble = TextOrNull(json, "trouble", place);
  target.claims_compatibility = json.value("claims_compatibility", true);
  size_t number = 0;
  for (const ReadJson& result : ArrayOf(json, "results", place)) {
    Enter(result, place + ".results[" + std::to_string(number++) + "]", target.clauses);
  }
  if (json.contains("traces")) target.traces = ReadList(json, "traces", place, ReadTrace);
  target.has_situations = json.contains("situations");
  if (target.has_situations) target.situations = ReadList(json, "situations", place, SituationOf);
  if (json.contains("format")) target.details = DetailsOf(json, place);
  return target;
}

void CheckSearch(const ReadJson& json, const std::string& place) {
  const auto check_cause = [](const ReadJson& cause, const std::string& at) {
    if (!FieldOf(cause, "faults", at).is_object()) throw Wrong(at + ".faults: expected an object");
    if (cause.contains("trace")) static_cast<void>(TextsOf(cause, "trace", at));
    return TextOf(cause, "kind", at) + TextOf(cause, "detail", at);
  };
  if (TextsOf(json, "program", place).empty()) throw Wrong(place + ".program: expected a program");
  const ReadJson& identity = FieldOf(json, "identity", place);
  static_cast<void>(TextOf(json, "search", place));
  static_cast<void>(TextOf(identity, "command", place + ".identity"));
  static_cast<void>(ReadList(identity, "files", place + ".identity", FileOf));
  static_cast<void>(NumberOf<int64_t>(FieldOf(json, "summary", place), "status", place));
  static_cast<void>(NumberOf<int64_t>(FieldOf(json, "counts", place), "runs", place + ".counts"));
  static_cast<void>(TextsOf(json, "notes", place));
  static_cast<void>(ReadList(json, "findings", place, check_cause));
  static_cast<void>(ReadList(json, "of_libraries", place, check_cause));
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

// Calls `read` with each element of the list in `text`, and with its number.
template <typename Read>
ErrorOr<void> ReadEach(std::string_view text, const std::string& file_name,
                       const std::string& writer, Read read) {
  const std::string expected = "; expected what `cmapsim " + writer + "` writes";
  try {
    const ReadJson json = ReadJson::parse(text);
    if (!json.is_array()) throw Wrong("it is no list of targets");
    for (size_t i = 0; i < json.size(); ++i) read(json[i], std::to_string(i + 1));
  } catch (const ReadJson::parse_error& e) {
    const size_t stop = std::min(std::max<size_t>(e.byte, 1) - 1, text.size());
    const auto line = 1 + std::ranges::count(text.substr(0, stop), '\n');
    return Error(file_name + ":" + std::to_string(line) + ": is no JSON: " + WhyNoJson(text, stop) +
                 expected);
  } catch (const std::exception& e) {
    return Error(file_name + ": " + e.what() + expected);
  }
  return {};
}

}  // namespace

bool RecordedTarget::Fails(std::string_view verdict, std::string_view compatible) const {
  const auto bad = [](std::string_view word) {
    return word == VerdictName(Verdict::kFail) || word == VerdictName(Verdict::kUnexpectedPass);
  };
  return bad(verdict) || (claims_compatibility && bad(compatible));
}

ErrorOr<std::vector<RecordedTarget>> ReadResults(std::string_view text,
                                                 const std::string& file_name) {
  std::vector<RecordedTarget> targets;
  const auto read = ReadEach(text, file_name, "check --format=json --output=PATH",
                             [&targets](const ReadJson& json, const std::string& number) {
                               targets.push_back(TargetOf(json, "target " + number));
                             });
  if (!read) return Error(read.error());
  return targets;
}

bool IsOfPrograms(std::string_view text) {
  // Results of checks are long, and the search is quicker than the parser.
  if (text.find("\"search\"") == text.npos) return false;
  const ReadJson json = ReadJson::parse(text, nullptr, /*allow_exceptions=*/false);
  return json.is_array() && !json.empty() && json[0].contains("search");
}

ErrorOr<void> CheckProgramResults(std::string_view text, const std::string& file_name) {
  return ReadEach(text, file_name, "sweep --json=PATH -- PROGRAM",
                  [](const ReadJson& json, const std::string& number) {
                    CheckSearch(json, "search " + number);
                  });
}

}  // namespace cmapsim::report
