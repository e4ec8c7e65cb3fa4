#include <algorithm>
#include <charconv>
#include <filesystem>
#include <span>
#include <utility>

#include "conformance/cluster/clauses.h"
#include "conformance/cluster/pacemaker/stack_parse.h"
#include "conformance/cluster/plan_text.h"
#include "conformance/cluster/text/plan_fields.h"
#include "conformance/cluster/text/sections_parse.h"
#include "sim/core/match/glob.h"
#include "sim/core/text.h"
#include "sim/core/value.h"
#include "sim/core/words.h"
#include "sim/core/yaml_tree.h"
#include "sim/plan/cluster/client_calls.h"
#include "sim/plan/yaml/plan_nodes.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr size_t kDeepest = 12;
constexpr size_t kMostSteps = 2000;

int ReadBuild(const YamlNode& node) {
  static constexpr std::string_view kBuilds[] = {"first", "other"};
  return ReadChoice(node, "build", kBuilds);
}

// One text of calls, or a list of them.
std::string ReadCalls(const YamlNode& node) {
  std::string calls;
  const bool is_list = node.kind == YamlNode::Kind::kList && !node.children.empty();
  for (const YamlNode& one : is_list ? std::span(node.children) : std::span(&node, 1)) {
    const std::string text = ReadText(one, "a function and its arguments");
    if (const auto parsed = ParseCalls(text); !parsed) Fail(one, parsed.error());
    calls += (calls.empty() ? "" : "\n") + text;
  }
  if (calls.size() > kLongestText) FailExpected(node, "calls of at most 65536 bytes");
  return calls;
}

// "0.5%" as 5000 of a million.
int64_t ReadShare(const YamlNode& node) {
  constexpr std::string_view kForm = "a share from 0% to 100%, such as 0.5%";
  constexpr size_t kDigits = 4;
  std::string_view text = ReadScalar(node, kForm);
  if (text == "0") return 0;
  if (!text.ends_with('%')) FailExpected(node, kForm);
  text.remove_suffix(1);
  const std::string whole(TakeTo(text, "."));
  if (whole.empty() || text.size() > kDigits) FailExpected(node, kForm);
  const auto share =
      ParseNumber<uint32_t>(whole + std::string(text) + std::string(kDigits - text.size(), '0'));
  if (!share || *share > 1'000'000) FailExpected(node, kForm);
  return *share;
}

int64_t ReadRate(const YamlNode& node) {
  constexpr std::string_view kForm = "bits a second, such as 500kbit or 10Mbit";
  constexpr std::pair<std::string_view, int64_t> kUnits[] = {
      {"kbit", 1'000}, {"Mbit", 1'000'000}, {"mbit", 1'000'000}, {"Gbit", 1'000'000'000}};
  const std::string_view text = ReadScalar(node, kForm);
  for (const auto& [unit, bits] : kUnits) {
    if (!text.ends_with(unit)) continue;
    const auto number = ParseNumber<uint32_t>(text.substr(0, text.size() - unit.size()));
    if (number && *number > 0) return *number * bits;
  }
  FailExpected(node, kForm);
}

Nanos ReadJump(const YamlNode& node) {
  YamlNode plain = node;
  const bool back = node.text.starts_with('-');
  if (back || node.text.starts_with('+')) plain.text.erase(0, 1);
  return back ? -ReadTime(plain) : ReadTime(plain);
}

// "640" or "0640", as chmod(1) takes it.
uint32_t ReadMode(const YamlNode& node) {
  constexpr std::string_view kForm = "an octal mode, such as 644";
  const std::string_view text = ReadScalar(node, kForm);
  uint32_t mode = 0;
  const auto [end, error] = std::from_chars(text.begin(), text.end(), mode, 8);
  if (error != std::errc() || end != text.end() || mode > 07777) FailExpected(node, kForm);
  return mode;
}

class ClusterReader {
 public:
  ClusterReader(std::string_view text, const NamesIn& names_in, PlanSource& source)
      : text_(text), names_in_(names_in), source_(source) {}

