// The effective totem settings of corosync 3.1.7: the keys below runtime.config.totem., which
// follow from those below totem. and from the number of nodes (corosync.conf(5)).
//
//   const auto find = [&](std::string_view key) { return service.Peek(key); };
//   for (const TotemSetting& setting : TotemSettings(find, /*nodes=*/1)) ...
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/value.h"
#include "sim/service/cmap/types.h"

namespace cmapsim::cmap {

struct TotemSetting {
  std::string key;
  Value value;
};

using FindKeyFn = std::function<std::optional<ValueView>(std::string_view key)>;

// Computes the settings from the keys that `find` returns, in the order in which the daemon sets
// them. In a cluster of more than two nodes it sets the token timeout twice.
[[nodiscard]] std::vector<TotemSetting> TotemSettings(const FindKeyFn& find, uint32_t nodes);

// Whether the daemon recomputes its settings when this key changes.
[[nodiscard]] bool ChangesTotemSettings(std::string_view key);

// Whether a reload accepts these settings. For example, each timeout has a minimum.
[[nodiscard]] bool AreAccepted(const std::vector<TotemSetting>& settings);

}  // namespace cmapsim::cmap
