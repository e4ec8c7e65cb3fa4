#include "conformance/sweep/known.h"

#include <iterator>
#include <utility>

#include "conformance/spec/embedded.h"
#include "conformance/spec/expectations.h"
#include "conformance/spec/yaml_fields.h"
#include "sim/core/files/read_file.h"
#include "sim/core/yaml_tree.h"

namespace cmapsim {
inline namespace sweep {

extern const EmbeddedTexts kKnownFindingTexts;

ErrorOr<KnownFindings> LoadKnownFindings(std::string_view text, std::string_view file_name) {
  const auto root = ReadYaml(text, file_name);
  if (!root) return Error(root.error());
  FieldReader fields(*root, file_name);
  (void)fields.Text("target");
  (void)fields.TextOr("version", "");
  const std::vector<const YamlNode*> maps = fields.Maps("known");
  if (auto error = fields.Finish()) return Error(*error);
  KnownFindings all;
  for (const YamlNode* node : maps) {
    FieldReader entry(*node, file_name);
    auto glob = Glob::Parse(entry.Text("signature"));
    if (!glob) entry.Refuse("signature", glob.error());
    const auto caller = ReadCaller(entry);
    std::string reason = entry.Text("reason");
    std::string evidence = entry.Text("evidence");
    if (auto error = entry.Finish()) return Error(*error);
    all.list.push_back({std::move(*glob), std::move(reason), std::move(evidence), caller});
  }
  return all;
}

ErrorOr<SweepExpectations> ReadSweepExpectations(const std::string& path) {
  if (path.empty()) return SweepExpectations{CorosyncKnownFindings()};
  const auto text = ReadFile(path);
  if (!text) return Error("--expectations=" + path + ": " + text.error());
  auto findings = LoadKnownFindings(*text, path);
  if (!findings) return Error(findings.error());
  const auto root = ReadYaml(*text, path);
  return SweepExpectations{
      std::move(*findings),
      root && FieldReader(*root, path).TextOr("target", "") == CorosyncExpectations().target};
}

const KnownFindings& CorosyncKnownFindings() {
  static const KnownFindings instance = [] {
    KnownFindings all;
    for (const EmbeddedText& text : kKnownFindingTexts) {
      KnownFindings loaded = Embedded(LoadKnownFindings(text.text, text.name));
      std::move(loaded.list.begin(), loaded.list.end(), std::back_inserter(all.list));
    }
    return all;
  }();
  return instance;
}

}  // namespace sweep
}  // namespace cmapsim
