#include "conformance/cluster/plan/notes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <bit>
#include <map>
#include <set>
#include <tuple>

#include "conformance/cluster/pacemaker/node_attributes.h"
#include "conformance/cluster/plan/known_settings.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr char kHealComesAtOnce[] =
    " is undone immediately by the `heal` step; `after` is relative to when the cluster formed, so "
    "use `wait` for a delay after the previous step";

// Follows which links are cut, as sim/cluster/init/links.cc does.
class CutFollower {
 public:
  explicit CutFollower(const ClusterPlan& plan) : plan_(plan) {}

  // Returns the notes by the index of their step.
  std::map<size_t, std::string> Notes() {
    Nanos earliest = 0;
    for (size_t i = 0; i < plan_.steps.size(); ++i) {
      const ClusterStep& step = plan_.steps[i];
      if (step.after > earliest || step.when != Phase::kNone || step.wait > 0 || step.settled ||
          step.verb == Verb::kMeasure || step.verb == Verb::kRemove) {
        fresh_.clear();
        fresh_faults_.clear();
      }
      earliest = std::max(earliest, step.after) + step.wait;
      if (step.has(StepRow::kRestoresLinks)) EndFaults(step);
      if (step.has(StepRow::kCutsLinks) || step.has(StepRow::kRestoresLinks)) {
        FollowCuts(step, i);
      } else if (step.row().changes_network()) {
        fresh_faults_.push_back(i);
      }
    }
    return notes_;
  }

 private:
  using Way = std::tuple<int, int, int>;  // from, to, ring

  [[nodiscard]] bool EndsFault(const ClusterStep& heal, const ClusterStep& fault) const {
    const auto keeps_fault = [&](int from) {
      if (!fault.changes_links()) return fault.is_on(from) && !heal.is_on(from);
      const bool has_ring = heal.ring < 0 || heal.ring == fault.ring;
      return plan_.Where([&](int to) {
        return from != to && fault.Concerns(from, to) && !(has_ring && heal.Concerns(from, to));
      }) != 0;
    };
    return plan_.Where(keeps_fault) == 0;
  }

  void EndFaults(const ClusterStep& heal) {
    for (const size_t index : fresh_faults_) {
      const ClusterStep& fault = plan_.steps[index];
      if (EndsFault(heal, fault))
        notes_[index] = fmt::format("this {}{}", fault.row().name(), kHealComesAtOnce);
    }
  }

  void FollowCuts(const ClusterStep& step, size_t index) {
    for (int from = 0; from < plan_.size(); ++from) {
      for (int to = 0; to < plan_.size(); ++to) {
        for (const int ring : links_) {
          if (from == to || (step.ring >= 0 && step.ring != ring)) continue;
          const Way way(from, to, ring);
          const bool concerned = step.Concerns(from, to);
          if (concerned && step.has(StepRow::kCutsLinks)) {
            if (cut_.insert(way).second) fresh_[index].insert(way);
          } else if (concerned || step.is_partition()) {
            cut_.erase(way);
          }
        }
      }
    }
    for (const auto& [earlier, ways] : fresh_) {
      const auto left = std::ranges::count_if(ways, [&](auto& way) { return cut_.contains(way); });
      // Healing only some links of a cut gets no note, because that is a way to select links.
      if (step.is_partition() && left < std::ssize(ways)) {
        notes_.try_emplace(earlier,
                           "this cut is replaced immediately by the next one; for three "
                           "partitions, write `cut: [[a], [b], [c]]`");
      } else if (left == 0) {
        notes_.try_emplace(earlier, std::string("this cut") + kHealComesAtOnce);
      }
    }
  }

  const ClusterPlan& plan_;
  const std::vector<int> links_ = plan_.links();
  std::set<Way> cut_;
  std::map<size_t, std::set<Way>> fresh_;  // what each step of this instant has cut
  std::vector<size_t> fresh_faults_;       // the other steps of this instant that disturb links
  std::map<size_t, std::string> notes_;
};

