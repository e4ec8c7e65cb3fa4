#include "conformance/compare/schemas.h"

#include <limits>
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <span>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "conformance/cluster/report/cluster_fields.h"
#include "conformance/programs/report/search_fields.h"
#include "conformance/spec/situations.h"
#include "sim/plan/fault.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/operations.h"
#include "sim/plan/plan.h"
#include "sim/plan/plan_fields.h"
#include "sim/plan/yaml/plan_forms.h"

namespace cmapsim {
inline namespace compare {
namespace {

using Json = nlohmann::ordered_json;

Json SchemaHeader(std::string_view name, std::string_view description) {
  return {{"$schema", "http://json-schema.org/draft-07/schema#"},
          {"title", "cmapsim: " + std::string(name)},
          {"description", description}};
}

Json EnumSchema(std::span<const std::string_view> words) { return {{"enum", words}}; }

Json Ref(std::string_view name) { return {{"$ref", "#/definitions/" + std::string(name)}}; }

Json WithDescription(Json schema, std::string_view description) {
  // Wrap a reference in allOf, because JSON Schema draft 7 ignores the keys beside "$ref".
  if (schema.contains("$ref")) schema = {{"allOf", {std::move(schema)}}};
  schema["description"] = description;
  return schema;
}

Json ArrayOf(Json item) { return {{"type", "array"}, {"items", std::move(item)}}; }

Json Integer(uint64_t least, uint64_t most) {
  return {{"type", "integer"}, {"minimum", least}, {"maximum", most}};
}

Json AnyOf(std::initializer_list<Json> schemas) { return {{"anyOf", Json(schemas)}}; }

// An object with these fields and no others.
Json Object(Json properties, const std::vector<std::string_view>& required) {
  return {{"type", "object"},
          {"properties", std::move(properties)},
          {"required", required},
          {"additionalProperties", false}};
}

const Json kNull = {{"type", "null"}};
const Json kNumber = {{"type", "integer"}};
const Json kText = {{"type", "string"}};
const Json kCount = {{"type", "integer"}, {"minimum", 0}};

Json DurationSchema() {
  return AnyOf({{{"const", 0}},
                {{"type", "string"}, {"pattern", std::string("^(0|") + kDurationPattern + ")$"}}});
}

// The definitions to which the rest of a plan's schema refers.
Json Definitions() {
  return {{"duration",
           WithDescription(
               DurationSchema(),
               "A number with a unit (ns, us, ms, s, m, h or d), such as 1.5s or 1h30m; or 0.")},
          // Allow numbers and booleans too, because YAML reads a key such as 12 or true as one.
          {"key", WithDescription({{"type", {"string", "number", "boolean"}}},
                                  "A key name. \\xNN stands for one byte.")},
          {"value", WithDescription(
                        {{"type", "string"}, {"pattern", "^(unset|[a-z0-9]+[:!])"}},
                        "A type and a value, such as uint32:7, string:\"text\" or binary:00ff.")},
          {"handle", Integer(0, std::numeric_limits<uint64_t>::max())}};
}

// What each form of sim/plan/yaml/plan_forms.h takes.
Json SchemaOf(const form::Truth&) { return {{"type", "boolean"}}; }
Json SchemaOf(const form::Null&) { return kNull; }
Json SchemaOf(const form::Joined&) { return {{"enum", {"joined", "left"}}}; }
Json SchemaOf(const form::Duration&) { return Ref("duration"); }
Json SchemaOf(const form::Timeout&) { return AnyOf({{{"const", "forever"}}, Ref("duration")}); }
Json SchemaOf(const form::Jump&) {
  return {{"type", "string"}, {"pattern", std::string("^-?") + kDurationPattern + "$"}};
}
Json SchemaOf(const form::Key&) { return Ref("key"); }
Json SchemaOf(const form::Name&) { return kText; }
Json SchemaOf(const form::Bytes&) { return {{"type", {"string", "number", "boolean"}}}; }
Json SchemaOf(const form::Partitions&) {
  const Json ids = ArrayOf(Integer(1, UINT32_MAX));
  return AnyOf({ArrayOf(ids), ids});
}
Json SchemaOf(const form::Pattern&) {
  return WithDescription({{"type", "string"}, {"pattern", "^[ -~]{1,255}$"}},
                         "A shell pattern for the key of the call, such as nodelist.*.");
}
Json SchemaOf(const form::Errno&) { return EnumSchema(ErrnoNames()); }
Json SchemaOf(const form::Revents&) {
  return ArrayOf({{"enum", {"IN", "OUT", "ERR", "HUP", "NVAL"}}});
}
Json SchemaOf(const form::TrackMask&) {
  return AnyOf({ArrayOf({{"enum", {"add", "delete", "modify", "prefix"}}}), kNumber});
}
Json SchemaOf(const form::ErrorCode&) {
  return WithDescription(
      AnyOf({{{"type", "string"}, {"pattern", "^CS_(OK|ERR_[A-Z_]+)$"}}, kNumber}),
      "The name of a CS_ERR_ code, or a number.");
}
Json SchemaOf(const form::Word& word) {
  return word.or_number ? AnyOf({EnumSchema(word.words), kNumber}) : EnumSchema(word.words);
}
template <typename T>
Json SchemaOf(const form::Number<T>& number) {
  return {{"type", "integer"}, {"minimum", number.least}, {"maximum", number.greatest}};
}
template <typename Form>
Json SchemaOf(const form::OrNull<Form>& either) {
  return AnyOf({SchemaOf(static_cast<const Form&>(either)), kNull});
}
// The members whose form is form::Own.
Json SchemaOf(const std::optional<Value>&) { return AnyOf({Ref("value"), kNull}); }
Json SchemaOf(const std::vector<Reaction>&) { return ArrayOf(Ref("reaction")); }
Json SchemaOf(const std::vector<std::string>&) { return ArrayOf(Ref("key")); }
Json SchemaOf(const std::vector<FirstKey>&) {
  return ArrayOf(Object({{"key", Ref("key")}, {"value", Ref("value")}}, {"key", "value"}));
}

// Whole is Step or Fault.
template <typename Whole, typename Field>
Json SchemaOfField(Field field) {
  Json schema;
  Whole whole;
  VisitField(field, whole, [&schema]<typename Form>(const auto& member, const Form& its_form) {
    if constexpr (std::is_same_v<Form, form::Own>) {
      schema = SchemaOf(member);
    } else {
      schema = SchemaOf(its_form);
    }
  });
  return schema;
}

std::vector<std::string_view> FieldNamesIn(StepFieldSet set) {
  std::vector<std::string_view> names;
  for (size_t i = 0; i < StepFieldNames().size(); ++i) {
    if ((set >> i & 1) != 0) names.push_back(StepFieldNames()[i]);
  }
  return names;
}

// Rules for the fields that a step may have and must have, one for each group of operations with
// the same fields.
Json StepRules() {
  std::map<std::pair<StepFieldSet, StepFieldSet>, std::vector<std::string_view>> groups;
  for (size_t i = 0; i < kOperations.size(); ++i) {
    const auto op = static_cast<Op>(i);
    StepFields fields = FieldsOf(op, Actor::kClient);
    if (PeerMay(op)) fields.takes |= FieldsOf(op, Actor::kPeer).takes;
    if (ServiceMay(op)) fields.takes |= FieldsOf(op, Actor::kService).takes;
    fields.takes |= Bit(StepField::kBy);
    groups[{fields.takes, fields.needs}].push_back(OpName(op));
  }
  Json rules = Json::array();
  for (const auto& [fields, ops] : groups) {
    std::vector<std::string_view> takes = FieldNamesIn(fields.first);
    takes.emplace_back("op");
    rules.push_back({{"if", {{"properties", {{"op", EnumSchema(ops)}}}}},
                     {"then",
                      {{"required", FieldNamesIn(fields.second)},
                       {"propertyNames", {{"enum", std::move(takes)}}}}}});
  }
  return rules;
}

Json StepSchema() {
  Json properties = {{"op", WithDescription(EnumSchema(OpNames()), "The operation.")}};
  const auto add = [&properties](StepField field, const char* name, std::string_view help) {
    Json schema = SchemaOfField<Step>(field);
    if (field == StepField::kValueLen) schema = AnyOf({kNull, schema});
    properties[name] = help.empty() ? schema : WithDescription(schema, help);
  };
#define CMAPSIM_FIELD(enumerator, name, member, form, written, help) \
  add(StepField::enumerator, name, help);
#include "sim/plan/step_fields.inc"
#undef CMAPSIM_FIELD
  Json step = Object(std::move(properties), {"op"});
  step["allOf"] = StepRules();
  return step;
}

// Returns a pattern that matches `text` followed by `more`. "*" in `text` stands for the name of a
// call.
std::string AnchoredPattern(std::string_view text, std::string_view more = "") {
  std::string pattern = "^";
  for (const char c : text) {
    if (c == '*') {
      pattern += "[a-z0-9_]+";
    } else if (c == '.') {
      pattern += "[.]";
    } else {
      pattern += c;
    }
  }
  return pattern.append(more) + "$";
}

Json FaultSchema() {
  Json properties = {
      {"fault",
       WithDescription(
           EnumSchema(FaultNames()),
           "The name of the fault, as layer.operation.effect; see docs/reference/faults.md.")},
      {"nth", WithDescription(kCount,
                              "Injects the fault at the Nth matching call or request, counted from "
                              "1; 0 means every one.")},
      {"from", WithDescription(
                   {{"type", "integer"}, {"minimum", 1}},
                   "Injects the fault at the Nth matching call or request and at all later ones.")},
      {"one_in",
       WithDescription(
           {{"type", "integer"}, {"minimum", 1}},
           "Injects the fault at each matching call or request with a probability of 1 in N.")},
      {"optional", WithDescription({{"type", "boolean"}},
                                   "Allows the run to pass even if the fault is never injected.")},
      {"process", WithDescription({{"type", "string"}, {"pattern", "^[A-Za-z0-9._+-]{1,31}$"}},
                                  "Applies the fault to all processes that run this program, and "
                                  "counts their calls together.")}};
  for (size_t i = 0; i < FaultFieldNames().size(); ++i) {
    properties[std::string(FaultFieldNames()[i])] =
        SchemaOfField<Fault>(static_cast<FaultField>(i));
  }
  Json fault = Object(std::move(properties), {"fault"});
  for (const FaultRow& row : FaultTable()) {
    std::vector<std::string_view> needs;
    std::vector<std::string_view> takes = {"fault", "nth", "from", "one_in", "optional"};
    if (row.OfHost()) takes.emplace_back("process");
    for (size_t i = 0; i < FaultFieldNames().size(); ++i) {
      const auto field = static_cast<FaultField>(i);
      if (!row.Takes(field)) continue;
      takes.push_back(FaultFieldNames()[i]);
      if (!IsOptional(field)) needs.push_back(FaultFieldNames()[i]);
    }
    fault["allOf"].push_back(
        {{"if", {{"properties", {{"fault", {{"pattern", AnchoredPattern(row.name)}}}}}}},
         {"then",
          {{"description", row.sentence},
           {"required", std::move(needs)},
           {"propertyNames", {{"enum", std::move(takes)}}}}}});
  }
  return fault;
}

// A byte may be written as \xNN.
Json InitialKeyNameSchema() {
  return {{"type", {"string", "number"}},
          {"pattern", R"(^([-A-Za-z0-9._/:]|\\x[0-9A-Fa-f]{2}){1,255}$)"}};
}

Json InitialKeysSchema() {
  return ArrayOf(Object({{"key", InitialKeyNameSchema()},
                         {"value", Ref("value")},
                         {"read_only", {{"type", "boolean"}}},
                         {"map", {{"enum", {"ICMAP", "STATS"}}}}},
                        {"key", "value"}));
}

Json ReleaseSchema() {
  std::vector<std::string_view> words = {"installed"};
  for (const ReleaseRow& row : ReleaseTable()) words.push_back(row.version);
  return AnyOf(
      {EnumSchema(words), {{"type", "string"}, {"pattern", "^(v[0-9.]+|v?[0-9.]+[-+].*)$"}}});
}

// An id, alone or with its parameter: "handle.finalized(cmap_set)".
Json SituationSchema() {
  Json alone = Json::array();
  Json with_parameter = Json::array();
  for (const SituationRow& row : SituationTable()) {
    if (row.MayBeBare()) alone.push_back(row.id);
    if (row.parameter == SituationParameter::kNone) continue;
    with_parameter.push_back({{"pattern", AnchoredPattern(row.id, "\\(.+\\)")}});
  }
  return {{"type", "string"}, {"anyOf", {{{"enum", alone}}, {{"anyOf", with_parameter}}}}};
}

Json SchemaOfTarget() {
  auto schema = JsonDescriber::Of(RecordedTarget());
  auto& keys = schema["properties"];
  keys["format"].update({{"minimum", 1}, {"maximum", kResultFormat}});
  keys["seed"]["maximum"] = std::numeric_limits<uint64_t>::max();
  keys["identity"]["description"] =
      "The tested files with their versions and hashes, the kernel, cmapsim's commit, and the "
      "command that repeats the check.";
  keys["counts"]["description"] =
      "The number of clauses with each verdict when the target is compared with the manual pages.";
  keys["compatible_counts"]["description"] =
      "The number of clauses with each verdict when the target is compared with corosync.";
  keys["results"]["description"] =
      "For each clause and each property that tested it, the verdicts and an example failure.";
  keys["situations"]["description"] =
      "The situations that were tested, each with the library's results.";
  keys["causes"]["description"] =
      "The failures, grouped by the first clause that failed in each case.";
  keys["plans"]["description"] =
      "Example plans, each with the command that runs it and, if available, its trace and an "
      "equivalent C program.";
  keys["traces"]["description"] =
      "The traces from running the shipped plans against the simulated service.";
  keys["lacking"]["description"] = "The clauses that have too little evidence.";
  return schema;
}

Json SchemaOfSearch() {
  RecordedSearch of_shard;
  of_shard.identity.shard.count = 2;
  auto schema = JsonDescriber::Of(of_shard);
  auto& keys = schema["properties"];
  keys["search"] = {{"enum", {"sweep", "fuzz"}}};
  for (const char* const list : {"findings", "of_libraries"}) {
    keys[list]["items"]["properties"]["faults"]["description"] =
        "For each fault, the number of runs in which it caused this finding.";
  }
  return schema;
}

}  // namespace

std::string PlanSchema() {
  Json schema = SchemaHeader(
      "a plan",
      "Describes one run: the client's steps, concurrent events, and the faults to inject.");
  const Json steps = ArrayOf(Ref("step"));
  schema.update(Object(
      {{"cmapsim", WithDescription({{"const", 1}}, "The version of the plan format.")},
       {"seed",
        WithDescription(Ref("handle"),
                        "The seed for the random numbers of the simulated host; 0 by default.")},
       {"transport",
        WithDescription({{"enum", {"shm", "socket"}}}, "libqb's transport; shm by default.")},
       {"corosync", WithDescription(ReleaseSchema(), "The corosync version to simulate.")},
       {"cluster",
        Object({{"nodes", WithDescription(Integer(1, kMaxClusterNodes),
                                          "The number of nodes, whose ids count from 1.")},
                {"config", WithDescription(kText, "The text of a corosync.conf.")},
                {"local_node", WithDescription(Integer(1, UINT32_MAX),
                                               "The id of the node on which the program runs.")}},
               {})},
       {"horizon", WithDescription(Ref("duration"),
                                   "The limit on virtual time. A run that is still waiting when it "
                                   "expires is reported as a stall.")},
       {"clock",
        Object({{"reading",
                 WithDescription(Ref("duration"),
                                 "How far virtual time advances each time that a clock is read.")},
                {"jumps", WithDescription({{"type", "boolean"}},
                                          "Whether the clock jumps ahead to skip long waits when a "
                                          "real service is used.")}},
               {})},
       {"watch_process",
        WithDescription(
            {{"type", "boolean"}},
            "Whether the trace records the changes that a library makes to process-wide state.")},
       {"generated",
        WithDescription({{"type", "boolean"}},
                        "Marks a plan as generated by a search. A program that runs with such a "
                        "plan writes to an overlay instead of the real files.")},
       {"keys", WithDescription(InitialKeysSchema(), "The service's initial keys.")},
       {"added_keys",
        WithDescription(InitialKeysSchema(),
                        "Keys to add to the initial keys of a newly started corosync.")},
       {"removed_keys",
        WithDescription(ArrayOf(InitialKeyNameSchema()),
                        "Keys to remove from the initial keys of a newly started corosync.")},
       {"faults", WithDescription(ArrayOf(Ref("fault")), "The faults to inject.")},
       {"tasks", WithDescription(ArrayOf(Object({{"task", Integer(1, kMaxTask)}, {"steps", steps}},
                                                {"task", "steps"})),
                                 "Additional client threads, each started by a `start` step.")},
       {"schedule",
        WithDescription(
            Object({{"one_in",
                     WithDescription(
                         kCount, "Switches threads at each call with a probability of 1 in N.")},
                    {"at_copies",
                     WithDescription(
                         {{"type", "boolean"}},
                         "Whether threads may also be switched when a library calls memcpy.")},
                    {"switches",
                     ArrayOf(Object({{"at", kCount}, {"task", Integer(0, kMaxTask)}}, {"task"}))}},
                   {}),
            "When to switch between the client's threads.")},
       {"steps",
        WithDescription(
            steps, "The steps of the client, of other clients and of the service, in order.")}},
      {"cmapsim"}));
  schema["definitions"] = Definitions();
  schema["definitions"]["reaction"] = Object(
      {{"nth",
        WithDescription(
            kCount,
            "Runs these steps in the Nth invocation of the callback; 0 means every invocation.")},
       {"steps", steps}},
      {"steps"});
  schema["definitions"]["fault"] = FaultSchema();
  schema["definitions"]["step"] = StepSchema();
  return schema.dump(1) + "\n";
}

std::string ExpectationsSchema() {
  const Json texts = AnyOf({kText, {{"type", "array"}, {"items", kText}, {"minItems", 1}}});
  const Json expectation = Object(
      {{"clause", WithDescription(kText, "The id of a clause; `cmapsim explain` lists them.")},
       {"situation",
        WithDescription(SituationSchema(), "The id of a situation; `usual` by default.")},
       {"calls", WithDescription(texts,
                                 "The C library calls whose failure causes the departure. A "
                                 "`situation` such as errno.in_request limits where they fail.")},
       {"errnos",
        WithDescription(texts, "The errno values with which the calls fail; all by default.")},
       {"caller",
        WithDescription(
            Json{{"enum", {"libqb", "libcmap"}}},
            "The library that makes the failing calls; any by default. Requires `calls`.")},
       {"accept", WithDescription(texts, "The outcomes that are accepted.")},
       {"in", WithDescription(
                  texts, "The functions for which the outcomes are accepted. Requires `calls`.")},
       {"after",
        WithDescription(texts,
                        "A list of function names or `wrong result`. The entry applies only if one "
                        "of them has occurred since the failed call. Requires `calls`.")},
       {"versions",
        WithDescription(
            {{"type", {"string", "number", "array"}}},
            "The versions known to have the departure, such as 3.1.7 or the range 3.0.0..3.1.10.")},
       {"libqb", WithDescription({{"type", {"string", "number", "array"}}},
                                 "The affected versions of libqb, if libqb causes the departure.")},
       {"mended",
        WithDescription(
            {{"type", {"string", "number"}}},
            "The first version in which the departure is fixed, such as 3.2.0 or libqb 2.1.0.")},
       {"since",
        WithDescription(kText,
                        "The first version of libqb that has the departure, such as libqb 2.0.9.")},
       {"of", WithDescription({{"enum", {"library", "service"}}},
                              "The component that causes the departure.")},
       {"reason", kText},
       {"effect",
        WithDescription(kText, "The effect on a caller, which is printed below the result table.")},
       {"patch",
        WithDescription(kText, "The patch in tools/dev/corrections that fixes the departure.")},
       {"added", WithDescription({{"type", "integer"}},
                                 "The revision of the file in which the entry was added.")},
       {"evidence", WithDescription(kText, "The path of a plan that reproduces the departure.")},
       {"shows", WithDescription(ArrayOf({{"enum", {"shm", "socket", "live shm", "live socket"}}}),
                                 "The targets on which the plan reproduces the departure.")}},
      {"clause", "accept", "reason", "evidence"});
  Json schema = SchemaHeader("expectations",
                             "Records where a target departs from the manual pages, and why.");
  schema.update(
      Object({{"target", kText},
              // Allow true and false too, because YAML 1.1 reads yes and no as booleans.
              {"compatible", {{"enum", {"yes", "no", true, false}}}},
              {"version", {{"type", {"string", "number"}}}},
              {"libqb", {{"type", {"string", "number"}}}},
              {"revision", WithDescription({{"type", "integer"}},
                                           "If this file is a copy of corosync's expectations "
                                           "file, the revision of the original.")},
              {"lacks", WithDescription(AnyOf({kText, ArrayOf(kText)}),
                                        "The functions that the library does not have.")},
              {"expectations", ArrayOf(expectation)}},
             {"target"}));
  return schema.dump(1) + "\n";
}

std::string ProgramsSchema() {
  Json schema = SchemaHeader("programs",
                             "The output of `cmapsim sweep -- PROGRAM` and `cmapsim fuzz -- "
                             "PROGRAM` with --format=json. Later versions may add keys.");
  schema.update(ArrayOf(SchemaOfSearch()));
  return schema.dump(1) + "\n";
}

std::string ResultsSchema() {
  Json schema = SchemaHeader(
      "results", "The output of `cmapsim check --format=json`. Later versions may add keys.");
  schema.update(ArrayOf(SchemaOfTarget()));
  return schema.dump(1) + "\n";
}

}  // namespace compare
}  // namespace cmapsim
