#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <span>
#include <utility>

#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/cluster/pacemaker/pacemaker_parse.h"
#include "conformance/cluster/plan/plan_text.h"
#include "conformance/cluster/plan/units.h"
#include "sim/core/lists.h"
#include "sim/core/text.h"
#include "sim/core/value.h"
#include "sim/core/words.h"
#include "sim/core/yaml_tree.h"
#include "sim/plan/yaml/plan_nodes.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr size_t kDeepest = 12;
constexpr size_t kMostSteps = 2000;

// "640" or "0640", as chmod(1) takes it.
uint32_t ReadMode(const YamlNode& node) {
  constexpr std::string_view kForm = "an octal mode, such as 644";
  const auto mode = ParseNumber<uint32_t>(ReadScalar(node, kForm), 8);
  if (!mode || *mode > 07777) FailExpected(node, kForm);
  return *mode;
}

class ClusterReader {
 public:
  ClusterReader(std::string_view text, const NodeNameReader& names_in, PlanSource& source)
      : names_in_(names_in), reading_{text, source} {}

  ClusterPlan Read(const YamlNode& root) {
    static constexpr std::string_view kNames[] = {
        "cmapsim",
#define PLAIN(name, ...) #name,
#define OWN PLAIN
#include "conformance/cluster/plan/plan_fields.inc"
    };
    const FieldMap map(root, kNames, "a cluster plan");
    static_cast<void>(ReadNumber<int>(map.Needed("cmapsim"), 1, 1));
    if ((map["nodes"] == nullptr) == (map["configuration"] == nullptr)) {
      Fail(root, "expected either `nodes` or `configuration`");
    }
    if (map["rings"] != nullptr && map["nodes"] == nullptr)
      Fail(*map["rings"],
           "`rings` cannot be used with `configuration`, which defines the rings itself");
    using units::Among, units::CheckOwnPath;
#define PLAIN(name, unit, help) \
  if (map[#name] != nullptr) units::unit.Read(*map[#name], reading_, plan_.name);
#define GIVEN(reader) \
  if (node != nullptr) reader(*node)
#define OWN(name, statement, ...)                             \
  {                                                           \
    [[maybe_unused]] const YamlNode* const node = map[#name]; \
    statement;                                                \
  }
#include "conformance/cluster/plan/plan_fields.h"
#include "conformance/cluster/plan/plan_fields.inc"
    return std::move(plan_);
  }

 private:
  void ReadCorosync(const YamlNode& node) {
    plan_.corosync =
        ReadSections(node, reading_.text, /*may_remove=*/true, reading_.source.settings);
  }
  void ReadUntil(const YamlNode& node) { plan_.until = units::Instant().read(node, reading_); }
  void ReadCommonFiles(const YamlNode& node) { ReadFiles(node, plan_.files, /*may_choose=*/true); }
  void ReadHosts(const YamlNode& node) {
    for (const YamlNode& child : ReadList(node, "a list of names")) ReadNode(child, false);
  }

  // `file`: how a message begins, if the name is not in the plan.
  void AddNode(const YamlNode& place, PlannedNode node, const std::string& file = {}) {
    constexpr std::string_view kLetters =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
    const std::string& name = node.name;
    if (name.size() > 63 || name.find_first_not_of(kLetters) != name.npos || name == "all") {
      Fail(place, file + Quoted(name) +
                      " is not a valid node name; expected at most 63 letters, digits, dots, "
                      "dashes and underscores (\"all\" is reserved)");
    }
    if (std::ranges::find(plan_.nodes, name, &PlannedNode::name) != plan_.nodes.end()) {
      Fail(place, file + "duplicate node name " + Quoted(name));
    }
    if (plan_.size() == kMostPlannedNodes) Fail(place, "too many nodes and hosts; the limit is 64");
    plan_.nodes.push_back(std::move(node));
  }

  void ReadNode(const YamlNode& node, bool member) {
    if (node.kind != YamlNode::Kind::kMap) {
      return AddNode(node, {.name = ReadText(node, "a name"), .member = member});
    }
    static constexpr std::string_view kNames[] = {"name",     "programs", "later", "files",
                                                  "corosync", "build",    "listed"};
    static constexpr std::string_view kOfHosts[] = {"name", "programs", "later", "files",
                                                    "address"};
    using Names = std::span<const std::string_view>;
    const FieldMap map(node, member ? Names(kNames) : Names(kOfHosts),
                       member ? "a node" : "a host");
    PlannedNode planned = {.name = ReadText(map.Needed("name"), "a name"), .member = member};
    planned.programs = ReadTexts(map["programs"], "a command");
    if (const YamlNode* files = map["files"])
      ReadFiles(*files, planned.files, /*may_choose=*/false);
    if (const YamlNode* later = map["later"]) planned.later = ReadBool(*later);
    if (map["corosync"] != nullptr)
      planned.corosync = units::Sections().read(*map["corosync"], reading_);
    if (map["build"] != nullptr) planned.build = ReadChoice(*map["build"], "build", units::kBuilds);
    if (map["listed"] != nullptr) planned.listed = ReadBool(*map["listed"]);
    if (map["address"] != nullptr) {
      planned.address = ReadText(*map["address"], "an address");
      if (!IsIpAddress(planned.address))
        FailExpected(*map["address"], "an address such as 10.0.0.9");
    }
    AddNode(map.Needed("name"), std::move(planned));
  }

  void ReadNodes(const YamlNode& node) {
    if (node.kind == YamlNode::Kind::kScalar) {
      const int count = ReadNumber<int>(node, 1, kMostPlannedNodes);
      for (int i = 1; i <= count; ++i) AddNode(node, {"node" + std::to_string(i)});
      return;
    }
    const std::vector<YamlNode>& names = ReadList(node, "a number, or a list of names");
    if (names.size() == 1 && ParseNumber<uint32_t>(names[0].text)) {
      Fail(node, "this list defines a single node named " + names[0].text +
                     "; to get that many nodes, write `nodes: " + names[0].text +
                     "` without brackets, or list their names");
    }
    for (const YamlNode& child : names) ReadNode(child, true);
    const auto waits = [](const PlannedNode& one) { return one.later || !one.listed; };
    if (std::ranges::all_of(plan_.nodes, waits)) {
      Fail(node,
           "no node starts at the beginning of the run; remove `later: true` and `listed: false` "
           "from at least one node");
    }
  }

  void ReadConfiguration(const YamlNode& node) {
    const std::string name = ReadText(node, "the path of a corosync.conf");
    const auto path = std::filesystem::path(source_.file).parent_path() / name;
    plan_.configuration = BesidePlan(source_.file, name);
    const auto names = names_in_(plan_.configuration);
    if (!names) Fail(node, names.error());
    for (const std::string& one : *names) AddNode(node, {one}, path.string() + ": ");
  }

  void ReadKeys(const YamlNode& node) {
    static constexpr std::string_view kNames[] = {"key", "value"};
    for (const YamlNode& child : ReadList(node, "a list of initial keys")) {
      const FieldMap map(child, kNames, "an initial key");
      constexpr std::string_view kForm = "a value with its type, such as uint32:7";
      const std::string value = ReadText(map.Needed("value"), kForm);
      const auto parsed = ParseValue(value);
      if (!parsed) FailExpected(map.Needed("value"), kForm);
      CheckFirstValue(map.Needed("value"), *parsed);
      plan_.keys.push_back({ReadFirstKeyName(map.Needed("key")), value});
      source_.keys.push_back(child.line);
    }
  }

  void ReadOracles(const YamlNode& node) {
    static constexpr std::string_view kNames[] = {"name", "run"};
    constexpr size_t kLongestName = 80;
    const bool is_list = node.kind == YamlNode::Kind::kList;
    for (const YamlNode& child : is_list ? std::span(node.children) : std::span(&node, 1)) {
      if (child.kind != YamlNode::Kind::kMap) {
        plan_.oracles.push_back({ReadText(child, "a command")});
        continue;
      }
      const FieldMap map(child, kNames, "an oracle");
      const YamlNode* const named = map["name"];
      const std::string name = named == nullptr ? "" : ReadText(*named, "a name");
      // The name becomes part of an id. It begins with a letter, since unnamed oracles get numbers.
      if (named != nullptr && (WordForId(name) != name || name.size() > kLongestName ||
                               std::isalpha(static_cast<unsigned char>(name[0])) == 0)) {
        FailExpected(*named,
                     "a name such as one-leader (a letter followed by up to 79 letters, digits, "
                     "dashes, underscores or dots)");
      }
      if (named != nullptr && std::ranges::count(plan_.oracles, name, &PlannedOracle::name) > 0)
        Fail(*named, "duplicate oracle name");
      plan_.oracles.push_back({ReadText(map.Needed("run"), "a command"), name});
    }
  }

  // A map from paths to a text, to a map of fields, or to a list of these. `may_choose`: `on` can
  // say which nodes get one.
  void ReadFiles(const YamlNode& node, std::vector<PlannedFile>& files, bool may_choose) {
    if (node.kind != YamlNode::Kind::kMap)
      FailExpected(node, "a map from paths to their content, such as {/etc/app.conf: \"size=7\"}");
    for (size_t i = 0; i + 1 < node.children.size(); i += 2) {
      const std::string path = ReadText(node.children[i], "a path");
      CheckPath(node.children[i], path);
      if (path == "/etc/corosync/corosync.conf")
        Fail(node.children[i],
             "cmapsim generates this file; use the `configuration` or `corosync` field instead");
      const YamlNode& value = node.children[i + 1];
      const bool is_list = value.kind == YamlNode::Kind::kList;
      for (const YamlNode& one : is_list ? std::span(value.children) : std::span(&value, 1))
        ReadPlannedFile(one, {path}, files, may_choose);
    }
  }

  void ReadPlannedFile(const YamlNode& node, PlannedFile file, std::vector<PlannedFile>& files,
                       bool may_choose) {
    if (node.kind != YamlNode::Kind::kMap) {
      if (!IsNull(node)) file.content = ReadScalar(node, "the text of the file");
      return files.push_back(std::move(file));
    }
    static constexpr std::string_view kNames[] = {"text", "from", "mode", "on"};
    const FieldMap map(node, std::span(kNames).first(may_choose ? 4 : 3), "a file");
    if ((map["text"] == nullptr) == (map["from"] == nullptr))
      Fail(node, "expected either `text` or `from`");
    if (const YamlNode* text = map["text"])
      file.content = ReadScalar(*text, "the text of the file");
    if (const YamlNode* from = map["from"]) {
      file.from = BesidePlan(source_.file, ReadText(*from, "the path of a file"));
      if (std::error_code error; !std::filesystem::is_regular_file(file.from, error))
        Fail(*from,
             file.from + ": not a file; the path in `from` is relative to the plan's directory");
    }
    if (const YamlNode* mode = map["mode"]) file.mode = ReadMode(*mode);
    if (map["on"] == nullptr) return files.push_back(std::move(file));
    for (const int index : NodesIn(ReadNodeSet(plan_, *map["on"], plan_.all())))
      plan_.nodes[static_cast<size_t>(index)].files.push_back(file);
  }

  // `names`: the fields of all steps.
  static const StepRow& ReadVerb(const YamlNode& node, std::span<const std::string_view> names) {
    std::vector<std::string_view> given;
    for (size_t i = 0; node.kind == YamlNode::Kind::kMap && i < node.children.size(); i += 2) {
      if (FindStepRow(node.children[i].text) != nullptr) AddIfNew(node.children[i].text, given);
    }
    if (given.size() == 1) return *FindStepRow(given[0]);
    if (given.size() > 1)
      Fail(node, "this step has several actions (" + JoinWords(given) +
                     "); write a separate step for each");
    const FieldMap finds_misspelt_name(node, names, "a step");
    Fail(node,
         "this step has no action; expected one of " + JoinWords(names.first(StepRows().size())));
  }

  // Reads the fields into the last step of the plan.
  void ReadFields(const FieldMap& map, std::span<const NamedField> fields) {
    for (const NamedField& one : fields) {
      if (map[one.name] == nullptr) continue;
      units::VisitField(one.field, [&](const auto& unit, auto member) {
        unit.Read(*map[one.name], reading_, plan_.steps.back().*member);
      });
    }
  }

  // A list that has a list is a list of parts.
  void ReadParts(const YamlNode& value, ClusterStep& step) const {
    const bool nests =
        std::ranges::count(value.children, YamlNode::Kind::kList, &YamlNode::kind) != 0;
    if (!nests || value.children.size() < 2) return;
    for (const YamlNode& part : value.children)
      step.parts.push_back(ReadNodeSet(plan_, part, plan_.all()));
  }

  // Completes a step that changes links.
  void ReadEndsOfLinks(const YamlNode& value, const FieldMap& map, ClusterStep& step) const {
    if (map["from"] != nullptr && map["and"] != nullptr) {
      Fail(map.Name("and"),
           "`from` and `and` cannot be combined; use `from` for one direction, or `and` for both");
    }
    step.one_way = map["from"] != nullptr;
    if (step.others != 0 && step.nodes == 0)
      Fail(*map[step.one_way ? "from" : "and"],
           "this step specifies only one end of the links; specify the other end with `on`");
    if (step.is_partition()) ReadParts(value, step);
    if (step.nodes != plan_.all() || step.others != 0 || !step.parts.empty()) return;
    if (step.is_partition() && step.ring < 0 && value.text != "all") {
      Fail(value,
           "this cut puts all nodes in the same partition; list fewer nodes, list several "
           "partitions as in `[[a], [b]]`, or write `all` to cut every link");
    }
    step.nodes = 0;
  }

  void ReadStep(const YamlNode& node, std::span<const std::string_view> names) {
    if (plan_.steps.size() == kMostSteps) Fail(node, "too many steps; the limit is 2000");
    const StepRow& row = ReadVerb(node, names);
    const auto refuse = [&](const YamlNode& place, std::string_view what, std::string_view name) {
      Fail(place,
           fmt::format("`{}` {} `{:.60}`; expected {}", row.name(), what, name, FormatUsage(row)));
    };
    // Reverse the fields, so that of two equally similar names `wait` is suggested, and not `at`.
    std::vector<std::string_view> own;
    for (const NamedField& field : kMomentFields) own.insert(own.begin(), field.name);
    for (const NamedField& field : row.fields) own.insert(own.begin(), field.name);
    for (size_t i = 0; i < node.children.size(); i += 2) {
      const std::string& name = node.children[i].text;
      const YamlNode& value = node.children[i + 1];
      if (!FindWord(name.substr(0, name.find(':')), own)) {
        if (FindWord(name, names) || !NearestWord(name, own))
          refuse(node.children[i], "has no field", name);
      } else if (name == row.name() && IsNull(value) && value.text.empty()) {
        refuse(node.children[i], "needs a value after", name + ":");
      }
    }
    const FieldMap map(node, own, "a step");
    for (const std::string name : {"at", "nth"}) {
      if (map[name] != nullptr && map["when"] == nullptr)
        Fail(map.Name(name),
             "`" + name + "` can only be used with `when`; to give a time, use `after`");
    }
    for (const NamedField& field : row.fields) {
      if (field.is_needed && map[field.name] == nullptr)
        refuse(node, "needs the field", field.name);
    }
    ClusterStep& step = plan_.steps.emplace_back(ClusterStep{row.verb});
    source_.steps.push_back(node.line);
    ReadFields(map, kMomentFields);
    reading_.earliest = std::min(reading_.earliest + step.wait, kLongestTime);
    ReadFields(map, row.fields);
    if (step.has(StepRow::kIsCommand) && step.nodes == 0) step.nodes = Only(0);
    if (step.has(StepRow::kNeedsTalk) && plan_.talk == ProbeTraffic::kNone)
      Fail(*map[row.name()],
           "this step needs the CPG test processes; set `talk: little` or `talk: much`");
    const auto has_program = [&](int i) { return std::ssize(plan_.ProgramsOf(i)) >= step.program; };
    if (const NodeSet with = plan_.Where(has_program) & plan_.members();
        with == 0 || (step.program > 0 && (step.nodes & ~with) != 0))
      Fail(*map[row.name()], "no such program; expected a position in `programs`, counting from 1");
    if (step.changes_links()) ReadEndsOfLinks(*map[row.name()], map, step);
    if (step.rounds > 1) WriteOutRounds(*map["rounds"]);
  }

  // Repeats the steps since the previous `measure`, as the last step's `rounds` asks.
  void WriteOutRounds(const YamlNode& place) {
    std::vector<ClusterStep>& steps = plan_.steps;
    const auto rounds = static_cast<size_t>(std::exchange(steps.back().rounds, 1));
    size_t first = steps.size() - 1;
    while (first > 0 && steps[first - 1].verb != Verb::kMeasure) --first;
    const size_t end = first + (steps.size() - first) * rounds;
    if (end > kMostSteps)
      Fail(place, "`rounds` expands the plan to too many steps; the limit is 2000");
    for (size_t i = first; steps.size() < end; ++i) {
      if (steps[i].after != 0)
        Fail(place, "a step that `rounds` repeats cannot have `after`; use `wait`");
      steps.push_back(steps[i]);
      source_.steps.push_back(source_.steps[i]);
    }
  }

  void ReadSteps(const YamlNode& node) {
    if (IsNull(node)) return;
    std::vector<std::string_view> names;
    for (const StepRow& row : StepRows()) names.push_back(row.name());
    for (const NamedField& field : kMomentFields) names.push_back(field.name);
    for (const StepRow& row : StepRows()) {
      for (const NamedField& field : row.fields) AddIfNew(field.name, names);
    }
    for (const YamlNode& step : ReadList(node, "a list of steps")) ReadStep(step, names);
  }

  const NodeNameReader& names_in_;
  PlanReading reading_;
  PlanSource& source_ = reading_.source;
  ClusterPlan& plan_ = reading_.plan;
};

}  // namespace

ErrorOr<ClusterPlan> ParseClusterPlan(std::string_view text, const std::string& file,
                                      const NodeNameReader& names_in, PlanSource* source) {
  PlanSource own;
  if (source == nullptr) source = &own;
  source->file = file;
  try {
    const auto root = ReadYaml(text, file, kDeepest);
    if (!root) return Error(root.error());
    ClusterPlan plan = ClusterReader(text, names_in, *source).Read(*root);
    plan.generated |= BeginsAsFinding(text);
    return plan;
  } catch (const Mistake& mistake) {
    if (file.empty()) return Error(mistake.message);  // there is no file name for the message
    return Error(AtPlace(file, mistake.line, mistake.column, mistake.message));
  }
}

bool IsClusterPlan(std::string_view text) {
  const auto root = ReadYaml(text, "", kDeepest);
  if (!root || root->kind != YamlNode::Kind::kMap) return false;
  for (size_t i = 0; i < root->children.size(); i += 2) {
    const std::string& name = root->children[i].text;
    if (name == "nodes" || name == "configuration") return true;
  }
  return false;
}

}  // namespace cluster
}  // namespace cmapsim
