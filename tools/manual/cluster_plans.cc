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

constexpr std::string_view kPage = R"(# Cluster plans

<!-- `bazel run //docs:write_schemas` writes this page. -->

This page lists the plan fields, steps and clauses of [`cmapsim cluster`](../guides/cluster.md).
A plan begins with `cmapsim: 1` and follows a [JSON schema](../../schemas/cluster.schema.json).

## Fields

| field | meaning |
|---|---|
{}
Other pages explain [settings](clusters.md#settings), [files](../guides/cluster.md#files), [resources](../guides/pacemaker.md#a-plan) and [sbd](pacemaker.md#sbd).
A `corosync.conf` can be at most 1 MiB in size, with at most 16 levels of sections.

## Steps

Each step can also have `after`, `when`, `at`, `nth`, `settled` and `wait`, which control [when it runs](clusters.md#when-a-step-runs).
With `optional: true`, it is not an error if the step [has no effect](clusters.md#what-has-no-effect).

| step | meaning |
|---|---|
{}
NODES is a name, a list of names, or `all`.
`on` defaults to all nodes, unless the table says otherwise.
The reference describes the syntax of [CALLS](clusters.md#calls) and [SECTIONS](clusters.md#settings).

`and` selects the links between the step's nodes and a second set of nodes.
`from` is similar, but affects only the traffic that comes from the second set.
`ring` restricts the step to one ring; cuts on other rings remain.

For `join` and `leave`, NAME is a CPG group.
For the other steps, NAME is a resource, a fence device or the path of a disk.
Faults in resources, fence devices and disks persist across a reboot, except for a resource crash caused by `fail`.
OPERATION is an agent action, such as `start`, `stop`, `monitor`, `promote` or `reboot`.

`start` changes a node's settings only if its corosync is not running.
The size given in a `say` step also applies to unsent messages from earlier `say` steps.

## Clauses

"At the end" means after the cluster has had [time to recover](clusters.md#what-is-judged).
"On good links" means under the [conditions for timing](clusters.md#time).

| clause | judged | requirement |
|---|---|---|
{})";

}  // namespace

std::string ClusterSchema() {
  Json schema = Json::parse(R"({
    "$schema": "http://json-schema.org/draft-07/schema#", "title": "A cmapsim cluster plan",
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
    constexpr const char* kWhen[] = {"always", "on good links", "at the end"};
    clauses += fmt::format("| `{}` | {} | {} |\n", id, kWhen[static_cast<size_t>(when)], promise);
  }
  return fmt::format(kPage, fields, steps, clauses);
}

}  // namespace cluster
}  // namespace cmapsim
