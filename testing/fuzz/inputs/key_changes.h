// Turns what an input of format 2 or 3 wants of keys into first keys and steps that a real cluster
// can have. A change that corosync would refuse is left out.
//
//   KeyChanges changes(first_keys, plan);
//   changes.At(kBeforeStart).Set(key, value);    // all of these come first
//   changes.At(kSecond).Copy(key, 3);            // a reload, if it is a key of the nodelist
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/plan/plan.h"
#include "sim/service/cmap/store.h"
#include "sim/service/model/cluster_view.h"

namespace cmapsim {
inline namespace fuzz {

inline constexpr Nanos kBeforeStart = -1;
inline constexpr size_t kMostSteps = 256;

using model::KeyValues;
using ChangedKeys = cmap::KeyTable::Changes;

// Null if the key is missing.
[[nodiscard]] const Value* FindValue(const KeyValues& first, const ChangedKeys& changed,
                                     std::string_view key);

// Both arguments must outlive the result.
[[nodiscard]] model::KeyReader ReaderOf(const KeyValues& first, const ChangedKeys& changed);

Step& AppendStep(Op op, Nanos after_ns, std::vector<Step>& steps);

// The begin of a name up to its last number: "a.1." for "a.1.b". Empty if it has no number.
[[nodiscard]] std::string_view SubtreeOf(std::string_view key);

// A cluster whose nodes have all joined before the program starts.
struct ClusterShape {
  uint32_t nodes = 0;  // 0: the nodelist stays as it is
  uint32_t first_id = 1;
  std::optional<uint32_t> local_place;  // modulo the number of nodes; nothing: it stays
};

class KeyChanges {
 public:
  KeyChanges(const KeyValues& first, Plan& plan) : first_(first), plan_(plan) {}

  KeyChanges& At(Nanos at_ns) {
    now_ns_ = at_ns;
    return *this;
  }
  // Changes the key as its usual writer does. Where that is corosync, it chooses the type.
  void Set(const std::string& key, Value value);
  // Writes the key as any client can. If clients cannot write it, this is Set with the type
  // `usual`.
  void SetAsClient(const std::string& key, Value value, ValueType usual);
  void Delete(const std::string& key);
  // Copies the key's subtree to the given number, and returns the new subtree's prefix. For a key
  // of the nodelist it appends a node instead, whose id is that number if it is free.
  std::string Copy(const std::string& key, uint32_t number);
  // Call this before all other changes.
  void StartIn(const ClusterShape& shape);
  // Call this after all other changes, if StartIn has made a nodelist.
  void MakeInitialNodesMembers();
  // Appends nodes up to that number, if the nodelist has only one.
  void GrowSingleNodeTo(uint32_t count);
  void Reload() { ReloadStep(); }
  // Another client connects, and so gets keys below `stats.ipcs.`. Any bytes make its name.
  void Connect(std::string_view name);
  // The latest of these clients that is still there disconnects.
  void Disconnect();

  [[nodiscard]] const Value* Find(std::string_view key) const {
    return FindValue(first_, changed_, key);
  }
  [[nodiscard]] ChangedKeys& changed_first() { return changed_first_; }

 private:
  [[nodiscard]] KeyValues KeysBelow(std::string_view prefix) const;
  [[nodiscard]] uint32_t CountNodes() const;
  [[nodiscard]] bool HasNodeNamed(const Value& name) const;
  [[nodiscard]] bool HasNodeWithId(uint32_t id) const;
  void RecordChange(const std::string& key, const std::optional<Value>& value);
  [[nodiscard]] uint32_t LocalNodePosition() const;
  void SetDerivedKey(const std::string& key, const Value& value);
  void ToggleMember(std::string_view key);
  void SetNodeKey(const std::string& key, const Value& value);
  void SetLink(std::string_view field, const std::optional<Value>& like);
  std::string AddNode(uint32_t id);
  void SetInitialKey(const std::string& key, const std::optional<Value>& value) {
    RecordChange(key, value);
    changed_first_[key] = value;
  }
  void WriteAsClient(const std::string& key, std::optional<Value> value);
  void EditConfiguration(const std::string& key, const std::optional<Value>& value);
  Step* ReloadStep();
  Step& AddPeerStep(Op op, int32_t peer);
  [[nodiscard]] bool IsOfRemovedLink(std::string_view key) const;

  const KeyValues& first_;
  Plan& plan_;
  Nanos now_ns_ = kBeforeStart;
  ChangedKeys changed_first_;
  ChangedKeys changed_;         // all changes so far, including `changed_first_`
  std::set<uint32_t> left_;     // the ids of the nodes that have left
  std::vector<int32_t> peers_;  // the peers that are connected
  // These only save lookups.
  mutable uint32_t counted_nodes_ = 0;
  mutable bool is_count_current_ = false;
  mutable std::vector<uint32_t> node_ids_;  // of the first positions
  std::vector<size_t> reloads_;             // indices of steps
};

}  // namespace fuzz
}  // namespace cmapsim
