// The only reader of corosync.conf: its sections, and the keys that a daemon makes of them.
//
//   ConfigurationFile file(text);
//   file.Delete("nodelist.node.1.");        // with a dot at the end: all below it
//   file.Set("totem.token", "5000");
//   file.Text();                            // without the comments
//
// It checks only the syntax and its limits. The daemon itself reports wrong names and values.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/core/time.h"
#include "sim/core/value.h"

namespace cmapsim {
inline namespace plan {

// One `name: value` line of corosync.conf.
struct Setting {
  std::string key;  // its sections and its name: "totem.interface.linknumber"
  std::string value;
  int line = 0;  // from 1
};
// "linknumber" for "totem.interface.linknumber".
[[nodiscard]] inline std::string_view NameOfSetting(std::string_view key) {
  return key.substr(key.rfind('.') + 1);
}
// "totem.interface" for "totem.interface.linknumber".
[[nodiscard]] inline std::string_view SectionOfSetting(std::string_view key) {
  const size_t dot = key.rfind('.');
  return key.substr(0, dot == key.npos ? 0 : dot);
}

// One line of corosync.conf, classified and split into name and value.
struct ConfigurationLine {
  explicit ConfigurationLine(std::string_view line);

  enum : uint8_t { kComment, kOpens, kCloses, kSets, kInvalid } kind = kInvalid;
  std::string_view name;  // of the section or the setting
  std::string_view value;
};

inline constexpr std::string_view kExpectedLine =
    "; expected `section {`, `key: value` or `}`, each on a separate line";

class ConfigurationFile {
 public:
  struct Section {
    std::string name;
    std::string prefix;  // of its keys, such as "nodelist.node.1."
    std::vector<std::pair<std::string, std::string>> settings;
    std::vector<int> lines;  // of those, until Delete or Set
    std::vector<Section> sections;
    int position = 0;  // of a node in its nodelist
    int first_line = 0;
    int last_line = 0;
  };

  // It stops at a section that is nested too deeply.
  explicit ConfigurationFile(std::string_view text);
  // Fails with the first mistake in the syntax of a user's file, or if it is beyond the limits.
  [[nodiscard]] static ErrorOr<void> Check(std::string_view text);

  // In the order of the text, and without the changes of Delete and Set.
  [[nodiscard]] std::vector<Setting> settings() const { return settings_; }
  // The last value of each key, named as in CMAP: "nodelist.node.1.name".
  [[nodiscard]] std::map<std::string, std::string> Keys() const;

  [[nodiscard]] const Section& top() const { return top_; }

  void Delete(std::string_view key);
  void Set(std::string_view key, const std::string& value);
  [[nodiscard]] std::string Text() const;
  // The sections of all nodelists. Each list counts its nodes from 0.
  [[nodiscard]] std::vector<Section> Nodes() const;

 private:
  void Read(std::string_view& text, Section& section, const std::string& path, int depth);

  Section top_;
  std::vector<Setting> settings_;
  int lines_ = 0;        // that it has read
  std::string problem_;  // the first one
};

// If a `reload` beside a program gives the quorum device this host, cmapsim plays that device.
inline constexpr char kDeviceHostKey[] = "quorum.device.net.host";
inline constexpr char kOwnDeviceHost[] = "cmapsim";

// In the sections of a step, this value removes its setting or section from the file.
inline constexpr char kRemovedValue[] = "null";
// Returns the text `file` with `sections` appended. The lines of a setting that they remove
// (kRemovedValue) become empty, so all others keep their numbers.
[[nodiscard]] std::string WithSections(std::string_view file, std::string_view sections);

// The effective token and consensus timeouts of a cluster.
struct TokenTimeouts {
  Nanos token = 0;
  Nanos consensus = 0;
};
// The settings of `totem` that decide the TokenTimeouts, with the defaults of corosync.conf(5).
struct TokenSettings {
  int64_t token_ms = 3000;
  int64_t coefficient_ms = 650;
  int64_t consensus_ms = 0;  // 0: it follows from the token

  [[nodiscard]] TokenTimeouts TimeoutsFor(int nodes) const;
};

// Formats a value for corosync.conf. Returns nothing unless it is an integer, or a string of one
// line without braces.
[[nodiscard]] std::optional<std::string> SettingOf(const Value& value);

}  // namespace plan
}  // namespace cmapsim
