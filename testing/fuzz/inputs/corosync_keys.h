// Which values corosync can give to its own keys: cmap_keys(7), corosync.conf(5), votequorum(5).
//
// Stored inputs of format 2 depend on these rules and on the order of the words.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace fuzz {

enum class KeySource : uint8_t {
  kClients,  // any client may write any value
  kFile,     // corosync.conf has it, so it changes in a reload
  kDerived,  // corosync computes it from that file
  kCounter,  // corosync changes the number at any time
};

[[nodiscard]] KeySource SourceOf(std::string_view key);
// The type that corosync's parser gives to a key of the file. `known` may be unset.
[[nodiscard]] ValueType TypeAssignedByParser(std::string_view key, ValueType known);
// Makes a value of any bytes into one that the parser accepts for this key.
[[nodiscard]] Value ValueThatParserAccepts(std::string_view key, Value value);
// Keys that many clusters have, and a fresh corosync lacks. Only their types are set.
[[nodiscard]] std::vector<FirstKey> CommonConfigurationKeys();

}  // namespace fuzz
}  // namespace cmapsim
