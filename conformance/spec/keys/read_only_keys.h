// The keys that clients may not change in any version of corosync 3. Each release protects one
// more (conformance/spec/releases/known_releases.h).
#pragma once

#include <algorithm>
#include <array>
#include <string_view>

namespace cmapsim {
inline namespace spec {

// A name that ends with a dot is a prefix.
inline constexpr auto kAlwaysReadOnly =
    std::to_array<std::string_view>({"internal_configuration.",
                                     "nodelist.",
                                     "runtime.config.",
                                     "runtime.services.",
                                     "runtime.totem.",
                                     "system.",
                                     "uidgid.config.",
                                     "config.reload_in_progress",
                                     "config.totemconfig_reload_in_progress",
                                     "totem.clear_node_high_bit",
                                     "totem.cluster_name",
                                     "totem.crypto_cipher",
                                     "totem.crypto_hash",
                                     "totem.ip_version",
                                     "totem.netmtu",
                                     "totem.nodeid",
                                     "totem.secauth",
                                     "totem.threads",
                                     "totem.transport",
                                     "totem.version"});

[[nodiscard]] inline bool IsAlwaysReadOnly(std::string_view key) {
  return std::ranges::any_of(kAlwaysReadOnly, [key](std::string_view name) {
    return name.ends_with('.') ? key.starts_with(name) : key == name;
  });
}

}  // namespace spec
}  // namespace cmapsim
