#include "conformance/written/project_plans.h"

#include <unistd.h>

#include <algorithm>
#include <map>
#include <utility>

#include "conformance/spec/embedded.h"
#include "sim/core/files/read_file.h"
#include "sim/plan/yaml/plan_yaml.h"

namespace cmapsim {
inline namespace spec {
extern const EmbeddedTexts kErrorPlanTexts;
extern const EmbeddedTexts kRecordedPlanTexts;
}  // namespace spec
}  // namespace cmapsim

namespace cmapsim {
inline namespace written {

extern const EmbeddedTexts kScenarioPlanTexts;
extern const EmbeddedTexts kExpectationPlanTexts;
extern const EmbeddedTexts kTaskPlanTexts;

std::string ProjectPlan::stem() const {
  const size_t begin = path.rfind('/') + 1;
  return path.substr(begin, path.rfind(".yaml") - begin);
}

ParsedPlans ParseAll(const std::vector<ProjectPlan>& files) {
  ParsedPlans plans;
  for (const ProjectPlan& file : files)
    plans.emplace_back(file, Embedded(ParsePlan(file.text, file.path)));
  return plans;
}

std::vector<ProjectPlan> PlansIn(std::string_view directory) {
  const std::map<std::string_view, EmbeddedTexts> directories = {
      {"scenarios", kScenarioPlanTexts},
      {"expectations", kExpectationPlanTexts},
      {"tasks", kTaskPlanTexts},
      {"errors", kErrorPlanTexts},
      {"recorded", kRecordedPlanTexts}};
  std::vector<ProjectPlan> plans;
  for (const EmbeddedText& text : directories.at(directory)) {
    plans.push_back(
        {"fixtures/plans/" + std::string(directory) + "/" + std::string(text.name), text.text});
  }
  return plans;
}

const std::vector<ProjectPlan>& ProjectPlans() {
  static const std::vector<ProjectPlan> all = [] {
    std::vector<ProjectPlan> plans;
    for (const char* directory : {"scenarios", "expectations", "tasks", "errors"}) {
      for (ProjectPlan& plan : PlansIn(directory)) plans.push_back(std::move(plan));
    }
    return plans;
  }();
  return all;
}

const ProjectPlan* FindProjectPlan(std::string_view path) {
  const std::vector<ProjectPlan>& all = ProjectPlans();
  const auto at = std::ranges::find(all, path, &ProjectPlan::path);
  return at == all.end() ? nullptr : &*at;
}

ErrorOr<std::string> ReadPlanFile(const std::string& path) {
  auto text = ReadFile(path);
  if (text || access(path.c_str(), F_OK) == 0) return text;
  if (const ProjectPlan* plan = FindProjectPlan(path)) return std::string(plan->text);
  // Two shipped plans were released under other names.
  constexpr std::string_view kOld = "-leaves-an-empty-folder.yaml";
  if (!path.ends_with(kOld)) return text;
  return ReadPlanFile(path.substr(0, path.size() - kOld.size()) +
                      "-leaves-an-empty-directory.yaml");
}

std::string TextOfPlan(const std::string& path) {
  for (const ProjectPlan& recorded : PlansIn("recorded")) {
    if (recorded.path == path) return std::string(recorded.text);
  }
  const ProjectPlan* const shipped = FindProjectPlan(path);
  return shipped != nullptr ? std::string(shipped->text) : ReadPlanFile(path).value_or("");
}

}  // namespace written
}  // namespace cmapsim
