
#include <algorithm>
#include <span>
#include <utility>

#include "conformance/cluster/plan/known_settings.h"
#include "conformance/cluster/plan/plan_fields.h"
#include "sim/core/text.h"
#include "sim/core/typed_text.h"
#include "sim/core/words.h"
#include "sim/plan/yaml/plan_nodes.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr std::string_view kSectionsForm =
    "sections of corosync.conf, such as {totem: {token: 5000}}";

// Names of sections. As in CMAP, a number or a subsystem may follow one that a file has many of.
using SectionPath = std::vector<std::string>;

SectionPath WithDottedNameAppended(SectionPath path, std::string_view dotted) {
  while (!dotted.empty()) path.emplace_back(TakeTo(dotted, "."));
  return path;
}

// Wraps the lines in the sections of `path`.
std::string InSections(std::span<const std::string> path, const std::string& lines) {
  if (path.empty()) return lines;
  const std::string& name = path[0];
  const std::string next = path.size() > 1 ? path[1] : "";
  const auto number = ParseNumber<uint8_t>(next);
  std::string text = name + " {\n";
  if (name == "interface" && number) {
    text += "linknumber: " + next + "\n";
  } else if (name == "logger_subsys" && !next.empty()) {
    text += "subsys: " + next + "\n";
  } else if (name == "node" && number) {
    // Put empty nodes first, because corosync counts the nodes of each nodelist from 0.
    for (int i = 0; i < *number; ++i) text += "}\nnode {\n";
  } else {
    return text + InSections(path.subspan(1), lines) + "}\n";
  }
  return text + InSections(path.subspan(2), lines) + "}\n";
}

class SectionsReader {
 public:
  SectionsReader(std::string_view plan, bool may_remove) : plan_(plan), may_remove_(may_remove) {}

  std::string Read(const YamlNode& node, std::vector<Setting>& settings) {
    Add(node, {});
    if (text_.empty() || text_.size() > kLongestText || text_.find('\0') != text_.npos) {
      FailExpected(node,
                   std::string(kSectionsForm) + " (1 to 65536 bytes, without NUL characters)");
    }
    if (auto fits = ConfigurationFile::Check(text_); !fits) Fail(node, fits.error());
    for (Setting& setting : ConfigurationFile(text_).settings()) {
      setting.line = LineOf(node, NameOfSetting(setting.key), setting.value);
      settings.push_back(std::move(setting));
    }
    return std::move(text_);
  }

 private:
  // YAML tells where a text begins, but not where its lines are. So this looks for them.
  [[nodiscard]] int LineOf(const YamlNode& node, std::string_view name,
                           std::string_view value) const {
    for (const std::string& wanted : {std::string(name) + ": " + std::string(value),
                                      std::string(name) + ":", std::string(name)}) {
      std::string_view rest = plan_;
      for (int line = 1; !rest.empty(); ++line) {
        const std::string_view text = TakeTo(rest, "\n");
        if (line < node.line || Trimmed(text).starts_with('#')) continue;
        if (text.find(wanted) != text.npos) return line;
      }
    }
    return node.line;
  }

  [[noreturn]] void FailAt(const YamlNode& node, std::string_view words,
                           std::string message) const {
    const int line = LineOf(node, words, {});
    throw Mistake{line, line == node.line ? node.column : 1, std::move(message)};
  }

  [[noreturn]] void FailOutside(const YamlNode& node, const std::string& name,
                                const std::string& value) const {
    std::string meant = SettingMeantBy(name);
    if (meant.empty() || value.empty()) meant = "totem.token";
    FailAt(node, name,
           "the setting " + Quoted(name) +
               " is not in a section, so corosync would ignore it; write something like `" + meant +
               ": " + (value.empty() ? "5000" : value) + "`");
  }

  void Add(const YamlNode& node, const SectionPath& path) {
    if (node.kind == YamlNode::Kind::kMap) return AddMap(node, path);
    if (node.kind != YamlNode::Kind::kList) return AddText(node, path);
    const bool counts = !path.empty() && path.back() == "node";
    for (size_t i = 0; i < node.children.size(); ++i) {
      Add(node.children[i], counts ? WithDottedNameAppended(path, std::to_string(i)) : path);
    }
  }

  static bool IsValue(const YamlNode& node) {
    const auto is_scalar = [](const YamlNode& one) { return one.kind == YamlNode::Kind::kScalar; };
    if (node.kind == YamlNode::Kind::kList) return std::ranges::all_of(node.children, is_scalar);
    return IsNull(node) || (is_scalar(node) && node.text.find('\n') == node.text.npos);
  }

