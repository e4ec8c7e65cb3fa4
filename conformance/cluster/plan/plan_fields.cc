#include "conformance/cluster/plan/plan_fields.h"

#include <filesystem>

#include "sim/core/words.h"

namespace cmapsim {
inline namespace cluster {

int ReadChoice(const YamlNode& node, std::string_view what,
               std::span<const std::string_view> words) {
  const std::string_view word = ReadScalar(node, "one of " + JoinWords(words));
  const auto found = FindWord(word, words);
  if (!found) FailUnknown(node, what, word, words);
  return static_cast<int>(*found);
}

std::string ReadText(const YamlNode& node, std::string_view what) {
  const std::string_view text = ReadScalar(node, what);
  if (text.empty() || text.size() > kLongestText || text.find('\0') != text.npos) {
    FailExpected(node, std::string(what) + " (1 to 65536 bytes, without NUL characters)");
  }
  return std::string(text);
}

std::vector<std::string> ReadTexts(const YamlNode* node, std::string_view what) {
  if (node == nullptr) return {};
  if (node->kind != YamlNode::Kind::kList) return {ReadText(*node, what)};
  std::vector<std::string> texts;
  for (const YamlNode& child : node->children) texts.push_back(ReadText(child, what));
  return texts;
}

Nanos ReadTime(const YamlNode& node) {
  const Nanos duration = ReadDuration(node);
  if (duration > kLongestTime) FailExpected(node, "at most 3650d");
  return duration;
}

NodeSet ReadNodeSet(const ClusterPlan& plan, const YamlNode& node, NodeSet among) {
  if (node.kind == YamlNode::Kind::kList) {
    if (node.children.empty()) Fail(node, "empty list; expected at least one node");
    NodeSet set = 0;
    for (const YamlNode& child : node.children) set |= ReadNodeSet(plan, child, among);
    return set;
  }
  const std::string_view word = ReadScalar(node, "a node name, a list of node names, or `all`");
  if (word == "all") return among;
  std::vector<std::string_view> names;
  for (const PlannedNode& planned : plan.nodes) names.push_back(planned.name);
  const int index = ReadChoice(node, "node", names);
  if (!Has(among, index))
    Fail(node, Quoted(word) + " is a host without corosync; expected a cluster node");
  return Only(index);
}

void CheckPath(const YamlNode& node, const std::string& path) {
  const std::string normal = std::filesystem::path(path).lexically_normal();
  if (!path.starts_with('/') || normal == "/")
    Fail(node,
         Quoted(path) +
             " is not a valid path on a node; expected an absolute path such as /etc/app.conf");
  for (const std::string_view top : {"/proc/", "/sys/"}) {
    if ((normal + "/").starts_with(top))
      Fail(node, Quoted(path) + " is in a kernel file system; use a path outside /proc and /sys");
  }
}

std::string BesidePlan(const std::string& plan_file, const std::string& name) {
  return std::filesystem::absolute(std::filesystem::path(plan_file).parent_path() / name)
      .lexically_normal();
}

}  // namespace cluster
}  // namespace cmapsim
