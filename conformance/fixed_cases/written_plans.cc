#include "conformance/fixed_cases/written_plans.h"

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
inline namespace fixed_cases {

extern const EmbeddedTexts kScenarioPlanTexts;
extern const EmbeddedTexts kExpectationPlanTexts;
extern const EmbeddedTexts kTaskPlanTexts;

std::string WrittenPlan::stem() const {
  const size_t begin = path.rfind('/') + 1;
  return path.substr(begin, path.rfind(".yaml") - begin);
}

ParsedPlans ParseAll(const std::vector<WrittenPlan>& files) {
  ParsedPlans plans;
  for (const WrittenPlan& file : files)
    plans.emplace_back(file, Embedded(ParsePlan(file.text, file.path)));
  return plans;
}

std::vector<WrittenPlan> PlansIn(std::string_view directory) {
  const std::map<std::string_view, EmbeddedTexts> directories = {
      {"scenarios", kScenarioPlanTexts},
      {"expectations", kExpectationPlanTexts},
      {"tasks", kTaskPlanTexts},
      {"errors", kErrorPlanTexts},
      {"recorded", kRecordedPlanTexts}};
  std::vector<WrittenPlan> plans;
  for (const EmbeddedText& text : directories.at(directory)) {
    plans.push_back(
        {"fixtures/plans/" + std::string(directory) + "/" + std::string(text.name), text.text});
  }
  return plans;
}

const std::vector<WrittenPlan>& WrittenPlans() {
  static const std::vector<WrittenPlan> all = [] {
    std::vector<WrittenPlan> plans;
    for (const char* directory : {"scenarios", "expectations", "tasks", "errors"}) {
      for (WrittenPlan& plan : PlansIn(directory)) plans.push_back(std::move(plan));
    }
    return plans;
  }();
  return all;
}

const WrittenPlan* FindWrittenPlan(std::string_view path) {
  const std::vector<WrittenPlan>& all = WrittenPlans();
  const auto at = std::ranges::find(all, path, &WrittenPlan::path);
  return at == all.end() ? nullptr : &*at;
}

ErrorOr<std::string> ReadPlanFile(const std::string& path) {
  auto text = ReadTextFile(path);
  if (text || access(path.c_str(), F_OK) == 0) return text;
  if (const WrittenPlan* plan = FindWrittenPlan(path)) return std::string(plan->text);
  return text;
}

std::string TextOfPlan(const std::string& path) {
  for (const WrittenPlan& recorded : PlansIn("recorded")) {
    if (recorded.path == path) return std::string(recorded.text);
  }
  const WrittenPlan* const written = FindWrittenPlan(path);
  return written != nullptr ? std::string(written->text) : ReadPlanFile(path).value_or("");
}

}  // namespace fixed_cases
}  // namespace cmapsim
