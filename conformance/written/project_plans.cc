#include "conformance/written/project_plans.h"

#include <algorithm>
#include <map>
#include <utility>

#include "conformance/spec/embedded.h"
#include "conformance/written/read_file.h"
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

std::string TextOfPlan(const std::string& path) {
  for (const ProjectPlan& recorded : PlansIn("recorded")) {
    if (recorded.path == path) return std::string(recorded.text);
  }
  const ProjectPlan* const shipped = FindProjectPlan(path);
  return shipped != nullptr ? std::string(shipped->text) : ReadFile(path).value_or("");
}

}  // namespace written
}  // namespace cmapsim
