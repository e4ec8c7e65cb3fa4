#include <fmt/format.h>

#include <map>

#include "conformance/cluster/judge/verdicts.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace cluster {
namespace {

Settings KeysIn(std::string_view text) {
  Settings keys;
  while (!text.empty()) {
    std::string_view value = TakeTo(text, "\t");
    const std::string key(TakeTo(value, " "));
    keys[key] = value;
  }
  return keys;
}

constexpr std::string_view kRuntime = "runtime.config.";

// Whether runtime.config must have the file's value for this key. It need not for 0, which asks for
// the default, for `token`, which grows with the nodes, or for the settings of an interface, which
// only knet reads.
bool IsUsedAsWritten(const std::string& key, const std::string& value, const std::string& used) {
  return SectionOfSetting(key) == "totem" && key != "totem.token" && value.starts_with("uint32:") &&
         used.starts_with("uint32:") && value != "uint32:0";
}

// Whether every corosync up to now has this difference (docs/corosync/findings-corosync.md).
// Each reload would show it, so it is no finding.
enum class Habit : uint8_t { kNone, kUnused, kStalePing };

Habit KnownReloadDifference(const std::string& key, const Settings& reloaded,
                            const Settings& restarted) {
  // After 3.1.7, corosync stores the port of a link, but only at its start.
  if (key.starts_with(kRuntime) && NameOfSetting(key) == "mcastport" &&
      reloaded.contains(key) != restarted.contains(key))
    return Habit::kUnused;
  // corosync derives bindnetaddr only at its start, and a reload deletes it.
  if (NameOfSetting(key) == "bindnetaddr" && !reloaded.contains(key)) return Habit::kUnused;
  if (!key.starts_with(kRuntime) || !NameOfSetting(key).starts_with("knet_ping_") ||
      restarted.contains(key.substr(kRuntime.size()))) {
    return Habit::kNone;
  }
  const bool has_knet =
      SettingIn(restarted, "totem.transport", "").find("udp") == std::string::npos;
  return has_knet ? Habit::kStalePing : Habit::kUnused;
}

// Compares the keys of a daemon that has reloaded with those of one that starts with its file.
class ReloadJudge : public EventJudge {
 public:
  using EventJudge::EventJudge;

  void TakeEvent(const ClusterEvent& event) override {
    FollowBadReload(event);
    if (event.kind == EventKind::kStep && StepOf(event).reloads()) {
      sets_keys_ = false;
      is_owed_ = has_reloaded_ = true;
    }
    if (event.node == kNoNode || event.node >= plan_.size()) return;
    Reloader& node = nodes_[static_cast<size_t>(event.node)];
    if (event.kind == EventKind::kStart) node.has_objected = false;
    if (const auto* says = event.If<ev::Says>()) {
      if (says->meaning == LogMeaning::kIgnoresSetting && IsReloadable(says->name))
        verdicts_.Find(event, "reload.keys/ignored",
                       "ignores the new value of " + says->name + " during a reload");
      node.has_objected |= says->meaning == LogMeaning::kIgnoresSetting ||
                           says->meaning == LogMeaning::kRefusesReload;
    }
    if (const auto* done = event.If<ev::Effect>())
      sets_keys_ |=
          done->effect == CommandEffect::kSetsKey || done->effect == CommandEffect::kUsesSockets;
    const auto* const read = event.If<ev::Keys>();
    if (read == nullptr) return;
    if (!read->is_from_new_daemon) {
      if (!node.has_objected && !sets_keys_) node.reloaded.insert_or_assign(read->reload, event);
    } else if (node.reloaded.contains(read->reload)) {
      const Settings restarted = KeysIn(read->keys);
      Compare(node.reloaded.at(read->reload), restarted);
      JudgeValuesInUse(node.reloaded.at(read->reload), restarted);
    }
  }
  void Finish(Nanos now, bool whole) override {
    if (whole && unjudged_bad_reloads_ > 0)
      verdicts_.LeaveOut({now}, NotJudgedReason::kAsked, "reload.keys", "a `bad_reload` step",
                         "either no daemon responded to the reload while the cluster was stable, "
                         "or a command set keys at the same time");
    if (!whole || !is_owed_) return;
    verdicts_.Suspend(
        now, "reload.keys",
        "either no daemon accepted the last configuration in full, or a step set CMAP keys",
        "part of reload.keys");
  }

 private:
  struct Reloader {
    bool has_objected = false;  // the daemon has said that it does not take a file as it is
    std::map<int64_t, ClusterEvent> reloaded = {};
  };