// The fields that matter only if a step starts or resets a node.
void AddNotesOnUnusedStartFields(const ClusterPlan& plan, std::vector<std::string>& notes) {
  // Make no note if commands or fencing can start or reset a node without a step for it.
  if (plan.HasStep(Verb::kRun) || !plan.cib.empty()) return;
  NodeSet started = 0;
  for (const ClusterStep& step : plan.steps) {
    if (step.verb == Verb::kStart || step.verb == Verb::kAdd || step.verb == Verb::kReset)
      started |= step.nodes != 0 ? step.nodes : plan.all();
  }
  for (int i = 0; i < plan.size(); ++i) {
    const PlannedNode& node = plan.nodes[static_cast<size_t>(i)];
    const bool has_own = !node.programs.empty() || !node.corosync.empty() || node.build != 0;
    if (has_own && (node.later || !node.listed) && !Has(started, i))
      notes.push_back("the fields of " + node.name + " have no effect: no step starts that node");
  }
  if (plan.boot != kUsualBoot && plan.sbd.empty() && plan.watchdog == 0 && !plan.has_commands() &&
      !plan.HasStep(Verb::kReset))
    notes.emplace_back(
        "`boot` has no effect: nothing in the plan resets a node, and a node stays off after "
        "`kill`");
}

void AddNotesOnUnusedCibFields(const ClusterPlan& plan, std::vector<std::string>& notes) {
  for (const PlannedResource& resource : plan.resources) {
    if (resource.host >= 0 && KeepsItsFenceAgent(resource))
      notes.push_back("the `host` of " + resource.id +
                      " has no effect: the device uses its real fence agent");
  }
  const auto has_attributes = [&](size_t i) { return !plan.nodes[i].attributes.empty(); };
  if (plan.Where(has_attributes) == 0 || plan.has_commands()) return;
  const auto cib = ReadCib(plan.cib);
  if (!cib) return;
  for (const std::string& name : UnreadAttributes(plan, *cib))
    notes.push_back("the attribute " + name + " has no effect: nothing in the CIB reads it");
}

// Whether the step is repeated by `rounds`, and has an effect in another round.
bool HasEffectInOtherRound(const ClusterPlan& plan, const PlanSource& source, size_t step,
                           const std::set<size_t>& idle) {
  if (std::ranges::count(plan.steps, Verb::kMeasure, &ClusterStep::verb) < 2) return false;
  for (size_t other = 0; other < source.steps.size(); ++other) {
    if (source.steps[other] == source.steps[step] && plan.steps[other] == plan.steps[step] &&
        !idle.contains(other))
      return true;
  }
  return false;
}

}  // namespace

std::vector<std::string> NotesOnSettings(
    const PlanSource& source, const std::function<bool(const std::string&)>& build_knows) {
  std::vector<std::string> notes;
  for (const Setting& setting : source.settings) {
    if (IsKnownSetting(setting.key) || build_knows(setting.key)) continue;
    const std::string meant = SettingMeantBy(setting.key);
    std::string& note = notes.emplace_back(source.Place(setting.line));
    if (IsInObsoleteSection(setting.key)) {
      note += setting.key + " has no effect: only corosync 1 reads that section; remove it";
    } else if (NameOfSetting(meant) == NameOfSetting(setting.key)) {
      note += setting.key + " has no effect, because it is in the wrong section; use " + meant;
    } else {
      note += "unknown corosync setting " + setting.key;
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
  return {"some settings are overridden: cmapsim sets " + list};
}

std::vector<std::string> NotesOnCuts(const ClusterPlan& plan, const PlanSource& source) {
  std::vector<std::string> notes;
  for (const auto& [step, note] : CutFollower(plan).Notes()) {
    if (!plan.steps[step].optional) notes.push_back(source.Place(source.steps.at(step)) + note);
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
           " is already in the nodelist; declare it with `listed: false` to omit it from the "
           "initial nodelist");
    }
    if (step.has(StepRow::kStartsDaemon) && step.nodes != plan.all()) {
      note(step.nodes & unlisted,
           " is not in the nodelist, so it does not start; use the `add` step");
    }
    const auto keys = ConfigurationFile(step.reloads() ? step.sections : "").Keys();
    for (int node = 0; node < std::popcount(plan.members()); ++node) {
      // The first of these keys that both files have decides whether it is the same node.
      for (const char* const name : {".name", ".nodeid", ".ring0_addr"}) {
        const std::string key = "nodelist.node." + std::to_string(node) + name;
        if (!keys.contains(key) || !first.contains(key)) continue;
        note(keys.at(key) == first.at(key) ? 0 : Only(node),
             " is overwritten by this `node` section, because corosync matches nodes by their "
             "position in the nodelist; to add a node, declare it with `listed: false` and use the "
             "`add` step");
        break;
      }
    }
    unlisted = step.Unlisted(unlisted);
  }
  return notes;
}

