#include "conformance/cluster/notes.h"

#include <algorithm>
#include <bit>
#include <map>
#include <set>
#include <tuple>

#include "conformance/cluster/known_settings.h"
#include "conformance/search/lists.h"

namespace cmapsim {
inline namespace cluster {
namespace {

// Follows which links are cut, as sim/init/cluster/links.cc does.
class CutFollower {
 public:
  explicit CutFollower(const ClusterPlan& plan) : plan_(plan) {}

  // Returns the notes by the index of their step.
  std::map<size_t, std::string> Notes() {
    Nanos earliest = 0;
    for (size_t i = 0; i < plan_.steps.size(); ++i) {
      const ClusterStep& step = plan_.steps[i];
      if (step.after > earliest || step.when != Phase::kNone || step.wait > 0) fresh_.clear();
      earliest = std::max(earliest, step.after) + step.wait;
      if (step.has(StepRow::kCutsLinks) || step.has(StepRow::kRestoresLinks)) Take(step, i);
    }
    return notes_;
  }

 private:
  using Way = std::tuple<int, int, int>;  // from, to, ring

  void Take(const ClusterStep& step, size_t index) {
    const std::set<Way> before = cut_;
    bool has_links = false;
    for (int from = 0; from < plan_.size(); ++from) {
      for (int to = 0; to < plan_.size(); ++to) {
        for (const int ring : links_) {
          if (from == to || (step.ring >= 0 && step.ring != ring)) continue;
          const Way way(from, to, ring);
          const bool concerned = step.Concerns(from, to);
          has_links = has_links || concerned;
          if (concerned && step.has(StepRow::kCutsLinks)) {
            if (cut_.insert(way).second) fresh_[index].insert(way);
          } else if (concerned || step.is_partition()) {
            cut_.erase(way);
          }
        }
      }
    }
    if (step.has(StepRow::kCutsLinks) && cut_ == before) {
      notes_[index] = has_links ? "this cut has no effect: its links are cut already"
                                : "this cut has no effect: it names no link between two nodes";
    }
    for (const auto& [earlier, ways] : fresh_) {
      const auto left = std::ranges::count_if(ways, [&](auto& way) { return cut_.contains(way); });
      // Healing only some links of a cut gets no note, because that is a way to select links.
      if (step.is_partition() && left < std::ssize(ways)) {
        notes_.try_emplace(earlier,
                           "this cut lasts no time, because the next partition ends it at once; "
                           "three partitions are `cut: [[a], [b], [c]]`");
      } else if (left == 0) {
        notes_.try_emplace(earlier,
                           "this cut lasts no time, because the heal comes at once; `after` counts "
                           "from the forming of the cluster, and `wait` from the step before");
      }
    }
  }

  const ClusterPlan& plan_;
  const std::vector<int> links_ = plan_.links();
  std::set<Way> cut_;
  std::map<size_t, std::set<Way>> fresh_;  // what each step of this instant has cut
  std::map<size_t, std::string> notes_;
};

}  // namespace

std::vector<std::string> NotesOnSettings(
    const PlanSource& source, const std::function<bool(const std::string&)>& build_knows) {
  std::vector<std::string> notes;
  for (const Setting& setting : source.settings) {
    if (IsKnownSetting(setting.key) || build_knows(setting.key)) continue;
    const std::string meant = SettingMeantBy(setting.key);
    std::string& note = notes.emplace_back(source.Place(setting.line));
    if (NameOfSetting(meant) == NameOfSetting(setting.key)) {
      note += setting.key + " is in the wrong section, and has no effect; expected " + meant;
    } else {
      note += "corosync does not know the setting " + setting.key;
      if (!meant.empty()) note += "; did you mean " + meant + "?";
    }
  }
  return notes;
}

std::vector<std::string> NotesOnOverridden(std::string_view given, std::string_view read) {
  auto in_force = ConfigurationFile(read).Keys();
  std::string list;
  for (const auto& [key, value] : ConfigurationFile(given).Keys()) {
    if (in_force[key] != value) AddListed(list, key + " to " + in_force[key]);
  }
  if (list.empty()) return {};
  return {"some settings are not in force: cmapsim sets " + list};
}

std::vector<std::string> NotesOnCuts(const ClusterPlan& plan, const PlanSource& source) {
  std::vector<std::string> notes;
  for (const auto& [step, note] : CutFollower(plan).Notes()) {
    notes.push_back(source.Place(source.steps.at(step)) + note);
  }
  return notes;
}

std::vector<std::string> NotesOnNodelist(const ClusterPlan& plan, const PlanSource& source,
                                         std::string_view configuration) {
  const auto first = ConfigurationFile(configuration).Keys();
  std::vector<std::string> notes;
  NodeSet unlisted = plan.unlisted();
  for (size_t i = 0; i < plan.steps.size(); ++i) {
    const ClusterStep& step = plan.steps[i];
    const auto note = [&](NodeSet nodes, std::string_view text) {
      if (nodes == 0) return;
      const std::string& name = plan.NameOf(std::countr_zero(nodes));
      notes.push_back(source.Place(source.steps.at(i)).append(name).append(text));
    };
    if (step.has(StepRow::kListsNodes)) {
      note(step.nodes & ~unlisted,
           " is in the nodelist already; a node with `listed: false` begins outside it");
    }
    if (step.has(StepRow::kStartsDaemon) && step.nodes != plan.all()) {
      note(step.nodes & unlisted, " is not in the nodelist, so it does not start; expected `add`");
    }
    const auto keys = ConfigurationFile(step.reloads() ? step.sections : "").Keys();
    for (int node = 0; node < std::popcount(plan.members()); ++node) {
      // The first of these keys that both files have decides whether it is the same node.
      for (const char* const name : {".name", ".nodeid", ".ring0_addr"}) {
        const std::string key = "nodelist.node." + std::to_string(node) + name;
        if (!keys.contains(key) || !first.contains(key)) continue;
        note(keys.at(key) == first.at(key) ? 0 : Only(node),
             " is replaced by this `node`, because corosync counts each nodelist from its first "
             "node; expected the step `add`, for a node with `listed: false`");
        break;
      }
    }
    unlisted = step.Unlisted(unlisted);
  }
  return notes;
}

}  // namespace cluster
}  // namespace cmapsim
