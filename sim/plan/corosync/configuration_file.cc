#include "sim/plan/corosync/configuration_file.h"

#include <algorithm>
#include <set>

#include "sim/core/text.h"
#include "sim/core/words.h"

namespace cmapsim {
inline namespace plan {
namespace {

using Section = ConfigurationFile::Section;

constexpr size_t kLargestConfiguration = 1 << 20;
constexpr int kDeepestSection = 16;
constexpr size_t kLongestSectionPath = 255;  // as of a key of CMAP

// The keys of these sections have one more part: the value of this setting, or a node's place.
std::optional<std::string_view> SelectorOf(std::string_view section) {
  if (section == "node") return "";
  if (section == "interface") return "linknumber";
  if (section == "logger_subsys") return "subsys";
  return std::nullopt;
}

void AddKeysOf(const Section& outer, std::map<std::string, std::string>& keys) {
  for (const auto& [name, value] : outer.settings) keys[outer.prefix + name] = value;
  for (const Section& section : outer.sections) AddKeysOf(section, keys);
}

// Adds the lines up to `last` of the setting or the sections with this key.
void AddLinesOf(const Section& outer, const std::string& key, int last, std::set<int>& lines) {
  for (size_t i = 0; i < outer.lines.size(); ++i) {
    if (outer.lines[i] <= last && outer.prefix + outer.settings.at(i).first == key)
      lines.insert(outer.lines[i]);
  }
  for (const Section& section : outer.sections) {
    // Skip `node` sections: their keys contain their positions, so removing one renumbers the rest.
    if (section.prefix.starts_with(key + ".") && section.last_line <= last &&
        section.name != "node") {
      for (int line = section.first_line; line <= section.last_line; ++line) lines.insert(line);
    }
    AddLinesOf(section, key, last, lines);
  }
}

// Adds the lines that each removal from the line `first` on takes away, and its own.
void AddRemovedLines(const Section& top, const Section& outer, int first, std::set<int>& lines) {
  for (size_t i = 0; i < outer.lines.size(); ++i) {
    const auto& [name, value] = outer.settings.at(i);
    if (outer.lines[i] >= first && value == kRemovedValue)
      AddLinesOf(top, outer.prefix + name, outer.lines[i], lines);
  }
  for (const Section& section : outer.sections) AddRemovedLines(top, section, first, lines);
}

void AssignKeyPrefixes(Section& outer) {
  int nodes = 0;
  for (Section& section : outer.sections) {
    section.prefix = outer.prefix + section.name + ".";
    if (const auto selector = SelectorOf(section.name)) {
      if (selector->empty()) section.position = nodes++;
      std::string part = std::to_string(section.position);
      for (const auto& [name, value] : section.settings) {
        if (name == *selector || name == "ringnumber") part = value;
      }
      // Drop leading zeros, so that "01" becomes "1".
      if (const auto number = ParseNumber<uint8_t>(part)) part = std::to_string(*number);
      section.prefix += part.substr(0, kLongestSectionPath) + ".";
    }
    AssignKeyPrefixes(section);
  }
}

void DeleteIn(Section& outer, std::string_view key) {
  const auto is_meant = [key](const std::string& name) {
    return key.ends_with('.') ? name.starts_with(key) : name == key;
  };
  std::erase_if(outer.settings, [&](auto& one) { return is_meant(outer.prefix + one.first); });
  std::erase_if(outer.sections, [&](const Section& one) { return is_meant(one.prefix); });
  for (Section& section : outer.sections) DeleteIn(section, key);
}

void SetKeyInSection(Section& outer, std::string_view key, const std::string& value) {
  for (Section& section : outer.sections) {
    if (key.starts_with(section.prefix)) return SetKeyInSection(section, key, value);
  }
  std::string_view rest = key.substr(outer.prefix.size());
  const bool is_last = rest.find('.') == rest.npos;
  const std::string name(TakeTo(rest, "."));
  if (is_last) return void(outer.settings.emplace_back(name, value));
  Section& section = outer.sections.emplace_back();
  section.name = name;
  if (const auto selector = SelectorOf(name); selector && rest.find('.') != rest.npos) {
    const std::string_view part = TakeTo(rest, ".");
    if (!selector->empty() && rest != *selector) section.settings.emplace_back(*selector, part);
  }
  section.prefix = key.substr(0, key.size() - rest.size());
  SetKeyInSection(section, key, value);
}

std::string TextOf(const Section& outer, const std::string& indent) {
  std::string text;
  for (const auto& [name, value] : outer.settings) {
    text.append(indent).append(name).append(": ").append(value).append("\n");
  }
  for (const Section& section : outer.sections) {
    text.append(indent).append(section.name).append(" {\n");
    text.append(TextOf(section, indent + "  ")).append(indent).append("}\n");
  }
  return text;
}

}  // namespace

ConfigurationLine::ConfigurationLine(std::string_view line) {
  line = Trimmed(line);
  if (line.find(':') < line.find('{')) kind = kSets;
  if (line.size() > 1 && line.find('{') == line.size() - 1) kind = kOpens;
  if (line == "}") kind = kCloses;
  if (line.empty() || line.starts_with('#')) kind = kComment;
  name = Trimmed(TakeTo(line, ":{"));
  value = Trimmed(line);
}

ConfigurationFile::ConfigurationFile(std::string_view text) {
  Read(text, top_, "", 0);
  AssignKeyPrefixes(top_);
}

void ConfigurationFile::Read(std::string_view& text, Section& section, const std::string& path,
                             int depth) {
  section.first_line = lines_;
  const auto complain = [&](int line, const std::string& what) {
    if (problem_.empty()) problem_ = "line " + std::to_string(line) + " " + what;
  };
  if (depth > kDeepestSection || path.size() > kLongestSectionPath) {
    complain(lines_,
             "is nested too deeply (at most 16 levels, and 255 bytes of section names in total); "
             "check for a missing `}`");
    text = {};
  }
  bool is_open = true;
  while (!text.empty() && is_open) {
    const std::string_view whole = Trimmed(TakeTo(text, "\n"));
    const ConfigurationLine line(whole);
    const std::string name(line.name);
    ++lines_;
    if (line.kind == ConfigurationLine::kCloses) {
      is_open = depth == 0;
      if (is_open) complain(lines_, "has an unmatched `}`");
    } else if (line.kind == ConfigurationLine::kOpens) {
      section.sections.emplace_back().name = name;
      Read(text, section.sections.back(), path + name + ".", depth + 1);
    } else if (line.kind == ConfigurationLine::kSets) {
      section.settings.emplace_back(name, line.value);
      section.lines.push_back(lines_);
      settings_.push_back({path + name, std::string(line.value), lines_});
    } else if (line.kind == ConfigurationLine::kInvalid) {
      complain(lines_, "is " + Quoted(whole) + std::string(kExpectedLine));
    }
  }
  if (is_open && depth > 0)
    complain(section.first_line, "opens a section that is never closed; add the missing `}`");
  section.last_line = lines_;
}

ErrorOr<void> ConfigurationFile::Check(std::string_view text) {
  if (text.size() > kLargestConfiguration) return Error("the configuration is larger than 1 MiB");
  const ConfigurationFile file(text);
  return file.problem_.empty() ? ErrorOr<void>() : Error(file.problem_);
}

std::map<std::string, std::string> ConfigurationFile::Keys() const {
  std::map<std::string, std::string> keys;
  AddKeysOf(top_, keys);
  return keys;
}

void ConfigurationFile::Delete(std::string_view key) { DeleteIn(top_, key); }

void ConfigurationFile::Set(std::string_view key, const std::string& value) {
  Delete(key);
  SetKeyInSection(top_, key, value);
}

std::string ConfigurationFile::Text() const { return TextOf(top_, ""); }

std::vector<Section> ConfigurationFile::Nodes() const {
  std::vector<Section> nodes;
  for (const Section& list : top_.sections) {
    for (const Section& node : list.sections) {
      if (list.name == "nodelist" && node.name == "node") nodes.push_back(node);
    }
  }
  return nodes;
}

std::string WithSections(std::string_view file, std::string_view sections) {
  std::string all = std::string(file).append(sections);
  if (sections.find(kRemovedValue) == sections.npos) return all;
  std::set<int> removed;
  const ConfigurationFile whole(all);
  AddRemovedLines(whole.top(), whole.top(), 1 + static_cast<int>(std::ranges::count(file, '\n')),
                  removed);
  if (removed.empty()) return all;
  std::string text;
  std::string_view rest = all;
  for (int number = 1; !rest.empty(); ++number) {
    const std::string_view line = TakeTo(rest, "\n");
    text.append(removed.contains(number) ? "" : line).append("\n");
  }
  return text;
}

TokenTimeouts TokenSettings::TimeoutsFor(int nodes) const {
  const int64_t token = token_ms + std::max(nodes - 2, 0) * coefficient_ms;
  return {token * kMillisecond, (consensus_ms != 0 ? consensus_ms : token * 6 / 5) * kMillisecond};
}

std::optional<std::string> SettingOf(const Value& value) {
  if (value.type == ValueType::kString) {
    constexpr std::string_view kEnds("\n\0{}", 4);
    return value.bytes.find_first_of(kEnds) == kEnds.npos ? std::optional(value.bytes)
                                                          : std::nullopt;
  }
  const std::string text = FormatValue(value);
  const size_t colon = text.find(':');
  if (value.type > ValueType::kUInt64 || colon == text.npos) return std::nullopt;
  return text.substr(colon + 1);
}

}  // namespace plan
}  // namespace cmapsim
