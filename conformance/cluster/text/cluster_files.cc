#include "conformance/cluster/text/cluster_files.h"

#include <archive.h>
#include <archive_entry.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <memory>
#include <tuple>

#include "conformance/cluster/plan_text.h"
#include "sim/core/process/files.h"
#include "sim/core/text.h"
#include "sim/core/words.h"
#include "sim/plan/corosync/configuration_file.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr size_t kLargestFile = 16 << 20;
constexpr char kTooLarge[] = "is too large; expected at most 16 MiB";
// To skip a member, a reader must decompress it.
constexpr int64_t kLargestArchive = int64_t{1} << 30;
constexpr int64_t kMostMembers = 200'000;
constexpr char kUnpackIt[] = "; expected its corosync.conf and its cib.xml as files of their own";

// By the names that `pcs config backup`, `crm report` and `sos report` give them.
bool MayBeNeeded(const std::filesystem::path& member) {
  const std::filesystem::path name = member.filename();
  return name == "corosync.conf" || name == "cib.xml" || name == "sbd";
}

// A report has those of each node. A CIB of a running cluster comes before the one on its disk.
void Consider(ClusterFile file, ClusterFiles& files) {
  const auto kind = KindOfText(file.text);
  if (!kind) return;
  const auto rank = [](const ClusterFile& one) {
    return std::pair(one.text.find("<node_state") == std::string::npos, one.member);
  };
  if (!files.contains(*kind) || rank(file) < rank(files[*kind])) files[*kind] = std::move(file);
}

ErrorOr<ClusterFiles> ReadDirectory(const std::string& path) {
  namespace fs = std::filesystem;
  ClusterFiles files;
  std::error_code error;
  int64_t count = 0;
  fs::recursive_directory_iterator entry(path, fs::directory_options::skip_permission_denied,
                                         error);
  for (; !error && entry != fs::recursive_directory_iterator(); entry.increment(error)) {
    if (++count > kMostMembers) return Error(std::string("has more than 200000 files") + kUnpackIt);
    // A link of a report may lead to a file of this machine.
    if (!MayBeNeeded(entry->path()) || !fs::is_regular_file(entry->symlink_status(error))) continue;
    const std::string member = entry->path().lexically_relative(path);
    auto text =
        entry->file_size(error) > kLargestFile ? Error(kTooLarge) : ReadWhole(entry->path());
    // A report also has the program sbd, and what only root may read.
    if (!text && entry->path().filename() != "sbd") return Error(member + ": " + text.error());
    if (text) Consider({member, std::move(*text)}, files);
  }
  if (error) return Error(error.message());
  return files;
}

std::string ProblemOf(archive* reader) {
  const char* const why = archive_error_string(reader);
  return std::string("cannot be unpacked: ") + (why != nullptr ? why : "it is damaged");
}

ErrorOr<std::string> ReadMember(archive* reader) {
  std::string text;
  std::array<char, 65536> bytes;
  for (la_ssize_t size = 0; (size = archive_read_data(reader, bytes.data(), bytes.size())) != 0;) {
    if (size < 0) return Error(ProblemOf(reader));
    if (text.append(bytes.data(), static_cast<size_t>(size)).size() > kLargestFile)
      return Error(kTooLarge);
  }
  return text;
}

ErrorOr<ClusterFiles> ReadArchive(const std::string& path) {
  const std::unique_ptr<archive, decltype(&archive_read_free)> owner(archive_read_new(),
                                                                     &archive_read_free);
  archive* const reader = owner.get();
  for (const auto support : {archive_read_support_filter_bzip2, archive_read_support_filter_gzip,
                             archive_read_support_filter_xz, archive_read_support_format_tar,
                             archive_read_support_format_raw})
    support(reader);
  if (archive_read_open_filename(reader, path.c_str(), 1 << 16) != ARCHIVE_OK)
    return Error(ProblemOf(reader));
  ClusterFiles files;
  archive_entry* entry = nullptr;
  int64_t left = kLargestArchive;
  for (int64_t count = 1;; ++count) {
    const int status = archive_read_next_header(reader, &entry);
    if (status == ARCHIVE_EOF) return files;
    if (status != ARCHIVE_OK && status != ARCHIVE_WARN) return Error(ProblemOf(reader));
    if (count > kMostMembers || archive_entry_size(entry) > left ||
        archive_filter_bytes(reader, 0) > kLargestArchive)
      return Error(std::string("expands to more than 1 GiB or 200000 files") + kUnpackIt);
    left -= archive_entry_size(entry);
    const char* const name = archive_entry_pathname(entry);
    const bool is_whole = archive_format(reader) == ARCHIVE_FORMAT_RAW;
    const std::string member = is_whole || name == nullptr ? "" : name;
    if (!is_whole && (archive_entry_filetype(entry) != AE_IFREG || !MayBeNeeded(member))) continue;
    auto text = ReadMember(reader);
    if (!text) return Error((is_whole ? "" : Quoted(member) + " ") + text.error());
    Consider({member, std::move(*text)}, files);
  }
}

}  // namespace

