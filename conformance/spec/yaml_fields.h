// Reads the maps of clause and expectation files.
//
//   FieldReader fields(node, "corosync.yaml");
//   std::string clause = fields.Text("clause");         // required
//   std::string reason = fields.TextOr("reason", "");
//   if (auto error = fields.Finish()) return *error;  // corosync.yaml:7:5: unknown field "raeson"
//
// The reader keeps the first mistake, but an unknown field goes before all: it is the likely cause
// of a missing one. A missing or wrong field reads as empty.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/yaml_tree.h"

namespace cmapsim {
inline namespace spec {

// Reads the fields of one YAML map, and remembers the first mistake.
class FieldReader {
 public:
  FieldReader(const YamlNode& map, std::string_view file_name);

  [[nodiscard]] std::string Text(std::string_view name);
  [[nodiscard]] std::string TextOr(std::string_view name, std::string_view otherwise);
  // Reads a list of scalars, or one scalar as a list of one. Empty: the field is absent.
  [[nodiscard]] std::vector<std::string> TextsOrNone(std::string_view name);
  [[nodiscard]] std::vector<std::string> Texts(std::string_view name);
  // Reads a list of maps. Empty: the field is absent.
  [[nodiscard]] std::vector<const YamlNode*> Maps(std::string_view name);

  // Returns the field's value. Null: the field is absent.
  [[nodiscard]] const YamlNode* Find(std::string_view name);

  // Notes a mistake in a field's value.
  void Refuse(std::string_view name, std::string_view message);
  void RefuseAt(const YamlNode& node, std::string_view message);
  // Returns the first mistake. Unknown and repeated fields are mistakes too.
  [[nodiscard]] std::optional<std::string> Finish();

 private:
  const YamlNode& map_;
  std::string file_name_;
  std::set<std::string, std::less<>> asked_;
  std::optional<std::string> error_;
};

}  // namespace spec
}  // namespace cmapsim
