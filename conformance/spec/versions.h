// Compares versions of releases with the versions and ranges in expectations.
//
//   AreVersions("3.0.0..3.1.10")                      // a range includes both ends
//   IncludesVersion({"3.0.0..3.1.10"}, "3.1.7-1+deb12u2")
//   IsAtLeast("3.2.0", "3.1.10")
//
// Versions are compared number by number. 3.1.7.12, which is twelve commits after 3.1.7, is later
// than 3.1.7.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace cmapsim {
inline namespace spec {

// Tells whether the text is one version: numbers with dots, perhaps with "v" before them, and with
// a suffix such as "-1+deb12u2" or "~rc1". "3.1.x" and "3.0.0-3.1.10" are not.
[[nodiscard]] bool IsVersion(std::string_view text);
// The version without "v" or a package's epoch before it.
[[nodiscard]] std::string_view BareVersion(std::string_view version);
// Tells whether the text is one version, or a range whose first end is not later than its last.
[[nodiscard]] bool AreVersions(std::string_view text);
// Tells whether `build` is one of the versions, or lies in one of the ranges. It may have a suffix:
// "3.1.7-1+deb12u2" is a build of 3.1.7, and 3.1.70 is not.
[[nodiscard]] bool IncludesVersion(const std::vector<std::string>& versions,
                                   std::string_view build);
// Tells whether `build` is `version` or a later one. False for an unknown (empty) build.
[[nodiscard]] bool IsAtLeast(std::string_view build, std::string_view version);
// Tells whether both are versions, and `build` is the earlier one.
[[nodiscard]] inline bool IsBefore(std::string_view build, std::string_view version) {
  return IsVersion(build) && IsVersion(version) && !IsAtLeast(build, version);
}
// Formats versions for people: "3.0.0 to 3.1.10, 3.2.1".
[[nodiscard]] std::string VersionWords(const std::vector<std::string>& versions);

}  // namespace spec
}  // namespace cmapsim
