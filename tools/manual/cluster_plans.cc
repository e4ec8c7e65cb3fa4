#include "tools/manual/cluster_plans.h"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/plan/plan_text.h"
#include "conformance/cluster/plan/units.h"

namespace cmapsim {
inline namespace cluster {
namespace {

using Json = nlohmann::ordered_json;
using namespace units;  // NOLINT(google-build-using-namespace): the rows name the units

struct DescribedField {
  std::string name;
  std::string schema;
  std::string help;
};
std::vector<DescribedField> DescribedFields() {
  using units::Among;
  return {
#define PLAIN(name, unit, help) {#name, (unit).schema, help},
#define OWN(name, statement, value, schema, help) {#name, schema, help},
#include "conformance/cluster/plan/plan_fields.inc"
  };
}

// A map with only these fields, or a value of the other types.
Json MapSchema(const Json& types, const std::vector<std::pair<std::string, std::string>>& fields,
               const std::vector<std::string>& required = {}) {
  Json map = {{"type", types}, {"additionalProperties", false}, {"required", required}};
  for (const auto& [name, schema] : fields) map["properties"][name] = Json::parse(schema);
  return map;
}

Json StepSchema() {
  const auto schema_of = [](const NamedField& one) {
    return Json::parse(VisitField(one.field, [](const auto& unit, auto) { return unit.schema; }));
  };
  Json step =
      Json::parse(R"({"type": "object", "dependencies": {"at": ["when"], "nth": ["when"]}})");
  for (const StepRow& row : StepRows()) {
    Json kind = MapSchema("object", {});
    for (const NamedField& one : row.fields) {
      kind["properties"][one.name] = schema_of(one);
      if (one.is_needed) kind["required"].push_back(one.name);
    }
    kind["properties"][row.name()]["description"] = row.help;
    for (const NamedField& one : kMomentFields) kind["properties"][one.name] = true;
    step["oneOf"].push_back(kind);
  }
  for (const NamedField& one : kMomentFields) step["properties"][one.name] = schema_of(one);
  return step;
}

// The maps inside the fields of a plan.
Json Definitions() {
  const std::string text = Text("", "").schema;
  const std::string texts = Texts("").schema;
  Json all = Json::parse(R"({
    "nodes": {"type": ["string", "integer", "array"], "minItems": 1,
      "items": {"$ref": "#/definitions/nodes"}},
    "files": {"type": "object", "propertyNames": {"pattern": "^/."}, "additionalProperties": {"anyOf":
      [{"$ref": "#/definitions/file"}, {"type": "array", "items": {"$ref": "#/definitions/file"}}]}}})");
  all["file"] = MapSchema(
      {"string", "number", "null", "object"},
      {{"text", text}, {"from", text}, {"mode", text}, {"on", Nodes(Among::kAll).schema}});
  all["node"] = MapSchema({"string", "object"},
                          {{"name", text},
                           {"corosync", Sections().schema},
                           {"programs", texts},
                           {"files", R"({"$ref": "#/definitions/files"})"},
                           {"later", Truth().schema},
                           {"address", text},
                           {"listed", Truth().schema},
                           {"build", Choice("", kBuilds).schema}},
                          {"name"});
  all["resource"] = MapSchema("object", {{"agent", R"({"enum": ["stand-in", "real"]})"},
                                         {"host", text},
                                         {"runs_on", texts},
                                         {"promoted_on", texts},
                                         {"longest_outage", Duration().schema},
                                         {"reached_from", text},
                                         {"scores", R"({"type": "object"})"}});
  all["key"] = MapSchema(
      "object",
      {{"key",
        R"({"type": "string", "pattern": "^([-A-Za-z0-9._/:]|\\\\x[0-9A-Fa-f]{2}){3,255}$"})"},
       {"value", R"({"type": "string", "pattern": ":"})"}},
      {"key", "value"});
  all["oracle"] = MapSchema(
      {"string", "boolean", "object"},
      {{"name", R"({"type": "string", "pattern": "^[A-Za-z][-A-Za-z0-9_.]*$"})"}, {"run", text}},
      {"run"});
  all["step"] = StepSchema();
  return all;
}

// Each field and each step gets one line.
std::string Indented(const Json& value, const std::string& indent = "") {
  if (value.dump().size() < 720) return value.dump();
  std::vector<std::string> lines;
  for (const auto& item : value.items())
    lines.push_back(indent + "  " + (value.is_array() ? "" : Json(item.key()).dump() + ": ") +
                    Indented(item.value(), indent + "  "));
  return fmt::format("{}\n{}\n{}{}", value.is_array() ? '[' : '{', fmt::join(lines, ",\n"), indent,
                     value.is_array() ? ']' : '}');
}

constexpr std::string_view kPage = R"(# Plans of clusters

<!-- `bazel run //docs:write_schemas` writes this page. -->

These are the fields, steps and clauses of [`cmapsim cluster`](../guides/cluster.md).
A plan begins with `cmapsim: 1`, and has a [schema](../../schemas/cluster.schema.json).

## Fields

| field | meaning |
|---|---|
{}
Other pages explain [settings](clusters.md#settings), [files](../guides/cluster.md#files), [resources](../guides/pacemaker.md#a-plan) and [sbd](pacemaker.md#sbd).
A `corosync.conf` has at most 1 MiB, and at most 16 levels of sections.

## Steps

Each step can also have `after`, `when`, `at`, `nth`, `settled` and `wait`, which say [when it runs](clusters.md#when-a-step-runs).
With `optional: true`, it is no error if the step [has no effect](clusters.md#what-has-no-effect).

| step | meaning |
|---|---|
{}
NODES is a name, a list of names, or `all`; `on` is all by default, unless the row says otherwise.
`and` selects the links between the two sets of nodes, `from` only the direction from the second set to the first, and `ring` a single ring, so that the cuts of other rings stay.
`start` reconfigures only a node whose corosync is not running, and `reload` cannot remove a `node`.
A `say` also gives its `size`, or the default, to the messages of an earlier one that are not sent yet.
NAME is a group for `join` and `leave`, and otherwise a resource, a fence device, or the path of a disk.
Its fault survives a reboot, except for a plain `fail` of a resource.
OPERATION is one of its agent's, such as `start`, `stop`, `monitor`, `promote` or `reboot`.
[CALLS](clusters.md#calls) and [SECTIONS](clusters.md#settings) have several forms.

## Clauses

"In the end" means after the cluster has had [time to recover](clusters.md#what-is-judged).
That section also says when a clause does not apply.

| clause | judged | promise |
|---|---|---|
{})";

}  // namespace

std::string ClusterSchema() {
  Json schema = Json::parse(R"({
    "$schema": "http://json-schema.org/draft-07/schema#", "title": "A cluster's plan of cmapsim",
    "oneOf": [{"required": ["nodes"]}, {"required": ["configuration"]}]})");
  schema.update(MapSchema("object", {{"cmapsim", R"({"const": 1})"}}, {"cmapsim"}));
  for (const auto& [name, of_field, help] : DescribedFields())
    (schema["properties"][name] = Json::parse(of_field))["description"] = help;
  schema["definitions"] = Definitions();
  return Indented(schema) + "\n";
}

std::string ClusterPlansPage() {
  std::string fields;
  std::string steps;
  std::string clauses;
  for (const DescribedField& field : DescribedFields())
    fields += fmt::format("| `{}` | {} |\n", field.name, field.help);
  for (const StepRow& row : StepRows())
    steps += fmt::format("| {} | {} |\n", FormatUsage(row), row.help);
  for (const auto& [id, when, promise] : ClusterClauses()) {
    constexpr const char* kWhen[] = {"always", "on good links", "in the end"};
    clauses += fmt::format("| `{}` | {} | {} |\n", id, kWhen[static_cast<size_t>(when)], promise);
  }
  return fmt::format(kPage, fields, steps, clauses);
}

}  // namespace cluster
}  // namespace cmapsim
