#include "conformance/spec/expectations.h"

#include <algorithm>
#include <utility>

#include "conformance/spec/clause.h"
#include "conformance/spec/clause_pattern.h"
#include "conformance/spec/earlier/situation_sentences.h"
#include "conformance/spec/embedded.h"
#include "conformance/spec/packed/packed_yaml.h"
#include "conformance/spec/releases/known_releases.h"
#include "conformance/spec/versions.h"
#include "conformance/spec/yaml_fields.h"
#include "sim/core/match/glob.h"
#include "sim/core/text.h"
#include "sim/core/typed_text.h"
#include "sim/core/words.h"
#include "sim/core/yaml_tree.h"
#include "sim/plan/ending/run_ending.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/operations.h"

namespace cmapsim {
inline namespace spec {

extern const EmbeddedTexts kExpectationTexts;
extern const EmbeddedTexts kPackedExpectations;

namespace {

std::string UnknownClause(const std::string& id) {
  std::vector<std::string_view> known;
  for (const Clause& clause : ClauseRegister::Get().clauses()) known.push_back(clause.id);
  const auto near = NearestWord(id, known);
  return "unknown clause " + Quoted(id) +
         (near ? "; did you mean " + Quoted(*near) + "?"
               : "; `cmapsim explain '*'` lists all clauses");
}

std::vector<std::string> ReadVersions(FieldReader& fields, std::string_view name) {
  const std::vector<std::string> texts = fields.TextsOrNone(name);
  // The field is one text, such as "3.1.7, 3.1.8", or a list.
  std::vector<std::string> versions =
      SplitWords(JoinWords(std::vector<std::string_view>(texts.begin(), texts.end())), ", ");
  for (const std::string& one : versions) {
    // Refuse "3,1,7", which would otherwise be read as three versions.
    const bool split = versions.size() > texts.size() && one.find('.') == one.npos;
    if (AreVersions(one) && !split) continue;
    fields.Refuse(name, Quoted(texts.size() == 1 ? texts[0] : one) +
                            " is not a valid version or range; expected a version such as 3.1.7, "
                            "or an ascending range such as 3.0.0..3.1.10");
  }
  return versions;
}

// The version of the build under test. Empty: the file names none.
std::string ReadVersion(FieldReader& fields, std::string_view name) {
  const std::string text = fields.TextOr(name, "");
  if (!text.empty() && !IsVersion(text)) {
    fields.Refuse(name, Quoted(text) +
                            " is not a single version; give one such as 3.1.7, or omit \"" +
                            std::string(name) + "\" if it is unknown");
  }
  return std::string(BareVersion(text));
}

// "3.2.0", or "libqb 2.1.0".
void ReadMended(FieldReader& fields, Expectation& e) {
  constexpr std::string_view kLibqb = "libqb ";
  const std::string text = fields.TextOr("mended", "");
  if (text.empty()) return;
  const bool libqb = text.starts_with(kLibqb);
  const std::string version = text.substr(libqb ? kLibqb.size() : 0);
  (libqb ? e.mended_libqb : e.mended) = BareVersion(version);
  if (!IsVersion(version)) {
    fields.Refuse(
        "mended",
        Quoted(text) +
            " is not a single version; expected a value such as \"3.2.0\" or \"libqb 2.1.0\"");
  }
}

std::string ReadSince(FieldReader& fields) {
  const std::string text = fields.TextOr("since", "");
  std::string_view version = text;
  if (!text.empty() && (TakeTo(version, " ") != "libqb" || !IsVersion(version)))
    fields.Refuse("since", Quoted(text) +
                               " is not a libqb version; expected a value such as \"libqb 2.0.9\"");
  return std::string(BareVersion(version));
}

// Without quotes, YAML takes [CS_OK, 0 callbacks] for two outcomes, and neither would ever match.
std::vector<std::string> ReadOutcomes(FieldReader& fields) {
  std::vector<std::string> outcomes = fields.Texts("accept");
  for (size_t i = 1; i < outcomes.size(); ++i) {
    const std::string& count = outcomes[i];
    if (!outcomes[i - 1].starts_with("CS_") || outcomes[i - 1].find(',') != std::string::npos ||
        (count != "0 callbacks" && count != "1 callback" && count != "several callbacks")) {
      continue;
    }
    fields.Refuse("accept", "YAML splits this outcome at its comma; put it in quotes: " +
                                Quoted(outcomes[i - 1] + ", " + count));
  }
  std::vector<std::string> accepted;
  for (const std::string& outcome : outcomes) {
    const std::string_view form = ExpectedForm(outcome);
    if (std::ranges::count(accepted, form) == 0) accepted.emplace_back(form);
  }
  return accepted;
}

// Reads an id, or the sentence that stood for it in earlier files. Two plans can have one sentence.
std::vector<Situation> ReadSituations(FieldReader& fields, std::string_view clause) {
  const std::string text = fields.TextOr("situation", "usual");
  if (auto situation = ParseSituation(text)) return {std::move(*situation)};
  std::vector<Situation> all = SituationsOf(clause, text);
  if (all.empty()) fields.Refuse("situation", ParseSituation(text).error());
  return all;
}

std::vector<std::string> ReadWords(FieldReader& fields, std::string_view name,
                                   std::span<const std::string_view> known) {
  std::vector<std::string> words = fields.TextsOrNone(name);
  for (const std::string& word : words) {
    if (std::ranges::count(known, word) == 0)
      fields.Refuse(name, "unknown name " + Quoted(word) + "; " + Suggestion(word, known));
  }
  return words;
}

int64_t ReadRevision(FieldReader& fields, std::string_view name) {
  const auto revision = ParseNumber<int64_t>(fields.TextOr(name, "0"));
  if (!revision || *revision < 0) fields.Refuse(name, "expected a non-negative integer, such as 2");
  return revision.value_or(0);
}

std::vector<std::string> AllFunctions() {
  std::vector<std::string> all;
  for (size_t i = 0; i < kOperations.size(); ++i) {
    if (IsLibraryCall(static_cast<Op>(i))) all.push_back(FunctionOf(static_cast<Op>(i)));
  }
  return all;
}

void ReadLaterCalls(FieldReader& fields, Expectation& e) {
  const std::vector<std::string> functions = AllFunctions();
  std::vector<std::string_view> words(functions.begin(), functions.end());
  e.in = ReadWords(fields, "in", words);
  words.push_back(kWrongResult);
  e.after = ReadWords(fields, "after", words);
  if (e.calls.empty() && e.in.size() + e.after.size() > 0) {
    fields.Refuse(
        e.in.empty() ? "after" : "in",
        "the entry must also list the C library calls that fail, as in \"calls: [recv]\"");
  }
}

void ReadFailedCalls(FieldReader& fields, const std::vector<Situation>& situations,
                     Expectation& e) {
  e.calls = ReadWords(fields, "calls", LibcCallNames());
  e.errnos = ReadWords(fields, "errnos", ErrnoNames());
  e.caller = ReadCaller(fields);
  if (e.caller && e.calls.empty())
    fields.Refuse(
        "caller",
        "the entry must also list the C library calls that fail, as in \"calls: [recv]\"");
  const bool needs_calls = !situations.empty() && situations[0].parameter().empty() &&
                           situations[0].row().parameter == SituationParameter::kFailedCall;
  const bool is_anywhere = !e.calls.empty() && fields.Find("situation") == nullptr;
  if (needs_calls && e.calls.empty()) {
    fields.Refuse(
        "situation",
        "the entry must also list the C library calls that fail, as in \"calls: [recv]\"");
  } else if (!needs_calls && !is_anywhere && e.calls.size() + e.errnos.size() > 0) {
    fields.Refuse(e.calls.empty() ? "errnos" : "calls",
                  "an entry with \"calls\" or \"errnos\" needs a situation such as "
                  "errno.in_request, without a parameter");
  }
}

// Only an entry that names a fault may have globs.
bool NamesClause(const Expectation& e) {
  if (!e.NamesFault()) return ClauseRegister::Get().Find(e.clause) != nullptr;
  const std::vector<Glob> globs = ClausePattern::Checked(e.clause).included;
  return !globs.empty() && std::ranges::none_of(globs, [](const Glob& glob) {
    return ClauseRegister::Get().Match(glob.text()).empty();
  });
}

// Returns one expectation for each situation.
ErrorOr<std::vector<Expectation>> ReadExpectation(const YamlNode& node,
                                                  std::string_view file_name) {
  FieldReader fields(node, file_name);
  Expectation e;
  e.clause = fields.Text("clause");
  const std::vector<Situation> situations = ReadSituations(fields, e.clause);
  ReadFailedCalls(fields, situations, e);
  ReadLaterCalls(fields, e);
  if (!situations.empty()) e.situation = situations[0];
  e.accept = ReadOutcomes(fields);
  e.line = node.line;
  e.versions = ReadVersions(fields, "versions");
  e.libqb = ReadVersions(fields, "libqb");
  ReadMended(fields, e);
  e.since_libqb = ReadSince(fields);
  const std::string of = fields.TextOr("of", "library");
  e.concerns_service = of == "service";
  if (!e.concerns_service && of != "library")
    fields.Refuse("of", "expected \"library\" or \"service\"");
  e.reason = fields.Text("reason");
  e.effect = fields.TextOr("effect", "");
  e.patch = fields.TextOr("patch", "");
  e.added = ReadRevision(fields, "added");
  e.evidence = fields.Text("evidence");
  e.shows = fields.TextsOrNone("shows");
  for (const std::string& place : e.shows) {
    if (place == "shm" || place == "socket" || place == "live shm" || place == "live socket")
      continue;
    fields.Refuse("shows", "expected \"shm\", \"socket\", \"live shm\" or \"live socket\"");
  }
  if (!e.clause.empty() && !NamesClause(e)) {
    fields.Refuse("clause", UnknownClause(e.clause));
  }
  if (auto error = fields.Finish()) return Error(*error);
  std::vector<Expectation> all(situations.size(), e);
  for (size_t i = 0; i < all.size(); ++i) all[i].situation = situations[i];
  return all;
}

std::vector<std::string> ReadLacks(FieldReader& fields) {
  const std::vector<std::string> all = AllFunctions();
  const std::vector<std::string_view> functions(all.begin(), all.end());
  std::vector<std::string> lacks = fields.TextsOrNone("lacks");
  for (const std::string& name : lacks) {
    if (std::ranges::count(all, name) > 0) continue;
    const auto near = NearestWord(name, functions);
    fields.Refuse("lacks", Quoted(name) + " is not a function in cmap.h; " +
                               (near ? "did you mean " + Quoted(*near) + "?"
                                     : "expected a list such as [cmap_inc, cmap_dec]"));
  }
  return lacks;
}

}  // namespace

std::optional<CallingLibrary> ReadCaller(FieldReader& fields) {
  const std::string name = fields.TextOr("caller", "");
  for (const CallingLibrary library : {CallingLibrary::kLibqb, CallingLibrary::kLibcmap}) {
    if (name == LibraryName(library)) return library;
  }
  if (!name.empty()) fields.Refuse("caller", "expected \"libqb\" or \"libcmap\"");
  return std::nullopt;
}

std::string_view ExpectedForm(std::string_view outcome) {
  const auto signal = RunEnding::Parse(outcome).signal;
  return signal && IsSignalOfDefect(*signal) ? EndingName(EndingKind::kCrash) : outcome;
}

bool Expectation::Covers(std::string_view judged, const Situation& met) const {
  if (!NamesFault()) return situation == met && clause == judged;
  if (calls.empty()) return situation == met && ClausePattern::Checked(clause).Matches(judged);
  std::string_view error = met.parameter();
  const std::string_view call = TakeTo(error, ".");
  return (situation.id() == met.id() || (situation.IsUsual() && met.IsFault())) &&
         std::ranges::count(calls, call) > 0 &&
         (errnos.empty() || std::ranges::count(errnos, error) > 0) &&
         ClausePattern::Checked(clause).Matches(judged);
}

bool Expectation::ExcusesEveryCrash() const {
  return situation.IsUsual() && !NamesFault() &&
         std::ranges::any_of(accept, [](const std::string& outcome) {
           const auto ending = ParseEnding(outcome);
           return ending == EndingKind::kCrash || ending == EndingKind::kExit;
         });
}

bool Expectation::Accepts(std::string_view outcome) const {
  return std::find(accept.begin(), accept.end(), ExpectedForm(outcome)) != accept.end();
}

bool Expectation::IsRequiredOf(const TestedVersions& build) const {
  if (versions.empty() && libqb.empty()) return false;
  // A user's file may know of later releases than cmapsim does.
  const std::string_view version = is_shipped ? JudgedVersion(build.corosync) : build.corosync;
  return (versions.empty() || IncludesVersion(versions, version)) &&
         (libqb.empty() || IncludesVersion(libqb, build.libqb));
}

bool Expectation::IsAbsentFrom(const TestedVersions& build) const {
  return (!mended.empty() && IsAtLeast(build.corosync, mended)) ||
         (!mended_libqb.empty() && IsAtLeast(build.libqb, mended_libqb)) ||
         IsBefore(build.libqb, since_libqb);
}

void Expectations::Add(Expectation expectation) {
  by_clause_[std::hash<std::string_view>()(expectation.clause)].push_back(list_.size());
  list_.push_back(std::move(expectation));
}

Expectations Expectations::Shipped() const {
  Expectations all = *this;
  for (Expectation& entry : all.list_) entry.is_shipped = true;
  return all;
}

void Expectations::InheritFromService() {
  if (target == CorosyncExpectations().target) return;
  for (Expectation known : CorosyncExpectations().list()) {
    if (!known.concerns_service) continue;
    if (const Expectation* const own = Find(known.clause, known.situation)) {
      std::vector<std::string>& accept = list_[static_cast<size_t>(own - list_.data())].accept;
      accept.insert(accept.end(), known.accept.begin(), known.accept.end());
      continue;
    }
    // Clear the versions of the inherited entry: a library may hide the departure, so it is not
    // required, and the library's version says nothing about the service.
    known.versions = known.libqb = {};
    known.mended = known.mended_libqb = {};
    known.is_inherited = true;
    Add(std::move(known));
  }
}

void Expectations::InheritLaterEntries() {
  const auto has_calls = [](const Expectation& e) { return !e.calls.empty(); };
  // Ignore entries without a situation: --update-expectations adds them to old copies too, so they
  // do not show that the file is recent.
  const bool knows_failed_calls = std::ranges::any_of(
      list_, [&](const Expectation& e) { return has_calls(e) && !e.situation.IsUsual(); });
  bool concerns_failed_calls = false;
  for (const Expectation& later : CorosyncExpectations().list()) {
    concerns_failed_calls = concerns_failed_calls || has_calls(later);
    if (later.added <= revision && (knows_failed_calls || !concerns_failed_calls)) continue;
    if (!has_calls(later) && Find(later.clause, later.situation) != nullptr) continue;
    Add(later);
    list_.back().is_inherited = true;
  }
}

bool Expectations::Accepts(std::string_view clause, const Situation& situation,
                           std::string_view outcome) const {
  const Expectation* const known = Find(clause, situation, outcome);
  return known != nullptr && known->Accepts(outcome);
}

const Expectation* Expectations::Find(std::string_view clause, const Situation& situation,
                                      std::string_view outcome) const {
  if (situation.IsFault()) {
    const Expectation* found = nullptr;
    for (const Expectation& e : list_) {
      if (!e.Covers(clause, situation)) continue;
      if (e.Accepts(outcome)) return &e;
      if (found == nullptr || e.calls.empty()) found = &e;
    }
    return found;
  }
  const auto of_clause = by_clause_.find(std::hash<std::string_view>()(clause));
  if (of_clause == by_clause_.end()) return nullptr;
  for (const size_t i : of_clause->second) {
    if (list_[i].Covers(clause, situation)) return &list_[i];
  }
  return nullptr;
}

namespace {

ErrorOr<Expectations> ReadExpectationsFile(const YamlNode& root, std::string_view file_name) {
  FieldReader fields(root, file_name);
  Expectations all;
  all.target = fields.Text("target");
  const auto compatible = ParseTruth(fields.TextOr("compatible", "yes"));
  if (!compatible) fields.Refuse("compatible", "expected \"yes\" or \"no\"");
  all.compatible = compatible.value_or(true);
  all.version = ReadVersion(fields, "version");
  all.libqb = ReadVersion(fields, "libqb");
  all.lacks = ReadLacks(fields);
  all.revision = ReadRevision(fields, "revision");
  const std::vector<const YamlNode*> maps = fields.Maps("expectations");
  if (auto error = fields.Finish()) return Error(*error);
  for (const YamlNode* node : maps) {
    auto expectations = ReadExpectation(*node, file_name);
    if (!expectations) return Error(expectations.error());
    for (Expectation& expectation : *expectations) {
      const Expectation* const first = all.Find(expectation.clause, expectation.situation);
      if (first != nullptr && !first->NamesFault() && !expectation.NamesFault()) {
        return Error(AtPlace(file_name, node->line, node->column,
                             "duplicate expectation: same clause and situation as line " +
                                 std::to_string(first->line) +
                                 "; use one entry, and list all outcomes in \"accept\""));
      }
      all.Add(std::move(expectation));
    }
  }
  return all;
}

}  // namespace

ErrorOr<Expectations> LoadExpectations(std::string_view text, std::string_view file_name) {
  const auto root = ReadYaml(text, file_name);
  if (!root) return Error(root.error());
  return ReadExpectationsFile(*root, file_name);
}

std::string_view CorosyncExpectationsText() { return kExpectationTexts.front().text; }

const Expectations& CorosyncExpectations() {
  static const Expectations instance = [] {
    const YamlNode files = UnpackYaml(kPackedExpectations.front().text);
    return Embedded(ReadExpectationsFile(files.children[1], files.children[0].text)).Shipped();
  }();
  return instance;
}

}  // namespace spec
}  // namespace cmapsim
