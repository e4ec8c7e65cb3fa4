#include "sim/plan/corosync/configuration_file.h"

#include <algorithm>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace plan {
namespace {

using Section = ConfigurationFile::Section;

// The keys of these sections have one more part: the value of this setting, or a node's place.
std::optional<std::string_view> SelectorOf(std::string_view section) {
  if (section == "node") return "";
  if (section == "interface") return "linknumber";
  if (section == "logger_subsys") return "subsys";
  return std::nullopt;
}

std::string WithoutBlanks(std::string_view text) {
  constexpr std::string_view kBlank = " \t\r";
  const size_t first = std::min(text.find_first_not_of(kBlank), text.size());
  return std::string(text.substr(first, text.find_last_not_of(kBlank) + 1 - first));
}

void ReadSection(std::string_view& text, Section& section, int depth) {
  constexpr int kDeepest = 16;
  while (!text.empty()) {
    const std::string line = WithoutBlanks(TakeTo(text, "\n"));
    const size_t colon = line.find(':');
    if (line.starts_with('#')) continue;
    if (line == "}" && depth > 0) return;
    if (line.ends_with('{') && depth < kDeepest) {
      section.sections.emplace_back().name = WithoutBlanks(line.substr(0, line.size() - 1));
      ReadSection(text, section.sections.back(), depth + 1);
    } else if (colon != line.npos) {
      section.settings.emplace_back(WithoutBlanks(line.substr(0, colon)),
                                    WithoutBlanks(line.substr(colon + 1)));
    }
  }
}

void GivePrefixes(Section& outer) {
  int nodes = 0;
  for (Section& section : outer.sections) {
    section.prefix = outer.prefix + section.name + ".";
    if (const auto selector = SelectorOf(section.name)) {
      std::string part = selector->empty() ? std::to_string(nodes++) : "0";
      for (const auto& [name, value] : section.settings) {
        if (name == *selector || name == "ringnumber") part = value;
      }
      section.prefix += part + ".";
    }
    GivePrefixes(section);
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

void SetIn(Section& outer, std::string_view key, const std::string& value) {
  for (Section& section : outer.sections) {
    if (key.starts_with(section.prefix)) return SetIn(section, key, value);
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
  SetIn(section, key, value);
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

ConfigurationFile::ConfigurationFile(std::string_view text) {
  ReadSection(text, top_, 0);
  GivePrefixes(top_);
}

void ConfigurationFile::Delete(std::string_view key) { DeleteIn(top_, key); }

void ConfigurationFile::Set(std::string_view key, const std::string& value) {
  Delete(key);
  SetIn(top_, key, value);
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