  ClusterPlan Read(const YamlNode& root) {
    static constexpr std::string_view kNames[] = {
        "cmapsim",  "nodes",   "configuration", "hosts", "corosync", "rings", "latency",
        "jitter",   "ordered", "loss",          "turns", "seed",     "talk",  "keys",
        "programs", "oracles", "once",          "allow", "steps",    "until", "files",
        "shared",   "cib",     "resources",     "sbd",   "disks",    "boot",  "watchdog"};
    const FieldMap map(root, kNames, "a cluster's plan");
    static_cast<void>(ReadNumber<int>(map.Needed("cmapsim"), 1, 1));
    if ((map["nodes"] == nullptr) == (map["configuration"] == nullptr)) {
      Fail(root, "expected either `nodes` or `configuration`");
    }
    if (const YamlNode* node = map["nodes"]) ReadNodes(*node);
    if (const YamlNode* node = map["configuration"]) ReadConfiguration(*node);
    if (const YamlNode* node = map["hosts"]) {
      for (const YamlNode& child : ReadList(*node, "a list of names")) ReadNode(child, false);
    }
    if (const YamlNode* node = map["corosync"]) plan_.corosync = Sections(*node);
    ReadStack(map, source_, plan_);
    if (const YamlNode* node = map["rings"]) {
      if (map["nodes"] == nullptr) Fail(*node, "the rings are those of `configuration`");
      plan_.rings = ReadNumber<int>(*node, 1, kMostRings);
    }
    if (const YamlNode* node = map["latency"]) plan_.latency = ReadTime(*node);
    if (const YamlNode* node = map["jitter"]) plan_.jitter = ReadTime(*node);
    if (const YamlNode* node = map["ordered"]) plan_.ordered = ReadBool(*node);
    if (const YamlNode* node = map["loss"]) plan_.loss = ReadShare(*node);
    if (const YamlNode* node = map["turns"]) plan_.turns = ReadShare(*node);
    if (const YamlNode* node = map["seed"]) plan_.seed = ReadNumber<uint64_t>(*node);
    if (const YamlNode* node = map["talk"]) {
      plan_.talk = static_cast<Talk>(ReadChoice(*node, "amount", kTalkNames));
    }
    if (const YamlNode* node = map["keys"]) ReadKeys(*node);
    if (const YamlNode* node = map["files"]) ReadFiles(*node, plan_.files, /*may_choose=*/true);
    plan_.shared = ReadTexts(map["shared"], "a directory");
    for (const std::string& path : plan_.shared) CheckPath(*map["shared"], path);
    plan_.programs = ReadTexts(map["programs"], "a command");
    plan_.oracles = ReadTexts(map["oracles"], "a command");
    ReadOnce(map["once"]);
    ReadAllowed(map["allow"]);
    if (const YamlNode* node = map["steps"]; node != nullptr && !IsNull(*node)) {
      for (const YamlNode& step : ReadList(*node, "a list of steps")) ReadStep(step);
    }
    if (const YamlNode* node = map["until"]) plan_.until = ReadInstant(*node);
    return std::move(plan_);
  }

 private:
  static constexpr int kMostRings = 8;

  std::string Sections(const YamlNode& node) { return ReadSections(node, text_, source_.settings); }

  void Add(const YamlNode& place, PlannedNode node) {
    constexpr std::string_view kLetters =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
    const std::string& name = node.name;
    if (name.size() > 63 || name.find_first_not_of(kLetters) != name.npos || name == "all") {
      Fail(place, Quoted(name) +
                      " cannot name a node; expected at most 63 letters, digits, dots and dashes, "
                      "and not \"all\"");
    }
    if (std::ranges::find(plan_.nodes, name, &PlannedNode::name) != plan_.nodes.end()) {
      Fail(place, "there is already a node " + Quoted(name));
    }
    if (plan_.size() == kMostPlannedNodes) Fail(place, "one node too many; expected at most 64");
    plan_.nodes.push_back(std::move(node));
  }

