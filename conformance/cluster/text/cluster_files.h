// Reads a cluster's files in the forms that people have them: plain, compressed, or within the
// archive or the directory of a backup or a report. Nothing is unpacked to a disk.
//
//   ReadClusterFile("backup.tar.bz2", ClusterFileKind::kCib)
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace cluster {

enum class ClusterFileKind : uint8_t { kConfiguration, kCib, kSbd, kSbdDump };

struct ClusterFile {
  std::string member;  // its path in an archive or a directory; empty: it is the whole file
  ErrorOr<std::string> text = {};  // a report may have a CIB that cannot be read
};
using ClusterFiles = std::map<ClusterFileKind, ClusterFile>;

// In quotes, and of a long path its end.
[[nodiscard]] std::string QuotedMember(std::string_view member);

// Nothing: it is none of them.
[[nodiscard]] std::optional<ClusterFileKind> KindOfText(std::string_view text);
// If the text shows a CIB as crm or pcs print it for people: which command gives XML. Or empty.
[[nodiscard]] std::string AdviceOnShownCib(std::string_view text);

// Whether it is a directory, an archive or a compressed file.
[[nodiscard]] bool IsPacked(const std::string& path);
// The best file of each kind that it has. The errors have the path.
[[nodiscard]] ErrorOr<ClusterFiles> ReadPacked(const std::string& path);
// A regular file of at most 16 MiB, whatever it has.
[[nodiscard]] ErrorOr<std::string> ReadSettingsFile(const std::string& path);
// Either of the two.
[[nodiscard]] ErrorOr<std::string> ReadClusterFile(const std::string& path, ClusterFileKind kind);

}  // namespace cluster
}  // namespace cmapsim
