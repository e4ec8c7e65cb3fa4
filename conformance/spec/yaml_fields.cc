#include "conformance/spec/yaml_fields.h"

#include "sim/core/words.h"

namespace cmapsim {
inline namespace spec {

FieldReader::FieldReader(const YamlNode& map, std::string_view file_name)
    : map_(map), file_name_(file_name) {
  if (map.kind != YamlNode::Kind::kMap) RefuseAt(map, "expected a map of fields (name: value)");
}

void FieldReader::RefuseAt(const YamlNode& node, std::string_view message) {
  if (!error_) error_ = AtPlace(file_name_, node.line, node.column, message);
}

const YamlNode* FieldReader::Find(std::string_view name) {
  asked_.emplace(name);
  if (map_.kind != YamlNode::Kind::kMap) return nullptr;
  for (size_t i = 0; i + 1 < map_.children.size(); i += 2) {
    if (map_.children[i].text == name) return &map_.children[i + 1];
  }
  return nullptr;
}

std::string FieldReader::Text(std::string_view name) {
  const YamlNode* node = Find(name);
  if (node == nullptr) {
    RefuseAt(map_, "missing field " + Quoted(name));
    return {};
  }
  return TextOr(name, {});
}

std::string FieldReader::TextOr(std::string_view name, std::string_view otherwise) {
  const YamlNode* node = Find(name);
  if (node == nullptr) return std::string(otherwise);
  if (node->kind != YamlNode::Kind::kScalar || node->text.empty()) {
    // Report the position of the field's name, because an empty value has that of the next token.
    RefuseAt(*(node - 1), "the field " + Quoted(name) +
                              " needs a string; put it in quotes if it starts with [, { or #");
    return {};
  }
  return node->text;
}

std::vector<std::string> FieldReader::TextsOrNone(std::string_view name) {
  const YamlNode* node = Find(name);
  if (node == nullptr || node->kind == YamlNode::Kind::kNull) return {};
  if (node->kind == YamlNode::Kind::kScalar) return {node->text};
  std::vector<std::string> texts;
  if (node->kind != YamlNode::Kind::kList) RefuseAt(*node, "expected a list of strings");
  for (const YamlNode& item : node->children) {
    if (item.kind != YamlNode::Kind::kScalar)
      RefuseAt(item, "expected a string; put it in quotes if it contains \": \", [ or {");
    texts.push_back(item.text);
  }
  return texts;
}

std::vector<std::string> FieldReader::Texts(std::string_view name) {
  std::vector<std::string> texts = TextsOrNone(name);
  if (texts.empty()) RefuseAt(map_, "missing field " + Quoted(name));
  return texts;
}

std::vector<const YamlNode*> FieldReader::Maps(std::string_view name) {
  std::vector<const YamlNode*> maps;
  const YamlNode* node = Find(name);
  if (node == nullptr || node->kind == YamlNode::Kind::kNull) return maps;
  if (node->kind != YamlNode::Kind::kList)
    RefuseAt(*node, "expected a list, with \"- \" before each item");
  for (const YamlNode& item : node->children) maps.push_back(&item);
  return maps;
}

void FieldReader::Refuse(std::string_view name, std::string_view message) {
  const YamlNode* node = Find(name);
  RefuseAt(node != nullptr ? *node : map_, message);
}

std::optional<std::string> FieldReader::Finish() {
  if (map_.kind == YamlNode::Kind::kMap) {
    for (size_t i = 0; i + 1 < map_.children.size(); i += 2) {
      const YamlNode& name = map_.children[i];
      if (!asked_.contains(name.text)) {
        const std::vector<std::string_view> known(asked_.begin(), asked_.end());
        return AtPlace(file_name_, name.line, name.column,
                       "unknown field " + Quoted(name.text) + "; " + Suggestion(name.text, known));
      }
      if (Find(name.text) == &map_.children[i + 1]) continue;
      RefuseAt(name, "duplicate field " + Quoted(name.text));
    }
  }
  return error_;
}

}  // namespace spec
}  // namespace cmapsim
