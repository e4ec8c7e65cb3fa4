#include "conformance/cluster/judge/spec/known_defects.h"

#include <algorithm>
#include <utility>

#include "conformance/cluster/judge/spec/clauses.h"
#include "conformance/spec/embedded.h"
#include "conformance/spec/versions.h"
#include "conformance/spec/yaml_fields.h"
#include "sim/core/yaml_tree.h"

namespace cmapsim {
inline namespace cluster {

extern const EmbeddedTexts kKnownDefectTexts;

namespace {

ErrorOr<KnownDefect> ReadDefect(const YamlNode& node, std::string_view file_name) {
  FieldReader fields(node, file_name);
  KnownDefect defect = {fields.TextsOrNone("also"),      fields.Texts("versions"),
                        fields.TextOr("mended", ""),     fields.Text("reason"),
                        fields.Texts("evidence"),        fields.TextOr("since", ""),
                        fields.TextOr("since_knet", ""), fields.TextOr("in_evidence", ""),
                        fields.TextsOrNone("text")};
  if (defect.in_evidence.empty() || fields.Find("id") != nullptr)
    defect.ids.insert(defect.ids.begin(), fields.Text("id"));
  for (const std::string& id : defect.ids) {
    if (std::ranges::count(ClusterClauses(), ClauseOfId(id), &ClusterClause::id) == 0) {
      fields.Refuse("id", "expected the id of a finding");
    }
  }
  if (!std::ranges::all_of(defect.versions, &AreVersions)) {
    fields.Refuse("versions", "expected a version, or a range such as 3.1.0..3.1.7");
  }
  for (const std::string_view name : {"mended", "since", "since_knet"}) {
    if (fields.Find(name) != nullptr && !IsVersion(fields.Text(name)))
      fields.Refuse(name, "expected a single version");
  }
  if (auto error = fields.Finish()) return Error(*error);
  return defect;
}

}  // namespace

ErrorOr<std::vector<KnownDefect>> LoadKnownDefects(std::string_view text,
                                                   std::string_view file_name) {
  const auto root = ReadYaml(text, file_name);
  if (!root) return Error(root.error());
  FieldReader fields(*root, file_name);
  const std::vector<const YamlNode*> maps = fields.Maps("defects");
  if (auto error = fields.Finish()) return Error(*error);
  std::vector<KnownDefect> defects;
  for (const YamlNode* node : maps) {
    auto defect = ReadDefect(*node, file_name);
    if (!defect) return Error(defect.error());
    defects.push_back(std::move(*defect));
  }
  return defects;
}

const std::vector<KnownDefect>& CorosyncDefects() {
  static const std::vector<KnownDefect> defects =
      Embedded(LoadKnownDefects(kKnownDefectTexts.front().text, kKnownDefectTexts.front().name));
  return defects;
}

bool KnownDefect::IsIn(std::string_view corosync, std::string_view knet) const {
  return (mended.empty() || !IsAtLeast(corosync, mended)) &&
         (since.empty() || IsAtLeast(corosync, since)) && !IsBefore(knet, since_knet);
}

const KnownDefect* FindKnownDefect(const std::vector<KnownDefect>& defects, std::string_view id,
                                   std::string_view version) {
  const auto found = std::ranges::find_if(defects, [&](const KnownDefect& defect) {
    return std::ranges::count(defect.ids, id) != 0 && defect.IsIn(version);
  });
  return found == defects.end() ? nullptr : &*found;
}

std::string DefectOfPacemaker(std::string_view id) {
  constexpr const char* kIds[] = {"resource.once/*/rejoined", "fencing.*/rejoined",
                                  "program.exit/pacemakerd/rejoined"};
  if (std::ranges::none_of(kIds, [&](const char* glob) { return MatchesId(glob, id); })) return {};
  return "a known pacemaker defect (with diskless sbd, pacemaker continues to fence a node that "
         "has already rejoined; so far seen only in simulation)";
}

}  // namespace cluster
}  // namespace cmapsim
