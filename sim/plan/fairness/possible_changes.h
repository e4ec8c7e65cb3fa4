// Decides which changes of keys a real peer or corosync can make. Sweeps and fuzzers generate no
// others, because a correct program may fail at them.
//
//   const PossibleChanges possible(plan, /*seen=*/{}, /*real_corosync=*/false);
//   possible.Allows(ChangeAt("app.limit", std::nullopt, kSecond));                   // true
//   possible.Allows(ChangeAt("runtime.config.totem.token", std::nullopt, kSecond));  // false
//
// Any client can change a writable key in any way. Only corosync changes a read-only key: the key
// keeps its type, and is deleted only if it belongs to a node, a connection or a user.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace fairness {

class PossibleChanges {
 public:
  // Learns the read-only keys from the plan, and further values from what a client has seen.
  PossibleChanges(const Plan& plan, const std::vector<FirstKey>& seen, bool real_corosync);

  [[nodiscard]] bool IsWritable(const std::string& key) const {
    return IsWritable(key, MapOfKey(key));
  }
  // Whether a running corosync can lose this key, and a step can delete it.
  [[nodiscard]] bool MayVanish(const std::string& key) const;
  // Whether a corosync can start with or without this key, and a step can arrange that.
  [[nodiscard]] bool IsOptional(const std::string& key) const;

  // True for all steps that neither set nor delete a key.
  [[nodiscard]] bool Allows(const Step& step) const;

  // Returns a key that can be added: `name` itself, or one below it if it is a prefix. A new
  // read-only key is a copy of a known one whose name differs only in numbers.
  [[nodiscard]] std::optional<FirstKey> NewKey(const std::string& name, bool is_prefix) const;

 private:
  [[nodiscard]] bool IsWritable(const std::string& key, int32_t map) const;
  void Learn(const std::string& key, const std::optional<Value>& value);
  // Returns the known values of the key or, if there are none, of the keys like it.
  [[nodiscard]] std::vector<Value> UsualValuesOf(const std::string& key) const;

  bool real_corosync_;
  std::vector<std::string> read_only_prefixes_;
  std::set<std::string> read_only_keys_;
  std::map<std::string, std::vector<Value>> values_;  // of read-only keys
  std::set<std::string> deleted_by_plan_;
};

}  // namespace fairness
}  // namespace cmapsim
