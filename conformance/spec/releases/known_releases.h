// Places the version of a tested build in the table of releases (sim/plan/corosync/releases.h).
//
//   JudgedVersion("9.0.0")            // that of the table's last row
//   FixedKeyOfVersion("3.1.9-2")      // "totem.rrp_mode"
//
// A build that is newer than the table is judged like the last row, and an older one like the
// first.
#pragma once

#include <string>
#include <string_view>

namespace cmapsim {
inline namespace spec {

// Returns the version itself, or the newest known one if that is earlier.
[[nodiscard]] std::string_view JudgedVersion(std::string_view version);
// Returns a line that says how such a newer build of `what` is judged. Empty for any other version.
[[nodiscard]] std::string NoteOnNewerVersion(std::string_view what, std::string_view version);

// Returns ReleaseRow::fixed_key for a daemon. Empty: its version is unknown, or lies between two
// rows with different keys, as that of a build from git may.
[[nodiscard]] std::string_view FixedKeyOfVersion(std::string_view version);
// Tells whether the key is the fixed key of any release.
[[nodiscard]] bool IsFixedInSomeRelease(std::string_view key);

}  // namespace spec
}  // namespace cmapsim
