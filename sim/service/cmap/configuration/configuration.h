// corosync.conf, as the keys that a daemon reads from it.
//
//   Configuration file;
//   file.StartWith(FreshCorosyncKeys());                // what it was when the daemon started
//   file.Edit({{"totem.token", Value::Integer(ValueType::kUInt32, 5000)}}, /*deleted=*/{});
//   for (const auto& [key, value] : file.keys()) ...    // what a reload brings back
//
// A plan does not say which initial keys come from the file. Keys in the file's sections count as
// such, except those that the daemon adds there.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/value.h"
#include "sim/plan/plan.h"
#include "sim/service/cmap/store.h"
#include "sim/service/cmap/types.h"

namespace cmapsim::cmap {

class Configuration {
 public:
  struct InOrder {
    using is_transparent = void;
    bool operator()(std::string_view a, std::string_view b) const { return KeyBefore(a, b); }
  };
  using Keys = std::map<std::string, Value, InOrder>;

  // `first_keys` must stay valid until the next call.
  void StartWith(const KeyTable& first_keys);
  // `keys` are new or have a new value. In `deleted` a name that ends with a dot means all keys
  // below it.
  void Edit(const std::vector<FirstKey>& keys, const std::vector<std::string>& deleted);

  [[nodiscard]] const Keys& keys();
  [[nodiscard]] std::optional<ValueView> Find(std::string_view key);
  [[nodiscard]] uint32_t CountNodes();
  // The place of this node in the nodelist: the one with the name or address that it began with.
  [[nodiscard]] std::optional<uint32_t> LocalNode();

 private:
  const KeyTable* first_keys_ = nullptr;
  std::optional<Keys> keys_;  // made when it is needed
  std::string local_name_;
  std::string local_address_;
};

// Whether corosync.conf is the source of such a first key.
[[nodiscard]] bool IsOfFile(std::string_view key, bool has_nodes);

// Copies a stored value into the form that plans use: a string loses its final NUL.
[[nodiscard]] Value OfMap(const ValueView& view);

// The parts of a key of the nodelist: {1, "ring0_addr"} for "nodelist.node.1.ring0_addr".
struct NodeKey {
  uint32_t place = 0;
  std::string_view field;
};
[[nodiscard]] std::optional<NodeKey> ParseNodeKey(std::string_view key);

}  // namespace cmapsim::cmap
