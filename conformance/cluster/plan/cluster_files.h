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
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace cluster {

// corosync.conf, the CIB, sbd's settings, or the output of `sbd dump`.
enum class ClusterFileKind : uint8_t { kConfiguration, kCib, kSbd, kSbdDump };

// The content of one such file, and where it was found.
struct ClusterFile {
  std::string member;  // its path in an archive or a directory; empty: it is the whole file
  ErrorOr<std::string> text = {};  // a report may have a CIB that cannot be read
};
using ClusterFiles = std::map<ClusterFileKind, ClusterFile>;

// Quotes a member's path. A long path keeps only its end.
[[nodiscard]] std::string QuotedMember(std::string_view member);

// Guesses a file's kind from its text. Nothing: no kind fits.
[[nodiscard]] std::optional<ClusterFileKind> KindOfText(std::string_view text);
// If the text is a CIB as crm or pcs show it to people, says which command gives XML. Else empty.
[[nodiscard]] std::string AdviceOnShownCib(std::string_view text);

// Whether the path is a directory, an archive or a compressed file.
[[nodiscard]] bool IsPacked(const std::string& path);
// Reads the best file of each kind from a path that IsPacked. The errors name the path.
[[nodiscard]] ErrorOr<ClusterFiles> ReadPacked(const std::string& path);
// Reads and decodes a regular file of at most 16 MiB, whatever its kind.
[[nodiscard]] ErrorOr<std::string> ReadSettingsFile(const std::string& path);
// Reads the file of this kind, from a plain or a packed path.
[[nodiscard]] ErrorOr<std::string> ReadClusterFile(const std::string& path, ClusterFileKind kind);
// Whether a corosync.conf with these bytes is valid only after DecodeText, and the note about that.
[[nodiscard]] bool NeedsConversion(std::string_view bytes);
[[nodiscard]] std::string NoteOnConversion(const std::string& name);
// Reads a corosync.conf like ReadClusterFile, and adds that note if it applies.
[[nodiscard]] ErrorOr<std::string> ReadConfigurationWithNotes(const std::string& path,
                                                              std::vector<std::string>& notes);
// Names the file of this kind, for a message with a line number: "report.tar:alpha/cib.xml".
[[nodiscard]] std::string NameOfClusterFile(const std::string& path, ClusterFileKind kind);

}  // namespace cluster
}  // namespace cmapsim
