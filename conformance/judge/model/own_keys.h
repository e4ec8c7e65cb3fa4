// What corosync does with its own keys when a client changes one of them (cmap_keys(7)). It shares
// no code with sim/service/cmap.
//
//   map.ApplyStep(set);                              // totem.token becomes 7000
//   own_keys.React(set, change, map);                // and so does runtime.config.totem.token
//   own_keys.ClauseOf("runtime.config.totem.token")  // cmap_keys.runtime.config
//
// Versions have different defaults, so the model has none. It follows only keys that the plan has
// read before, and marks the others as doubtful.
//
//   the client changes          the expected reaction
//   a setting of totem          it and the settings derived from it appear in runtime.config.totem
//   totem.config_version        runtime.services.cmap.0.tx and rx increase, and
//                               runtime.members.1.config_version is updated within a second
//   runtime.force_gather        stats.srp.gather_entered increases (real corosync only)
//   uidgid.uid.N, uidgid.gid.N  that user or group can connect while it is 1 (real corosync only)
//   a read-only key             CS_ERR_ACCESS, and the key is unchanged
//   logging.*, runtime.blackbox.dump_state   the change is accepted; the log is not checked
//
// Keys under runtime. are not checked if the plan has faults, initial keys or delayed steps, stops
// the service, or runs in real time. The daemon runs without a quorum provider.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/judge/model/map_model.h"

namespace cmapsim {
inline namespace judge {

// Tells whether the step changes a key to which corosync reacts by changing others.
[[nodiscard]] bool CausesReaction(const Step& step);

// Tells whether corosync must accept the connection of this `initialize`. Nothing: unknown.
[[nodiscard]] std::optional<bool> IsAdmitted(const Step& step, const MapModel& map);

class OwnKeys {
 public:
  // The plan must outlive the model. `is_predictable`: the service reacts as corosync does, and
  // runs on a virtual clock.
  OwnKeys(const Plan& plan, bool is_predictable);

  // Tells whether only the plan's steps and the reactions to them change the key.
  [[nodiscard]] bool IsSteady(std::string_view key) const;
  // Applies the reactions to a step that has made `change`. Returns the keys with their changes.
  using Changes = std::vector<std::pair<std::string, KeyChange>>;
  [[nodiscard]] Changes React(const Step& step, const KeyChange& change, MapModel& map);
  // Returns the clause that promises the key's value. Empty: no reaction has set it.
  [[nodiscard]] std::string_view ClauseOf(const std::string& key) const;
  // For each reading of stats.srp.gather_entered. Nothing: no step has forced it to move.
  [[nodiscard]] std::optional<bool> HasGathered(uint64_t count);

 private:
  // Without a value, the key becomes doubtful.
  void Set(const std::string& key, const std::optional<HeldValue>& value, std::string_view clause,
           MapModel& map);
  [[nodiscard]] std::optional<HeldValue> SettingInUse(const std::string& name, const MapModel& map);
  void ReactToVersion(const Step& step, const KeyChange& change, MapModel& map);

  const Plan& plan_;
  bool is_calm_;  // the daemon forms no new cluster, and the order of all changes is known
  std::map<std::string, std::optional<HeldValue>> defaults_;  // by the name of the setting
  std::map<std::string, std::string_view> clauses_;           // by key
  Changes changes_;
  std::optional<uint64_t> gathers_;
  bool is_forced_ = false;
};

}  // namespace judge
}  // namespace cmapsim
