#include <fmt/format.h>

#include <map>
#include <utility>

#include "conformance/cluster/judge/daemon_log.h"
#include "conformance/cluster/judge/verdicts.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

using KeyValues = std::map<std::string, std::string>;

KeyValues KeysIn(std::string_view text) {
  KeyValues keys;
  while (!text.empty()) {
    std::string_view value = TakeTo(text, "\t");
    const std::string key(TakeTo(value, " "));
    keys[key] = value;
  }
  return keys;
}

std::string ValueOf(const KeyValues& keys, const std::string& key) {
  const auto found = keys.find(key);
  return found == keys.end() ? "missing" : found->second;
}

// Whether every corosync up to now has this difference (docs/corosync/findings.md). Each reload
// would show it, so it is no finding.
enum class Habit : uint8_t { kNone, kUnused, kStalePing };

Habit HabitOf(const std::string& key, const KeyValues& reloaded, const KeyValues& restarted) {
  constexpr std::string_view kRuntime = "runtime.config.";
  // Only a start puts the node's own address there.
  if (NameOfSetting(key) == "bindnetaddr" && !reloaded.contains(key)) return Habit::kUnused;
  if (!key.starts_with(kRuntime) || !NameOfSetting(key).starts_with("knet_ping_") ||
      restarted.contains(key.substr(kRuntime.size()))) {
    return Habit::kNone;
  }
  const bool has_knet = ValueOf(restarted, "totem.transport").find("udp") == std::string::npos;
  return has_knet ? Habit::kStalePing : Habit::kUnused;
}

// Compares the keys of a daemon that has reloaded with those of one that starts with its file.
class ReloadJudge : public EventJudge {
 public:
  ReloadJudge(const ClusterCase& judged, Verdicts& verdicts)
      : plan_(judged.plan), verdicts_(verdicts) {}

  void Take(const ClusterEvent& event) override {
    if (event.kind == EventKind::kStep)
      OnStep(plan_.steps.at(static_cast<size_t>(event.number(0))));
    if (event.node == kNoNode || event.node >= plan_.size()) return;
    Reloader& node = nodes_[static_cast<size_t>(event.node)];
    if (event.kind == EventKind::kStart) node.has_objected = false;
    if (event.kind == EventKind::kLog) {
      node.has_objected =
          node.has_objected || TellsIgnoredSetting(event.text) || TellsRefusedReload(event.text);
    }
    if (event.kind != EventKind::kKeys) return;
    if (event.number(1) == 0) {
      if (!node.has_objected && !sets_keys_) node.reloaded[event.number(0)] = event;
    } else if (const auto found = node.reloaded.find(event.number(0));
               found != node.reloaded.end()) {
      Compare(found->second, KeysIn(event.text));
    }
  }
  void Finish(Nanos now, bool whole) override {
    if (!whole || !is_owed_) return;
    verdicts_.LeaveOut({now}, std::string(kPartOfCommand) + "reload.keys",
                       "no daemon has taken all of the last file, or a step has set keys");
  }

 private:
  struct Reloader {
    bool has_objected = false;  // the daemon has said that it does not take a file as it is
    std::map<int64_t, ClusterEvent> reloaded = {};
  };

  void OnStep(const ClusterStep& step) {
    if (step.verb == Verb::kReload || step.changes_nodelist()) {
      sets_keys_ = false;
      is_owed_ = true;
    }
    const bool by_command =
        step.verb == Verb::kRun &&
        HasAnyOf(step.text, {"cmapctl -s", "cmapctl -d", "cmapctl -D", "cmapctl -p"});
    sets_keys_ = sets_keys_ || by_command || (step.verb == Verb::kCall && CallsSetKeys(step.text));
  }

  void Compare(const ClusterEvent& reloaded, const KeyValues& restarted) {
    is_owed_ = false;
    const KeyValues keys = KeysIn(reloaded.text);
    for (const KeyValues* const some : {&restarted, &keys}) {
      for (const auto& [key, value] : *some) {
        if (ValueOf(keys, key) == ValueOf(restarted, key)) continue;
        const std::string text =
            fmt::format("{} is {} after the reload, but {} after a start with that file", key,
                        ValueOf(keys, key), ValueOf(restarted, key));
        const Habit habit = HabitOf(key, keys, restarted);
        if (habit == Habit::kNone) {
          verdicts_.Find(reloaded, "reload.keys/" + key.substr(0, key.find('.')), text);
        } else if (habit == Habit::kStalePing && key.ends_with("timeout")) {
          verdicts_.Remark(reloaded, text + "; corosync computes it from the old `token`");
        }
      }
    }
  }

  const ClusterPlan& plan_;
  Verdicts& verdicts_;
  std::vector<Reloader> nodes_ = std::vector<Reloader>(plan_.nodes.size());
  bool is_owed_ = false;    // a comparison
  bool sets_keys_ = false;  // a step since the last reload may have
};

}  // namespace

std::unique_ptr<EventJudge> MakeReloadJudge(const ClusterCase& judged, Verdicts& verdicts) {
  return std::make_unique<ReloadJudge>(judged, verdicts);
}

}  // namespace cluster
}  // namespace cmapsim
