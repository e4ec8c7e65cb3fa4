// The text of a corosync.conf, as sections with the keys that a daemon makes of them.
//
//   ConfigurationFile file(text);
//   file.Delete("nodelist.node.1.");        // with a dot at the end: all below it
//   file.Set("totem.token", "5000");
//   file.Text();                            // without the comments
//
// It checks nothing: what the daemon does not understand, it says itself.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/value.h"

namespace cmapsim {
inline namespace plan {

class ConfigurationFile {
 public:
  struct Section {
    std::string name;
    std::string prefix;  // of its keys, such as "nodelist.node.1."
    std::vector<std::pair<std::string, std::string>> settings;
    std::vector<Section> sections;
  };

  explicit ConfigurationFile(std::string_view text);

  void Delete(std::string_view key);
  void Set(std::string_view key, const std::string& value);
  [[nodiscard]] std::string Text() const;
  // The sections of the nodelist.
  [[nodiscard]] std::vector<Section> Nodes() const;

 private:
  Section top_;
};

// The value as the file has it. Nothing: it is neither an integer nor a string of one line.
[[nodiscard]] std::optional<std::string> SettingOf(const Value& value);

}  // namespace plan
}  // namespace cmapsim
