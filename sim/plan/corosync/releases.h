// The versions of corosync that the simulated service can be, and how they differ.
//
//   const auto release = FindRelease("3.1.9-2");           // nothing if it is not simulated
//   if (RowOf(*release).counts_each_sent_token) ...
//
// A plan names one with `corosync`. No other code asks for a version: it reads a member of the row.
// The judge finds the row of a real daemon with conformance/spec/releases/known_releases.h.
// For a new version, add an enumerator and a row; docs/development/testing.md says how to ask its
// daemon.
//
// If a plan lists ordinary `keys`, the version affects only the statistics and the behaviour of a
// reload. A simulated reload never sets config.reload_error_message, which a real daemon sets if
// knet rejects a setting. The plan of a finding records the number that `installed` stood for.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

namespace cmapsim {
inline namespace plan {

// A simulated version. k3_1_10_24 is commit 65235a81, the 24th after 3.1.10.
enum class CorosyncRelease : uint8_t { k3_1_7, k3_1_8, k3_1_9, k3_1_10, k3_1_10_24, k3_2_0 };

// That of a plan which names none, on every machine. The recordings are of this one.
inline constexpr CorosyncRelease kUsualRelease = CorosyncRelease::k3_1_7;

// The number of one version of corosync, and the behaviour in which it differs from the others.
struct ReleaseRow {
  struct Key {
    std::string_view key;
    std::string_view value;  // as plans write it
  };

  std::string_view version;
  // Initial keys that 3.1.7 does not have.
  std::span<const Key> new_keys = {};
  // Clients cannot change this key, and a reload leaves it alone. All other such keys are the same
  // in each version.
  std::string_view fixed_key;
  // A reload begins by deleting config.reload_error_message.
  bool reload_deletes_error = false;
  // stats.srp.orf_token_tx counts each token that is sent. Otherwise only the first one of a ring.
  bool counts_each_sent_token = false;
  // A reload takes knet's ping times from the new token timeout. Otherwise they are a reload late.
  bool pings_follow_at_once = false;
};

// The rows of all simulated versions, in the order of the enumerators.
[[nodiscard]] std::span<const ReleaseRow> ReleaseTable();
[[nodiscard]] const ReleaseRow& RowOf(CorosyncRelease release);

// Parses a version, which may have "v" before it and the suffix of a package or of git behind it.
// Returns nothing if that version is not simulated.
[[nodiscard]] std::optional<CorosyncRelease> FindRelease(std::string_view version);

}  // namespace plan
}  // namespace cmapsim
