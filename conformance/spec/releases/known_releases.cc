#include "conformance/spec/releases/known_releases.h"

#include <algorithm>

#include "conformance/spec/versions.h"
#include "sim/plan/corosync/releases.h"

namespace cmapsim {
inline namespace spec {

std::string_view JudgedVersion(std::string_view version) {
  const std::string_view newest = ReleaseTable().back().version;
  return IsBefore(newest, version) ? newest : version;
}

std::string NoteOnNewerVersion(std::string_view what, std::string_view version) {
  const std::string judged(JudgedVersion(version));
  if (judged == version) return {};
  return std::string(what) + " " + std::string(version) + " is newer than " + judged +
         ", the newest known release, and is judged like it\n";
}

std::string_view FixedKeyOfVersion(std::string_view version) {
  if (!IsVersion(version)) return {};
  const auto rows = ReleaseTable();
  const auto next = std::ranges::find_if(
      rows, [version](const ReleaseRow& row) { return IsAtLeast(row.version, version); });
  if (next == rows.end()) return rows.back().fixed_key;
  const bool is_between = next != rows.begin() && IsBefore(version, next->version);
  return is_between && next[-1].fixed_key != next->fixed_key ? "" : next->fixed_key;
}

bool IsFixedInSomeRelease(std::string_view key) {
  return std::ranges::count(ReleaseTable(), key, &ReleaseRow::fixed_key) > 0;
}

}  // namespace spec
}  // namespace cmapsim