  void ReadNode(const YamlNode& node, bool member) {
    if (node.kind != YamlNode::Kind::kMap) {
      return Add(node, {.name = ReadText(node, "a name"), .member = member});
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
    if (member && map["corosync"] != nullptr) planned.corosync = Sections(*map["corosync"]);
    if (member && map["build"] != nullptr) planned.build = ReadBuild(*map["build"]);
    if (member && map["listed"] != nullptr) planned.listed = ReadBool(*map["listed"]);
    if (!member && map["address"] != nullptr) {
      planned.address = ReadText(*map["address"], "an address");
      if (!IsIpAddress(planned.address))
        FailExpected(*map["address"], "an address such as 10.0.0.9");
    }
    Add(map.Needed("name"), std::move(planned));
  }

  void ReadNodes(const YamlNode& node) {
    if (node.kind == YamlNode::Kind::kScalar) {
      const int count = ReadNumber<int>(node, 1, kMostPlannedNodes);
      for (int i = 1; i <= count; ++i) Add(node, {"node" + std::to_string(i)});
      return;
    }
    const std::vector<YamlNode>& names = ReadList(node, "a number, or a list of names");
    if (names.size() == 1 && ParseNumber<uint32_t>(names[0].text)) {
      Fail(node, "is one node with the name " + names[0].text + "; expected `nodes: " +
                     names[0].text + "` for so many nodes, or a list of names");
    }
    for (const YamlNode& child : names) ReadNode(child, true);
    const auto waits = [](const PlannedNode& one) { return one.later || !one.listed; };
    if (std::ranges::all_of(plan_.nodes, waits)) {
      Fail(node, "no node starts at once; expected one without `later` that is listed");
    }
  }

  void ReadConfiguration(const YamlNode& node) {
    const std::string name = ReadText(node, "the path of a corosync.conf");
    const auto path = std::filesystem::path(source_.file).parent_path() / name;
    plan_.configuration = BesidePlan(source_.file, name);
    const auto names = names_in_(plan_.configuration);
    if (!names) Fail(node, path.string() + ": " + names.error());
    for (const std::string& one : *names) Add(node, {one});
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

  // A map from paths to a text, to a map of fields, or to a list of these. `may_choose`: `on` can
  // say which nodes get one.
  void ReadFiles(const YamlNode& node, std::vector<PlannedFile>& files, bool may_choose) {
    if (node.kind != YamlNode::Kind::kMap)
      FailExpected(node, "a map from paths to their content, such as {/etc/app.conf: \"size=7\"}");
    for (size_t i = 0; i + 1 < node.children.size(); i += 2) {
      const std::string path = ReadText(node.children[i], "a path");
      CheckPath(node.children[i], path);
      if (path == "/etc/corosync/corosync.conf")
        Fail(node.children[i], "cmapsim writes this file; expected `configuration` or `corosync`");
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
        Fail(*from, file.from + ": is not a file; expected its path from the plan's directory");
    }
    if (const YamlNode* mode = map["mode"]) file.mode = ReadMode(*mode);
    if (!may_choose || map["on"] == nullptr) return files.push_back(std::move(file));
    const NodeSet nodes = ReadNodeSet(plan_, *map["on"], plan_.all());
    for (int i = 0; i < plan_.size(); ++i) {
      if (Has(nodes, i)) plan_.nodes[static_cast<size_t>(i)].files.push_back(file);
    }
  }

  void ReadOnce(const YamlNode* node) {
    plan_.once = ReadTexts(node, "a path");
    for (const std::string& path : plan_.once) {
      if (path.starts_with("/run/") && path.size() > 5 && path[5] != '/') continue;
      Fail(*node, Quoted(path) + " is not a node's own; expected a file below /run");
    }
  }

  void ReadAllowed(const YamlNode* node) {
    plan_.allow = ReadTexts(node, "a clause");
    for (const std::string& pattern : plan_.allow) {
      if (auto known = CheckClauseGlob(pattern); !known) Fail(*node, known.error());
    }
  }

  Nanos ReadInstant(const YamlNode& node) {
    const Nanos instant = ReadTime(node);
    if (instant < last_) {
      Fail(node, "this time is before the last step; expected the time since the cluster formed, " +
                     FormatDuration(last_) +
                     " or later; a step's `wait` counts from the step before");
    }
    return last_ = instant;
  }

  // The fields that a step can have beside its verb and its moment.
  static std::string_view FieldsOf(Verb verb) {
    if (verb <= Verb::kHeal) return " from and ring ";
    if (verb <= Verb::kRate) return " on from and ring ";
    if (verb >= Verb::kFail) return verb == Verb::kSlow ? " on operation by " : " on operation ";
    if (verb == Verb::kKill) return " unsynced ";
    if (verb == Verb::kStart) return " corosync build ";
    if (verb == Verb::kFreeze || verb == Verb::kPause) return " for ";
    if (verb == Verb::kClock || verb == Verb::kRejoin) return " by ";
    if (verb == Verb::kReload || verb == Verb::kCall) return " on ";
    if (verb == Verb::kSay) return " on size ";
    return verb == Verb::kRun ? " on prints status " : "";
  }

  static Verb ReadVerb(const YamlNode& node, const FieldMap& map,
                       std::span<const std::string_view> details) {
    std::vector<std::string_view> verbs;
    for (const std::string_view verb : kVerbNames) {
      if (map[verb] != nullptr) verbs.push_back(verb);
    }
    if (verbs.empty()) Fail(node, "does nothing; expected one of " + JoinWords(kVerbNames));
    if (verbs.size() > 1) Fail(node, "has " + JoinWords(verbs) + "; expected a step for each");
    const auto verb =
        static_cast<Verb>(std::ranges::find(kVerbNames, verbs[0]) - kVerbNames.data());
    for (const std::string_view field : details) {
      const std::string word = " " + std::string(field) + " ";
      if (map[field] == nullptr || FieldsOf(verb).find(word) != std::string_view::npos) continue;
      Fail(map.Name(field), "`" + std::string(verbs[0]) + "` has no field `" + std::string(field) +
                                "`; see docs/guides/cluster.md");
    }
    return verb;
  }

  void ReadMoment(const FieldMap& map, ClusterStep& step) {
    if (const YamlNode* after = map["after"]) step.after = ReadInstant(*after);
    if (const YamlNode* when = map["when"]) {
      step.when = static_cast<Phase>(ReadChoice(*when, "phase", kPhaseNames));
    }
    for (const std::string_view field : {"at", "nth"}) {
      if (map[field] == nullptr || step.when != Phase::kNone) continue;
      Fail(map.Name(field), "`" + std::string(field) + "` belongs to `when`; a time is `after`");
    }
    if (const YamlNode* at = map["at"]) step.at = ReadNodeSet(plan_, *at, plan_.members());
    if (const YamlNode* nth = map["nth"]) step.nth = ReadNumber<int>(*nth, 1);
    if (const YamlNode* wait = map["wait"]) step.wait = ReadTime(*wait);
    last_ = std::min(last_ + step.wait, kLongestTime);
  }

  void ReadAction(const YamlNode& value, const FieldMap& map, ClusterStep& step) {
    const Verb verb = step.verb;
    const bool of_daemon = verb == Verb::kStop || verb == Verb::kPause || verb == Verb::kReload ||
                           verb == Verb::kRejoin || verb == Verb::kSay || verb == Verb::kCall ||
                           step.changes_nodelist() || step.is_about_part();
    const NodeSet among = of_daemon ? plan_.members() : plan_.all();
    if (FieldsOf(verb).find(" on ") == std::string_view::npos)
      step.nodes = ReadNodeSet(plan_, value, among);
    if (const YamlNode* on = map["on"]) step.nodes = ReadNodeSet(plan_, *on, among);
    if (step.is_about_part()) ReadPartOfStep(value, map, plan_, step);
    if (verb == Verb::kLatency || verb == Verb::kJitter) step.value = ReadTime(value);
    if (verb == Verb::kLoss) step.value = ReadShare(value);
    if (verb == Verb::kMtu) step.value = ReadNumber<int>(value, 68, 65535);
    if (verb == Verb::kRate) step.value = ReadRate(value);
    if (verb == Verb::kFreeze || verb == Verb::kPause) step.value = ReadTime(map.Needed("for"));
    if (verb == Verb::kClock) step.value = ReadJump(map.Needed("by"));
    if (verb == Verb::kReload) step.text = Sections(value);
    if (verb == Verb::kSay) step.value = ReadNumber<int>(value, 1, 100'000);
    if (verb == Verb::kRun) step.text = ReadText(value, "a command");
    if (verb == Verb::kCall) step.text = ReadCalls(value);
    if ((verb == Verb::kRun || verb == Verb::kCall) && step.nodes == 0) step.nodes = Only(0);
    static constexpr std::string_view kWays[] = {"kill", "cpg_leave"};
    if (const YamlNode* way = map["by"]; way != nullptr && verb == Verb::kRejoin)
      step.by_cpg_leave = ReadChoice(*way, "way", kWays) == 1;
    if ((verb == Verb::kSay || verb == Verb::kRejoin) && plan_.talk == Talk::kNone) {
      Fail(value, "nobody is in the CPG group; expected no `talk: none`");
    }
    static constexpr std::string_view kFates[] = {"kept", "lost"};
    if (const YamlNode* fate = map["unsynced"])
      step.loses_unsynced = ReadChoice(*fate, "word", kFates) == 1;
    if (const YamlNode* size = map["size"]) step.size = ReadNumber<int>(*size, 12, 8 << 20);
    if (const YamlNode* sections = map["corosync"]) step.text = Sections(*sections);
    if (const YamlNode* build = map["build"]) step.build = ReadBuild(*build);
    if (const YamlNode* prints = map["prints"]) step.prints = ReadText(*prints, "a text");
    if (const YamlNode* status = map["status"]) step.status = ReadNumber<int>(*status, 0, 255);
  }

  // A list that has a list is a list of parts.
  void ReadParts(const YamlNode& value, ClusterStep& step) const {
    const bool nests =
        std::ranges::count(value.children, YamlNode::Kind::kList, &YamlNode::kind) != 0;
    if (!nests || value.children.size() < 2) return;
    for (const YamlNode& part : value.children)
      step.parts.push_back(ReadNodeSet(plan_, part, plan_.all()));
  }

  void ReadEnds(const YamlNode& value, const FieldMap& map, ClusterStep& step) const {
    if (map["from"] != nullptr && map["and"] != nullptr) {
      Fail(map.Name("and"), "expected `from` for one direction, or `and` for both");
    }
    step.one_way = map["from"] != nullptr;
    if (const YamlNode* others = map[step.one_way ? "from" : "and"]) {
      if (step.nodes == 0) Fail(*others, "is one end of the links; expected the other one in `on`");
      step.others = ReadNodeSet(plan_, *others, plan_.all());
    }
    if (const YamlNode* ring = map["ring"]) {
      step.ring =
          ReadNumber<int>(*ring, 0, (plan_.configuration.empty() ? plan_.rings : kMostRings) - 1);
    }
    if (step.is_partition()) ReadParts(value, step);
    if (step.nodes != plan_.all() || step.others != 0 || !step.parts.empty()) return;
    if (step.verb == Verb::kCut && step.ring < 0 && value.text != "all") {
      Fail(value,
           "leaves no node on the other side; expected fewer nodes, a list of partitions such as "
           "[[a], "
           "[b]], or all for every link");
    }
    step.nodes = 0;
  }

  void ReadStep(const YamlNode& node) {
    static constexpr std::string_view kMoment[] = {"after", "when", "at", "nth", "wait"};
    static constexpr std::string_view kDetails[] = {
        "on",       "from",  "and",    "ring",   "for",      "by",       "size",
        "corosync", "build", "prints", "status", "unsynced", "operation"};
    std::vector<std::string_view> names(kVerbNames.begin(), kVerbNames.end());
    names.insert(names.end(), std::begin(kMoment), std::end(kMoment));
    names.insert(names.end(), std::begin(kDetails), std::end(kDetails));
    if (plan_.steps.size() == kMostSteps) Fail(node, "one step too many; expected at most 2000");
    const FieldMap map(node, names, "a step");
    ClusterStep step = {.verb = ReadVerb(node, map, kDetails)};
    const YamlNode& value = *map[kVerbNames[static_cast<size_t>(step.verb)]];
    ReadMoment(map, step);
    ReadAction(value, map, step);
    if (step.verb <= Verb::kRate) ReadEnds(value, map, step);
    plan_.steps.push_back(std::move(step));
    source_.steps.push_back(node.line);
  }

  std::string_view text_;
  const NamesIn& names_in_;
  PlanSource& source_;
  ClusterPlan plan_;
  Nanos last_ = 0;  // no later step can come before this
};

}  // namespace

ErrorOr<ClusterPlan> ParseClusterPlan(std::string_view text, const std::string& file,
                                      const NamesIn& names_in, PlanSource* source) {
  PlanSource own;
  if (source == nullptr) source = &own;
  source->file = file;
  try {
    const auto root = ReadYaml(text, file, kDeepest);
    if (!root) return Error(root.error());
    return ClusterReader(text, names_in, *source).Read(*root);
  } catch (const Mistake& mistake) {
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
