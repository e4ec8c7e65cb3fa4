#include "tools/commands/cluster/plan_file.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <vector>

#include "conformance/cluster/known_settings.h"
#include "conformance/cluster/notes.h"
#include "conformance/cluster/plan_text.h"
#include "conformance/fixed/read_file.h"
#include "conformance/report/terminal/wrap.h"
#include "sim/corosync/nodelist.h"

namespace cmapsim {
inline namespace tools {
namespace {

bool NeedsOtherBuild(const ClusterPlan& plan) {
  return std::ranges::count(plan.nodes, 1, &PlannedNode::build) > 0 ||
         std::ranges::count(plan.steps, 1, &ClusterStep::build) > 0;
}

int RingsIn(const std::vector<Setting>& settings) {
  int rings = 1;
  for (const Setting& setting : settings) {
    const std::string_view name = NameOfSetting(setting.key);
    if (name.starts_with("ring") && name.ends_with("_addr") && IsKnownSetting(setting.key)) {
      rings = std::max(rings, name[4] - '0' + 1);
    }
  }
  return rings;
}

}  // namespace

ErrorOr<ClusterPlanFile> ReadClusterPlan(const std::string& path) {
  const auto text = ReadFile(path);
  if (!text) return Error("plan " + path + ": " + text.error());
  const auto names_in = [](const std::string& configuration) {
    return ReadFile(configuration).map([](const std::string& all) { return NamesInNodelist(all); });
  };
  PlanSource source;
  const auto plan = ParseClusterPlan(*text, path, names_in, &source);
  if (!plan) return Error(plan.error());
  return ClusterPlanFile{*plan, source};
}

void SayNotes(const ClusterPlanFile& file, const Builds& builds) {
  const ClusterPlan& plan = file.plan;
  const auto say = [](const std::vector<std::string>& notes) {
    for (const std::string& note : notes) Inform("cmapsim: note: " + note);
  };
  // A daemon has the name of each key that it reads among its strings.
  const auto build_knows = [&](const std::string& key) {
    return std::ranges::any_of(std::array{&builds.first, &builds.other}, [&](const auto* build) {
      return ReadFile(build->daemon).value_or("").find('\0' + key + '\0') != std::string::npos;
    });
  };
  PlanSource own = {.file = plan.configuration};
  if (!own.file.empty()) own.settings = SettingsIn(ReadFile(own.file).value_or(""));
  say(NotesOnSettings(own, build_knows));
  say(NotesOnSettings(file.source, build_knows));
  const int rings = std::max({plan.rings, RingsIn(own.settings), RingsIn(file.source.settings)});
  say(NotesOnCuts(plan, file.source, rings));
  say(NotesOnNodelist(plan, file.source));
  if (NeedsOtherBuild(plan) && !builds.has_other) {
    say({"without --other=BUILD, the other build is the first one"});
  }
}

}  // namespace tools
}  // namespace cmapsim
