#include "conformance/report/identity.h"

#include <fmt/format.h>

#include <algorithm>

#include "conformance/spec/releases/known_releases.h"

namespace cmapsim {
inline namespace report {
namespace {

// Enough digits to distinguish two builds.
constexpr size_t kDigits = 16;

}  // namespace

std::string FormatIdentity(const Identity& identity) {
  size_t role = 0;
  size_t version = 0;
  for (const FileIdentity& file : identity.files) {
    role = std::max(role, file.role.size());
    version = std::max(version, file.version.size());
  }
  version = std::max(version, std::string_view("unknown").size());
  std::string text;
  for (const FileIdentity& file : identity.files) {
    text += fmt::format("{:<{}}  {:<{}}  sha256 {:<{}}  {}\n", file.role, role,
                        file.version.empty() ? "unknown" : file.version, version,
                        file.sha256.substr(0, kDigits), kDigits, file.path);
  }
  for (const std::string_view tested : {"libcmap", "corosync"}) {
    if (const FileIdentity* const file = identity.Find(tested))
      text += NoteOnNewerVersion(tested, file->version);
  }
  text += fmt::format("cmapsim {}{}, {}\n", identity.version,
                      identity.commit.empty() ? "" : " (" + identity.commit + ")", identity.kernel);
  return text + "again: " + identity.command + "\n";
}

}  // namespace report
}  // namespace cmapsim