  void FollowBadReload(const ClusterEvent& event) {
    if (event.kind == EventKind::kStep && StepOf(event).verb == Verb::kBadReload) {
      ++unjudged_bad_reloads_;
      bad_sections_ = StepOf(event).sections;
    }
    if (event.kind == EventKind::kBadFile) is_disturbed_ = false;
    if (event.kind == EventKind::kPhase || event.kind == EventKind::kEffect) is_disturbed_ = true;
    if (is_disturbed_) return;
    if (const auto* const change = event.If<ev::KeyChange>()) JudgeChange(event, *change);
    const auto* const answer = event.If<ev::BadReload>();
    if (answer == nullptr) return;
    --unjudged_bad_reloads_;
    if (answer->is_accepted) {
      verdicts_.Find(event, "reload.keys/accepted",
                     "accepts the invalid configuration of a `bad_reload` step");
      return verdicts_.Suspend(
          event.at, "quorum.*,members.*,links.*",
          "the daemons accepted the invalid configuration of a `bad_reload` step",
          "the rest of the run");
    }
    // Excuse changed votes if a quorum device or last_man_standing may have changed them.
    const Settings& settings = cluster_.SettingsOf(event.node);
    const bool may_change =
        settings.contains("quorum.device.model") ||
        (settings.contains("quorum.last_man_standing") && cluster_.steps_taken() > 1);
    if (answer->changes_votes && !may_change)
      verdicts_.Find(
          event, "reload.keys/refused",
          "a rejected reload changes the votes, quorum or flags that votequorum_getinfo reports");
  }

  void JudgeChange(TimeAndNode at, const ev::KeyChange& change) {
    const auto& [key, before, after] = change;
    const std::string text =
        "a rejected reload " +
        (after.empty()    ? fmt::format("deletes {} (previously {})", key, before)
         : before.empty() ? fmt::format("creates {} with the value {}", key, after)
                          : fmt::format("changes {} from {} to {}", key, before, after));
    // corosync derives knet's ping times from the `token` before a reload. So after an accepted
    // reload, even a refused one may bring them up to date.
    if (key.starts_with(kRuntime) && NameOfSetting(key).starts_with("knet_ping_") &&
        has_reloaded_ && !cluster_.SettingsOf(at.node).contains(key.substr(kRuntime.size())))
      return verdicts_.Remark(
          at, text + "; corosync updates this key only at the next reload after `token` changes");
    const ConfigurationFile file(WithSections(cluster_.FileOf(at.node), bad_sections_));
    if (!after.empty() || key.starts_with("runtime.") || file.Keys().contains(key))
      return verdicts_.Find(at, "reload.keys/refused", text);
    // Every corosync so far deletes keys here (docs/corosync/findings-corosync.md). Make no remark
    // for derived keys, such as nodelist.local_node_pos, or each refusal would get one.
    if (!cluster_.SettingsOf(at.node).contains(key)) return;
    verdicts_.Remark(at, text +
                             "; if the new file omits a key, corosync deletes that key from CMAP "
                             "before validating the file");
  }

  void Compare(const ClusterEvent& reloaded, const Settings& restarted) {
    is_owed_ = false;
    const Settings keys = KeysIn(reloaded.As<ev::Keys>().keys);
    for (const Settings* const some : {&restarted, &keys}) {
      for (const auto& [key, value] : *some) {
        const std::string after_reload = SettingIn(keys, key, "missing");
        const std::string after_start = SettingIn(restarted, key, "missing");
        if (after_reload == after_start) continue;
        const std::string text =
            fmt::format("{} is {} after the reload, but {} when corosync starts with the same file",
                        key, after_reload, after_start);
        const Habit habit = KnownReloadDifference(key, keys, restarted);
        if (habit == Habit::kNone) {
          verdicts_.Find(reloaded, "reload.keys/" + key.substr(0, key.find('.')), text);
        } else if (habit == Habit::kStalePing && key.ends_with("timeout")) {
          verdicts_.Remark(
              reloaded, text + "; corosync computes this key from the previous value of `token`");
        }
      }
    }
  }

  // A daemon that ignores a setting does so at a start too, which Compare cannot see.
  void JudgeValuesInUse(TimeAndNode at, const Settings& keys) {
    for (const auto& [key, value] : keys) {
      const auto used = keys.find(std::string(kRuntime) + key);
      if (used == keys.end() || used->second == value) continue;
      if (!IsUsedAsWritten(key, value, used->second)) continue;
      verdicts_.Find(at, "reload.keys/ignored",
                     fmt::format("{} is {}, but corosync.conf specifies {}", used->first,
                                 used->second, value));
    }
  }

  std::vector<Reloader> nodes_ = std::vector<Reloader>(plan_.nodes.size());
  bool has_reloaded_ = false;
  int unjudged_bad_reloads_ = 0;
  std::string bad_sections_;   // of the last one
  bool is_disturbed_ = false;  // something else than that reload may have changed keys or votes
  bool is_owed_ = false;       // the keys have not been compared since the last reload
  bool sets_keys_ = false;     // a command or a call may have set keys since the last reload
};

}  // namespace

std::unique_ptr<EventJudge> MakeReloadJudge(ClusterJudgeState& all) {
  return std::make_unique<ReloadJudge>(all);
}

}  // namespace cluster
}  // namespace cmapsim