  // "name: value\n". A list is words with blanks between them.
  [[nodiscard]] std::string LineFor(const SectionPath& path, const std::string& name,
                                    const YamlNode& node) const {
    if (IsNull(node) && !(may_remove_ && node.text == kRemovedValue))
      FailExpected(node, "a value for " + Quoted(name) +
                             (may_remove_ ? ", or `null` to remove the setting" : ""));
    std::string value = node.text;
    for (const YamlNode& word : node.children) value += (value.empty() ? "" : " ") + word.text;
    if (value.find_first_of("{}\n") != value.npos) {
      FailExpected(node, "a single-line value without braces, or a map of settings");
    }
    const auto settings = ConfigurationFile(InSections(path, name + ":\n")).settings();
    if (const auto truth = ParseTruth(value); truth && !settings.empty()) {
      const std::string_view word = TruthOfSetting(settings.back().key, *truth);
      if (!word.empty()) value = word;
    }
    return name + ": " + value + "\n";
  }

  void AddMap(const YamlNode& map, const SectionPath& path) {
    std::string own;  // the map's plain values, which `interface` needs in one section
    for (size_t i = 0; i < map.children.size(); i += 2) {
      const YamlNode& value = map.children[i + 1];
      SectionPath inner =
          WithDottedNameAppended(path, ReadScalar(map.children[i], "the name of a setting"));
      if (inner.size() == path.size()) FailExpected(map.children[i], "the name of a setting");
      if (!IsValue(value)) {
        Add(value, inner);
        continue;
      }
      const std::string name = std::move(inner.back());
      inner.pop_back();
      if (inner.empty()) FailOutside(map.children[i], name, IsNull(value) ? "" : value.text);
      const std::string line = LineFor(inner, name, value);
      inner == path ? own += line : text_ += InSections(inner, line);
    }
    if (!own.empty()) text_ += InSections(path, own);
  }

  // corosync reads one item a line, and so would refuse `totem { token: 1 }` with an obscure
  // message. It would take the number of a dotted name for a string, and ignore it.
  void AddText(const YamlNode& node, const SectionPath& outer) {
    std::string text;
    std::string dotted;
    SectionPath path = outer;
    for (std::string_view rest = ReadScalar(node, kSectionsForm); !rest.empty();) {
      const std::string_view whole = TakeTo(rest, "\n");
      const std::string_view line = Trimmed(whole);
      const auto [kind, name, value] = ConfigurationLine(line);
      if (kind == ConfigurationLine::kComment) {
      } else if (kind == ConfigurationLine::kOpens) {
        path.emplace_back(name);
      } else if (kind == ConfigurationLine::kCloses) {
        if (path.size() == outer.size()) FailBraces(node);
        path.pop_back();
      } else if (line.find_first_of("{}") != line.npos || kind == ConfigurationLine::kInvalid) {
        FailAt(node, line, "invalid line " + Quoted(line) + std::string(kExpectedLine));
      } else if (IsDotted(path, name)) {
        dotted += InSections(
            WithDottedNameAppended(path, SectionOfSetting(name)),
            std::string(NameOfSetting(name)).append(line.substr(line.find(':'))).append("\n"));
        continue;
      } else if (path.empty()) {
        FailOutside(node, std::string(name), std::string(value));
      }
      text.append(whole).append("\n");
    }
    if (path != outer) FailBraces(node);
    text_ += InSections(outer, text) + dotted;
  }

  // Names in these sections belong to one node or link, and so cannot be set apart from it.
  static bool IsDotted(const SectionPath& path, std::string_view name) {
    const auto is_in = [&](std::string_view section) {
      return std::ranges::count(path, section) != 0;
    };
    return name.find('.') != name.npos && !is_in("node") && !is_in("interface") &&
           !is_in("logger_subsys");
  }

  [[noreturn]] static void FailBraces(const YamlNode& node) {
    Fail(node, "unbalanced braces; expected a `}` for each `{`");
  }

  std::string_view plan_;
  bool may_remove_;
  std::string text_;
};

}  // namespace

std::string ReadSections(const YamlNode& node, std::string_view plan, bool may_remove,
                         std::vector<Setting>& settings) {
  return SectionsReader(plan, may_remove).Read(node, settings);
}

}  // namespace cluster
}  // namespace cmapsim
