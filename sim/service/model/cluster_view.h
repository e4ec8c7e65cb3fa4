// The nodes that the nodelist describes, and which of them are members.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/value.h"
#include "sim/service/cmap/types.h"

namespace cmapsim::model {

// Reads keys of the ordinary map, either from the running service or from its initial keys.
class KeyReader {
 public:
  using Lookup = std::function<std::optional<cmap::ValueView>(std::string_view key)>;
  explicit KeyReader(Lookup find) : find_(std::move(find)) {}

  [[nodiscard]] bool Has(std::string_view key) const { return find_(key).has_value(); }
  // These give 0 or an empty text if the key is missing, or has another type.
  [[nodiscard]] uint32_t Number(std::string_view key) const;
  [[nodiscard]] std::string Text(std::string_view key) const;
  // Like corosync's own typed getters, this ignores a key of any other type.
  [[nodiscard]] std::optional<uint32_t> NumberOfType(std::string_view key, ValueType type) const;

 private:
  Lookup find_;
};

using KeyValues = std::map<std::string, Value, std::less<>>;
using NodeIds = std::vector<uint32_t>;

struct ListedNode {
  uint32_t id = 0;
  uint32_t votes = 1;
  std::string name;
  // A host name gets the address that it has in a world with real daemons.
  struct Link {
    std::string host;     // as the nodelist has it
    std::string address;  // numeric
  };
  std::map<int, Link> links;

  // As in `runtime.members.N.ip`.
  [[nodiscard]] std::string TextOfAddresses() const;
};

struct ClusterView {
  std::vector<ListedNode> nodes;  // by their ids; there is at least one
  NodeIds members;                // ascending
  uint32_t local_id = 0;
  uint64_t ring = 0;

  [[nodiscard]] const ListedNode* Find(uint32_t id) const;
  [[nodiscard]] bool IsMember(uint32_t id) const;
};

// "runtime.members.2." for node 2.
[[nodiscard]] std::string PrefixOfMember(uint32_t id);
[[nodiscard]] bool IsNumericAddress(const std::string& host);
// In the result, all nodes are members.
[[nodiscard]] ClusterView ReadCluster(const KeyReader& keys);

}  // namespace cmapsim::model