std::vector<std::string> NotesOnFields(const ClusterPlan& plan, const PlanSource& source,
                                       bool gets_steps) {
  std::vector<std::string> notes;
  const NodeSet at_once = plan.starting();
  if (const NodeSet waiting = plan.first & ~at_once; waiting != 0) {
    notes.push_back("`first` has no effect on " + plan.NameOf(std::countr_zero(waiting)) +
                    ": that node is only started by a step");
  } else if (plan.first == at_once) {
    notes.emplace_back("`first` has no effect: it lists every node that starts with the cluster");
  }
  if (plan.size() == 1 && (plan.latency != kUsualLatency || plan.jitter != 0 || plan.loss != 0))
    notes.emplace_back("`latency`, `jitter` and `loss` have no effect: a single node has no links");
  if (!gets_steps) AddNotesOnUnusedStartFields(plan, notes);
  AddNotesOnUnusedCibFields(plan, notes);
  for (std::string& note : notes) note.insert(0, source.file + ": ");
  notes.insert(notes.end(), source.unused.begin(), source.unused.end());
  return notes;
}

std::vector<std::string> NotesOnRun(const ClusterPlan& plan, const PlanSource& source,
                                    const ClusterTrace& trace) {
  std::set<size_t> idle;
  for (const ev::NoEffect& none : trace.All<ev::NoEffect>()) {
    if (none.step >= 0) idle.insert(static_cast<size_t>(none.step));
  }
  std::vector<std::string> notes;
  for (const ClusterEvent& event : trace.events) {
    const auto* const none = event.If<ev::NoEffect>();
    const auto* const missed = event.If<ev::Missed>();
    if (none == nullptr && missed == nullptr) continue;
    if (none != nullptr && none->step < 0) {
      notes.push_back(source.file + ": " + none->why);
      continue;
    }
    const auto step = static_cast<size_t>(none != nullptr ? none->step : missed->step);
    if (step >= source.steps.size() || plan.steps[step].optional) continue;
    const std::string place = source.Place(source.steps[step]);
    const std::string_view name = plan.steps[step].row().name();
    if (missed != nullptr) {
      AddIfNew(fmt::format("{}this {} step timed out waiting for the phase that `when` specifies, "
                           "and ran anyway",
                           place, name),
               notes);
    } else if (!HasEffectInOtherRound(plan, source, step, idle)) {
      AddIfNew(fmt::format("{}{}this {} step has no effect: {}", place,
                           none->is_partial ? "part of " : "", name, none->why),
               notes);
    }
  }
  return notes;
}

std::set<int> LinesOfMissedSteps(const ClusterPlan& plan, const PlanSource& source,
                                 const ClusterTrace& trace) {
  std::set<size_t> missed;
  for (const auto& [step, note] : CutFollower(plan).Notes()) missed.insert(step);
  for (const ev::Missed& late : trace.All<ev::Missed>())
    missed.insert(static_cast<size_t>(late.step));
  for (const ev::NoEffect& none : trace.All<ev::NoEffect>()) {
    if (none.step >= 0 && !none.is_partial) missed.insert(static_cast<size_t>(none.step));
  }
  std::set<int> lines;
  for (const size_t step : missed) {
    if (step < source.steps.size() && !plan.generated && !plan.steps[step].optional &&
        !HasEffectInOtherRound(plan, source, step, missed))
      lines.insert(source.steps[step]);
  }
  return lines;
}

std::string ErrorOfMissedSteps(const std::set<int>& lines, const PlanSource& source) {
  if (lines.empty()) return {};
  return fmt::format(
      "{}: a step did not run as planned (line{} {}); fix the step, or mark it with `optional: "
      "true`",
      source.file, lines.size() == 1 ? "" : "s", fmt::join(lines, ", "));
}

}  // namespace cluster
}  // namespace cmapsim
