#include "sim/cluster/plan/cluster_scenario.h"

#include <cstdint>
#include <type_traits>
#include <utility>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace plan {
namespace {

// Writes fields, each after its size, or reads them. One list serves both.
class Words {
 public:
  Words() = default;
  explicit Words(std::string_view words) : reads_(true), left_(words) {}

  template <typename... Field>
  void operator()(Field&... fields) {
    (Visit(fields), ...);
  }
  std::string Take() { return std::move(written_); }

 private:
  void Visit(std::string& text) {
    if (reads_) {
      const size_t size = ParseNumber<size_t>(TakeTo(left_, " ")).value_or(0);
      text = left_.substr(0, size);
      left_.remove_prefix(text.size());
    } else {
      written_.append(std::to_string(text.size())).append(" ").append(text);
    }
  }
  template <typename Number>
  requires std::is_scalar_v<Number>
  void Visit(Number& number) {
    std::string text = std::to_string(static_cast<int64_t>(number));
    Visit(text);
    number = static_cast<Number>(ParseNumber<int64_t>(text).value_or(0));
  }
  template <typename Element>
  void Visit(std::vector<Element>& list) {
    size_t size = list.size();
    Visit(size);
    list.resize(size);
    for (Element& element : list) Visit(element);
  }
  void Visit(PlannedKey& key) { (*this)(key.key, key.value); }
  void Visit(PlannedOracle& oracle) { Visit(oracle.command); }
  void Visit(PlannedFile& file) { (*this)(file.path, file.content, file.mode); }
  void Visit(PlannedNode& node) {
    (*this)(node.programs, node.later, node.build, node.member, node.files, node.listed);
  }
  void Visit(PlannedResource& resource) {
    (*this)(resource.id, resource.parents, resource.agent, resource.monitor, resource.is_real,
            resource.host, resource.scores);
  }
  void Visit(ClusterStep& step) {
    (*this)(step.verb, step.parts, step.one_way);
#define FIELD(type, name, ...) Visit(step.name);
#include "sim/cluster/plan/step_fields.inc"
  }
  void Visit(ClusterScenario& scenario) {
    ClusterPlan& plan = scenario.plan;
    (*this)(plan.nodes, plan.rings, plan.latency, plan.jitter, plan.loss, plan.turns, plan.talk,
            plan.keys, plan.programs, plan.oracles, plan.once, plan.steps, plan.until, plan.files,
            plan.ordered, plan.first, plan.clock_offset, plan.listed_links, plan.tools);
    (*this)(plan.boot, plan.watchdog, plan.disks, plan.cib, plan.resources, plan.sbd, plan.qnetd);
    (*this)(scenario.timing.token, scenario.timing.detect, scenario.timing.patience);
    (*this)(scenario.daemons[0], scenario.daemons[1], scenario.libraries[0], scenario.libraries[1]);
    (*this)(scenario.device_poll, scenario.needs_certificates, scenario.coverage_library,
            scenario.coverage_directory);
  }

  bool reads_ = false;
  std::string_view left_;
  std::string written_;
};

}  // namespace

std::string EncodeScenario(ClusterScenario scenario) {
  Words words;
  words(scenario);
  return words.Take();
}

ClusterScenario DecodeScenario(std::string_view words) {
  ClusterScenario scenario;
  Words reader(words);
  reader(scenario);
  return scenario;
}

}  // namespace plan
}  // namespace cmapsim