std::optional<ClusterFileKind> KindOfText(std::string_view text) {
  if (text.find("<configuration") != text.npos || text.starts_with("\xff\xfe<"))
    return ClusterFileKind::kCib;
  if (text.find('\0') != text.npos || IsClusterPlan(text) || text.find("cmapsim:") != text.npos)
    return std::nullopt;
  for (std::string_view rest = text; !rest.empty();) {
    const ConfigurationLine line(TakeTo(rest, "\n"));
    if (line.kind == ConfigurationLine::kOpens && line.name.ends_with("totem"))
      return ClusterFileKind::kConfiguration;
  }
  const bool is_sbd = text.find("SBD_") != text.npos && AdviceOnShownCib(text).empty();
  return is_sbd ? std::optional(ClusterFileKind::kSbd) : std::nullopt;
}

std::string AdviceOnShownCib(std::string_view text) {
  while (!text.empty()) {
    const std::string_view line = TakeTo(text, "\n");
    if (line.starts_with("primitive ") || line.starts_with("property cib-bootstrap-options")) {
      return "is the text of `crm configure show`; expected XML, as from `crm configure show xml` "
             "or `cibadmin -Q`";
    }
    if (line.starts_with("Cluster Name:") || line.starts_with("Pacemaker Nodes:"))
      return "is the text of `pcs config`; expected XML, as from `pcs cluster cib`";
  }
  return {};
}

bool IsPacked(const std::string& path) {
  std::error_code error;
  if (std::filesystem::is_directory(path, error)) return true;
  if (!IsFile(path)) return false;
  constexpr size_t kMarkOfTar = 257;
  std::string head(kMarkOfTar + 5, '\0');
  std::ifstream(path).read(head.data(), std::ssize(head));
  return head.starts_with("BZh") || head.starts_with("\x1f\x8b") ||
         head.starts_with(
             "\xfd"
             "7zXZ") ||
         head.ends_with("ustar");
}

ErrorOr<ClusterFiles> ReadPacked(const std::string& path) {
  // Each run asks again, and a report takes seconds.
  static std::map<std::string, ErrorOr<ClusterFiles>> known;
  if (!known.contains(path)) {
    std::error_code error;
    known[path] =
        std::filesystem::is_directory(path, error) ? ReadDirectory(path) : ReadArchive(path);
  }
  return known[path].map_error([&](const std::string& why) { return path + ": " + why; });
}

ErrorOr<std::string> ReadSettingsFile(const std::string& path) {
  std::error_code error;
  const uintmax_t size = std::filesystem::file_size(path, error);
  if (error == std::errc::not_supported)
    return Error(path + ": is not a regular file; expected one that can be read again");
  if (error) return Error(path + ": " + error.message());
  if (size > kLargestFile) return Error(path + ": " + kTooLarge);
  return ReadWhole(path).map_error([&](const std::string& why) { return path + ": " + why; });
}

ErrorOr<std::string> ReadClusterFile(const std::string& path, ClusterFileKind kind) {
  // Such a plan has all its settings in `corosync`.
  if (kind == ClusterFileKind::kConfiguration && path == "/dev/null") return std::string();
  if (!IsPacked(path)) return ReadSettingsFile(path);
  auto files = ReadPacked(path);
  if (!files) return Error(files.error());
  constexpr std::array kNames = {"corosync.conf", "CIB", "settings of sbd"};
  if (!files->contains(kind))
    return Error(path + ": has no " + kNames.at(static_cast<size_t>(kind)));
  return std::move(files->at(kind).text);
}

}  // namespace cluster
}  // namespace cmapsim
