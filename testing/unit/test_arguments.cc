#include "testing/unit/test_arguments.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "sim/core/files/encoding.h"
#include "sim/core/text.h"
#include "sim/core/words.h"
#include "sim/core/yaml_tree.h"
#include "sim/plan/corosync/configuration_file.h"
#include "sim/plan/trace/trace.h"
#include "sim/plan/yaml/plan_nodes.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "sim/plan/yaml/plan_yaml_fault.h"

namespace cmapsim {
inline namespace unit {
namespace {

constexpr std::string_view kFaultSyntax =
    R"(the fault's name followed by its fields, separated by commas, as in )"
    R"("service.reply.error, error: CS_ERR_TRY_AGAIN")";

YamlNode ScalarNode(std::string_view text) {
  return {.kind = YamlNode::Kind::kScalar, .text = std::string(text), .children = {}};
}

// The fields of one fault, which the parser of plans then checks.
class FaultFields {
 public:
  explicit FaultFields(std::string_view name) { Add("fault", ScalarNode(name)); }

  void Add(std::string_view field, YamlNode value) {
    map_.children.push_back(ScalarNode(field));
    map_.children.push_back(std::move(value));
  }
  [[nodiscard]] ErrorOr<Fault> Read() const {
    try {
      return ReadFault(map_);
    } catch (const Mistake& mistake) {
      return Error(mistake.message);
    }
  }

 private:
  YamlNode map_ = {.kind = YamlNode::Kind::kMap, .text = {}, .children = {}};
};

// Takes the text up to the next comma that is not in brackets.
std::string_view TakeItem(std::string_view& text) {
  size_t end = 0;
  for (bool in_list = false; end < text.size() && (in_list || text[end] != ','); ++end) {
    if (text[end] == '[' || text[end] == ']') in_list = text[end] == '[';
  }
  const std::string_view item = text.substr(0, end);
  text.remove_prefix(std::min(end + 1, text.size()));
  return Trimmed(item);
}

// Explains why the text is no fault. The parser's own message may be about the YAML around it.
std::string ProblemOfFaultText(std::string_view text) {
  const std::string expected = "expected " + std::string(kFaultSyntax);
  const std::string_view name = TakeItem(text);
  const std::string_view word = name.substr(0, name.find_first_of(" \t\n:;={}"));
  if (word.empty() || word == "fault") return expected;
  if (Fault named; word != name && ParseFaultName(word, named))
    return "missing comma after " + std::string(word) + "; " + expected;
  FaultFields fields(word);
  while (!text.empty()) {
    const std::string_view item = TakeItem(text);
    const size_t colon = item.find(": ");
    if (colon == item.npos)
      return Quoted(item) + " is not a field; expected NAME: VALUE, with a space after the colon";
    const std::string_view field = Trimmed(item.substr(0, colon));
    if (field == "nth" || field == "from" || field == "one_in") {
      return "the field " + std::string(field) +
             " is allowed only in plans; pass the occurrence number as the second argument, or 0 "
             "for every occurrence";
    }
    const std::string_view value = Trimmed(item.substr(colon + 1));
    const auto node = ReadYaml(value, "value");
    fields.Add(field, node && node->kind != YamlNode::Kind::kMap ? *node : ScalarNode(value));
  }
  const auto fault = fields.Read();
  return fault ? expected : fault.error();
}

ErrorOr<void> CheckNth(int64_t nth) {
  if (nth >= 0) return {};
  return Error("nth is " + std::to_string(nth) +
               "; expected a positive number, or 0 for every occurrence");
}

ErrorOr<Step> StepOnNode(Op op, uint32_t node) {
  if (node == 0) return Error("invalid node id 0; expected 1 or more");
  Step step;
  step.op = op;
  step.node = node;
  return step;
}

}  // namespace

ErrorOr<Fault> FaultOfText(std::string_view text, int64_t nth) {
  if (auto valid = CheckNth(nth); !valid) return Error(valid.error());
  const auto plan = ParsePlan("cmapsim: 1\nfaults:\n- {nth: " + std::to_string(nth) +
                                  ", fault: " + std::string(text) + "}\n",
                              "fault");
  if (!plan) return Error('"' + std::string(text) + "\": " + ProblemOfFaultText(text));
  return plan->faults.front();
}

ErrorOr<Fault> FaultOfCall(FaultKind kind, const char* function, const char* key, int64_t nth,
                           int64_t value) {
  if (auto valid = CheckNth(nth); !valid) return Error(valid.error());
  if (function == nullptr)
    return Error("expected a function of corosync's libraries, such as cmap_dispatch");
  FaultFields fields(RowOf(kind).name);
  fields.Add("nth", ScalarNode(std::to_string(nth)));
  fields.Add("function", ScalarNode(function));
  if (key != nullptr) fields.Add("key", ScalarNode(key));
  if (kind == FaultKind::kLibcmapError) {
    fields.Add("error", ScalarNode(CsErrorName(value)));
  } else if (kind == FaultKind::kLibcmapSignal) {
    fields.Add("signal", ScalarNode(SignalName(static_cast<int>(value))));
  } else {
    if (value < 0) return Error("the delay is negative");
    fields.Add("delay", ScalarNode(FormatDuration(value)));
  }
  return fields.Read();
}

ErrorOr<Value> ValueOfText(std::string_view key, std::string_view text) {
  if (auto value = ParseValue(text)) return *std::move(value);
  return Error(std::string(key) + ": " + std::string(text) +
               " is not a valid value; expected TYPE:VALUE, such as uint32:7 or string:\"blue\"");
}

ErrorOr<Step> ReloadStep(std::span<const cmapsim_setting> settings) {
  Step step;
  step.op = Op::kReload;
  for (const auto& [key, text] : settings) {
    if (key == nullptr || *key == '\0') return Error("a setting has no key");
    if (text == nullptr) {
      step.deleted.emplace_back(key);
      continue;
    }
    auto value = ValueOfText(key, text);
    if (!value) return Error(value.error());
    if (!SettingOf(*value)) {
      return Error("corosync.conf cannot store the value of " + std::string(key) +
                   "; expected an integer, or a single-line string without braces");
    }
    step.keys.push_back({key, *std::move(value)});
  }
  return step;
}

ErrorOr<Step> MemberStep(uint32_t node, bool joins, const char* address) {
  auto step = StepOnNode(Op::kMember, node);
  if (!step) return step;
  step->joined = joins;
  if (address != nullptr) step->name = address;
  if (step->name.size() > kMaxAddress)
    return Error("the address is longer than " + Count(kMaxAddress, "character"));
  return step;
}

ErrorOr<Step> ResetStep(uint32_t node) { return StepOnNode(Op::kReset, node); }

ErrorOr<Step> CutStep(std::span<const uint32_t> nodes) {
  Step step;
  step.op = Op::kCut;
  if (!nodes.empty()) step.partitions.emplace_back();
  for (const uint32_t node : nodes) {
    if (node == 0) step.partitions.emplace_back();
    if (node != 0) step.partitions.back().push_back(node);
  }
  if (std::string problem = ProblemOfPartitions(step.partitions); !problem.empty())
    return Error(std::move(problem));
  return step;
}

ErrorOr<Step> JoinGroupStep(uint32_t node, std::string_view group) {
  if (group.size() > kMaxGroupName)
    return Error("the name of the group is longer than " + Count(kMaxGroupName, "byte"));
  auto step = StepOnNode(Op::kJoinGroup, node);
  if (step) step->bytes = group;
  return step;
}

ErrorOr<Step> SayStep(std::string_view message) {
  if (message.size() > kMaxMessageSize)
    return Error("the message is longer than " + Count(kMaxMessageSize, "byte"));
  Step step;
  step.op = Op::kSay;
  step.bytes = message;
  return step;
}

ErrorOr<PlannedCluster> ClusterOfSize(uint32_t nodes, uint32_t local_node) {
  if (nodes >= 1 && nodes <= kMaxClusterNodes) return PlannedCluster{nodes, "", local_node};
  return Error("the cluster has " + Count(nodes, "node") + "; expected 1 to " +
               std::to_string(kMaxClusterNodes));
}

ErrorOr<PlannedCluster> ClusterOfFile(std::string_view bytes, uint32_t local_node) {
  auto text = DecodeText(bytes);
  if (!text) return Error(text.error());
  if (auto valid = ConfigurationFile::Check(*text); !valid) return Error(valid.error());
  if (ConfigurationFile(*text).settings().empty()) return Error("the file has no settings");
  return PlannedCluster{0, *std::move(text), local_node};
}

}  // namespace unit
}  // namespace cmapsim
