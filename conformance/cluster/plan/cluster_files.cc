#include "conformance/cluster/plan/cluster_files.h"

#include <archive.h>
#include <archive_entry.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <tuple>

#include "conformance/cluster/pacemaker/xml.h"
#include "sim/core/files/encoding.h"
#include "sim/core/lists.h"
#include "sim/core/process/files.h"
#include "sim/core/text.h"
#include "sim/core/words.h"
#include "sim/plan/corosync/configuration_file.h"

namespace cmapsim {
inline namespace cluster {
namespace {

constexpr size_t kLargestFile = 16 << 20;
constexpr char kTooLarge[] = "is too large; the limit is 16 MiB";
// The unpacked size of an archive is limited too, because even skipping a member decompresses it.
constexpr int64_t kLargestArchive = int64_t{1} << 30;
constexpr size_t kMostRead = 256 << 20;  // of all members that may be needed
constexpr int64_t kMostMembers = 200'000;
constexpr char kUnpackIt[] = "; pass its corosync.conf and cib.xml as separate files";

constexpr char kIsLink[] = "is a link, which cmapsim does not follow";

// The names that `pcs config backup`, `crm report` and `sos report` give the files.
struct MemberRow {
  std::string_view name;
  ClusterFileKind kind;
  std::string_view sign = {};  // without this text a member is another file, such as sbd itself
};
constexpr MemberRow kMemberRows[] = {
    {"corosync.conf", ClusterFileKind::kConfiguration, "totem"},
    {"cib.xml", ClusterFileKind::kCib},
    {"cib.xml.live", ClusterFileKind::kCib},
    {"sbd", ClusterFileKind::kSbd, "SBD_"},
    {"sbd.txt", ClusterFileKind::kSbdDump, "(msgwait)"},
    {"pcs_stonith_sbd_status_--full", ClusterFileKind::kSbdDump, "(msgwait)"}};

// Lower is better. A report has the files of each node, and perhaps old copies.
auto RankOfMember(const ClusterFile& file) {
  constexpr std::string_view kUsual[] = {"/etc/corosync/corosync.conf",
                                         "/var/lib/pacemaker/cib/cib.xml", "/etc/default/sbd",
                                         "/etc/sysconfig/sbd"};
  const std::string path = "/" + file.member;
  const bool is_live = file.text && path.ends_with(".live");
  const bool is_usual = is_live || path.find("/sos_commands/") != path.npos ||
                        std::ranges::any_of(kUsual, [&](auto end) { return path.ends_with(end); });
  const bool has_status = file.text && file.text->find("<node_state") != path.npos;
  const std::optional<XmlElement> root = ParseXmlRoot(file.text.value_or(""));
  // A CIB whose start tag is damaged may be the newest one, so it is chosen and then reported.
  const bool is_of_unknown_age = !root && file.text && file.text->find("<cib") != path.npos &&
                                 path.find("cib.xml") != path.npos;
  const auto number = [&](std::string_view name) -> int64_t {
    if (root) return ParseNumber<uint32_t>(root->Get(name)).value_or(0);
    return is_of_unknown_age ? UINT32_MAX : 0;
  };
  // Rank by the numbers by which pacemaker compares CIBs, in its order. `num_updates` comes late,
  // because only a CIB with a status raises it.
  return std::tuple(!is_usual, !file.text, -number("admin_epoch"), -number("epoch"), !is_live,
                    !has_status, -number("num_updates"), std::ranges::count(path, '/'), path);
}

// Keeps the best member of each kind.
class MemberChoice {
 public:
  // Calls `read` only for a member that may be needed.
  ErrorOr<void> ReadMemberIfNeeded(const std::string& member,
                                   const std::function<ErrorOr<std::string>()>& read) {
    const std::filesystem::path path = member;
    if (path.stem() == "cib.xml" &&
        IsListed(path.extension(), std::array{".gz", ".bz2", ".xz", ".zst"}))
      SaveIfBestOfItsKind(ClusterFileKind::kCib, {member, Error("is compressed")});
    const auto* const row =
        std::ranges::find(kMemberRows, path.filename().native(), &MemberRow::name);
    if (row == std::end(kMemberRows)) return {};
    ErrorOr<std::string> text = read();
    read_ += text ? text->size() : 0;
    if (read_ > kMostRead)
      return Error(
          std::string("contains more than 256 MiB of corosync.conf, cib.xml and sbd files") +
          kUnpackIt);
    if (text && text->find_first_not_of(" \r\n") == text->npos) text = Error("is empty");
    if (text && !row->sign.empty()) {
      const ErrorOr<std::string> decoded = DecodeText(*text);
      if (!decoded) {
        text = decoded;
      } else if (decoded->find(row->sign) == text->npos || decoded->find('\0') != text->npos) {
        return {};
      }
    }
    // An unreadable CIB or corosync.conf is kept, so that its error is reported. An unreadable file
    // of sbd is dropped, because the output then says which settings are assumed.
    if (text || row->kind == ClusterFileKind::kCib || row->kind == ClusterFileKind::kConfiguration)
      SaveIfBestOfItsKind(row->kind, {member, std::move(text)});
    return {};
  }
  void SaveIfBestOfItsKind(ClusterFileKind kind, ClusterFile file) {
    const Rank rank = RankOfMember(file);
    if (ranks_.contains(kind) && ranks_[kind] <= rank) return;
    ranks_[kind] = rank;
    files_[kind] = std::move(file);
  }
  [[nodiscard]] const ClusterFiles& files() const { return files_; }

 private:
  using Rank = decltype(RankOfMember({}));

  ClusterFiles files_;
  std::map<ClusterFileKind, Rank> ranks_;
  size_t read_ = 0;
};

ErrorOr<ClusterFiles> ReadDirectory(const std::string& path) {
  namespace fs = std::filesystem;
  MemberChoice choice;
  std::error_code error;
  int64_t count = 0;
  std::string closed;  // a directory that the user may not read
  fs::recursive_directory_iterator entry(path, fs::directory_options::skip_permission_denied,
                                         error);
  for (; !error && entry != fs::recursive_directory_iterator(); entry.increment(error)) {
    if (++count > kMostMembers) return Error(std::string("has more than 200000 files") + kUnpackIt);
    const std::string member = entry->path().lexically_relative(path);
    const fs::file_status status = entry->symlink_status(error);
    if (fs::is_directory(status)) {
      if (access(entry->path().c_str(), R_OK | X_OK) != 0) closed = std::max(closed, member);
      continue;
    }
    const auto taken = choice.ReadMemberIfNeeded(member, [&]() -> ErrorOr<std::string> {
      // Links are not followed, because one in a report may lead to a file of this machine.
      if (!fs::is_regular_file(status)) return Error(kIsLink);
      return entry->file_size(error) > kLargestFile ? Error(kTooLarge) : ReadWhole(entry->path());
    });
    if (!taken) return Error(taken.error());
  }
  if (error) return Error(error.message());
  if (!closed.empty() && !choice.files().contains(ClusterFileKind::kCib))
    choice.SaveIfBestOfItsKind(ClusterFileKind::kCib,
                               {closed, Error("may contain the CIB, but cannot be read")});
  return choice.files();
}

std::string TextOfArchiveError(archive* reader) {
  const char* const why = archive_error_string(reader);
  return std::string("cannot be unpacked: ") + (why != nullptr ? why : "the archive is damaged");
}

ErrorOr<std::string> ReadMember(archive* reader) {
  std::string text;
  std::array<char, 65536> bytes;
  for (;;) {
    const la_ssize_t size = archive_read_data(reader, bytes.data(), bytes.size());
    if (size == 0) break;
    if (size < 0) return Error(TextOfArchiveError(reader));
    if (text.append(bytes.data(), static_cast<size_t>(size)).size() > kLargestFile)
      return Error(kTooLarge);
  }
  return text;
}

using ArchiveReader = std::unique_ptr<archive, decltype(&archive_read_free)>;

// A file of no known format has one member, in the format ARCHIVE_FORMAT_RAW.
ErrorOr<ArchiveReader> OpenArchive(const std::string& path) {
  ArchiveReader reader(archive_read_new(), &archive_read_free);
  for (const auto support : {archive_read_support_filter_bzip2, archive_read_support_filter_gzip,
                             archive_read_support_filter_xz, archive_read_support_filter_zstd,
                             archive_read_support_format_tar, archive_read_support_format_zip,
                             archive_read_support_format_raw, archive_read_support_format_empty})
    support(reader.get());
  if (archive_read_open_filename(reader.get(), path.c_str(), 1 << 16) != ARCHIVE_OK)
    return Error(TextOfArchiveError(reader.get()));
  return reader;
}

ErrorOr<ClusterFiles> ReadArchive(const std::string& path) {
  const auto owner = OpenArchive(path);
  if (!owner) return Error(owner.error());
  archive* const reader = owner->get();
  MemberChoice choice;
  archive_entry* entry = nullptr;
  int64_t left = kLargestArchive;
  for (int64_t count = 1;; ++count) {
    const int status = archive_read_next_header(reader, &entry);
    if (status == ARCHIVE_EOF) return choice.files();
    if (status != ARCHIVE_OK && status != ARCHIVE_WARN) return Error(TextOfArchiveError(reader));
    if (count > kMostMembers || archive_entry_size(entry) > left ||
        archive_filter_bytes(reader, 0) > kLargestArchive)
      return Error(std::string("expands to more than 1 GiB or 200000 files") + kUnpackIt);
    left -= archive_entry_size(entry);
    const char* const name = archive_entry_pathname(entry);
    if (archive_format(reader) == ARCHIVE_FORMAT_RAW) {
      const auto text = ReadMember(reader);
      if (!text) return Error(text.error());
      if (const auto kind = KindOfText(DecodeText(*text).value_or("")))
        choice.SaveIfBestOfItsKind(*kind, {"", text});
    } else if (name != nullptr && archive_entry_filetype(entry) != AE_IFDIR) {
      std::string damage;
      const auto taken = choice.ReadMemberIfNeeded(name, [&]() -> ErrorOr<std::string> {
        if (archive_entry_filetype(entry) != AE_IFREG) return Error(kIsLink);
        ErrorOr<std::string> text = ReadMember(reader);
        if (!text) damage = text.error();
        return text;
      });
      if (!damage.empty()) return Error(QuotedMember(name) + " " + damage);
      if (!taken) return Error(taken.error());
    }
  }
}

}  // namespace

std::string QuotedMember(std::string_view member) {
  constexpr size_t kLongest = 57;  // with the dots, the most that Quoted does not shorten
  return member.size() <= kLongest
             ? Quoted(member)
             : Quoted("..." + std::string(member.substr(member.size() - kLongest)));
}

std::optional<ClusterFileKind> KindOfText(std::string_view text) {
  if (text.find('\0') != text.npos) return std::nullopt;
  constexpr std::string_view kOfDump = "Timeout (msgwait)";
  bool is_plan = false;
  bool has_totem = false;
  bool has_dump = false;
  bool has_settings = false;  // sbd's settings, except the device, which a dump's command may set
  for (std::string_view rest = text; !rest.empty();) {
    const std::string_view whole = TakeTo(rest, "\n");
    const std::string_view line = Trimmed(whole);
    if (line.empty() || line.starts_with('#') || line.starts_with(';')) continue;
    if (line.find("<configuration") != line.npos) return ClusterFileKind::kCib;
    is_plan |= line.substr(0, line.find(" #")).find("cmapsim:") != line.npos ||
               whole.starts_with("nodes:") || whole.starts_with("configuration:");
    has_totem |= line.find('{') != line.npos && ConfigurationLine(line).name.ends_with("totem");
    has_dump |= line.find(kOfDump) != line.npos;
    has_settings |= (line.starts_with("SBD_") || line.starts_with("export SBD_")) &&
                    line.find("SBD_DEVICE=") == line.npos;
  }
  if (is_plan) return std::nullopt;
  if (has_totem) return ClusterFileKind::kConfiguration;
  if (has_dump ? !has_settings : text.find(kOfDump) != text.npos && text.find("SBD_") == text.npos)
    return ClusterFileKind::kSbdDump;
  const bool is_sbd = text.find("SBD_") != text.npos && AdviceOnShownCib(text).empty();
  return is_sbd ? std::optional(ClusterFileKind::kSbd) : std::nullopt;
}

std::string AdviceOnShownCib(std::string_view text) {
  while (!text.empty()) {
    const std::string_view line = TakeTo(text, "\n");
    if (line.starts_with("primitive ") || line.starts_with("property cib-bootstrap-options")) {
      return "is the output of `crm configure show`, not XML; use the output of "
             "`crm configure show xml` or `cibadmin -Q`";
    }
    if (line.starts_with("Cluster Name:") || line.starts_with("Pacemaker Nodes:"))
      return "is the output of `pcs config`, not XML; use the output of `pcs cluster cib`";
  }
  return {};
}

bool IsPacked(const std::string& path) {
  std::error_code error;
  if (std::filesystem::is_directory(path, error)) return true;
  if (!IsFile(path, R_OK)) return false;
  const auto reader = OpenArchive(path);
  if (!reader) return true;  // it is damaged, which ReadPacked reports
  archive_entry* entry = nullptr;
  archive_read_next_header(reader->get(), &entry);
  return archive_filter_code(reader->get(), 0) != ARCHIVE_FILTER_NONE ||
         !IsListed(archive_format(reader->get()),
                   std::array{ARCHIVE_FORMAT_RAW, ARCHIVE_FORMAT_EMPTY});
}

ErrorOr<ClusterFiles> ReadPacked(const std::string& path) {
  // The results are cached, because each run asks again and a report takes seconds to read.
  static std::map<std::string, ErrorOr<ClusterFiles>> known;
  if (!known.contains(path)) {
    std::error_code error;
    known[path] =
        std::filesystem::is_directory(path, error) ? ReadDirectory(path) : ReadArchive(path);
  }
  return known[path].map_error([&](const std::string& why) { return path + ": " + why; });
}

namespace {

ErrorOr<std::string> ReadPlainFile(const std::string& path) {
  std::error_code error;
  const uintmax_t size = std::filesystem::file_size(path, error);
  if (error == std::errc::not_supported)
    return Error(path + ": not a regular file; cmapsim must be able to read it more than once");
  if (error) return Error(path + ": " + error.message());
  if (size > kLargestFile) return Error(path + ": " + kTooLarge);
  return ReadWhole(path).map_error([&](const std::string& why) { return path + ": " + why; });
}

ErrorOr<std::string> ReadBytesOfKind(const std::string& path, ClusterFileKind kind) {
  // A plan with `configuration: /dev/null` has all its settings in `corosync`.
  if (kind == ClusterFileKind::kConfiguration && path == "/dev/null") return std::string();
  if (!IsPacked(path)) return ReadPlainFile(path);
  auto files = ReadPacked(path);
  if (!files) return Error(files.error());
  constexpr std::array kNames = {"corosync.conf", "CIB", "sbd configuration", "sbd.txt"};
  if (!files->contains(kind))
    return Error(path + ": contains no " + kNames.at(static_cast<size_t>(kind)));
  ClusterFile& file = files->at(kind);
  if (file.text) return std::move(file.text);
  return Error(path + ": " + QuotedMember(file.member) + " " + file.text.error() + "; pass the " +
               kNames.at(static_cast<size_t>(kind)) + " as a separate file");
}

ErrorOr<std::string> TextOfBytes(const ErrorOr<std::string>& bytes, const std::string& name) {
  if (!bytes) return bytes;
  return DecodeText(*bytes).map_error([&](const std::string& why) { return name + ": " + why; });
}

}  // namespace

ErrorOr<std::string> ReadSettingsFile(const std::string& path) {
  return TextOfBytes(ReadPlainFile(path), path);
}

ErrorOr<std::string> ReadClusterFile(const std::string& path, ClusterFileKind kind) {
  // XML declares its own encoding, which expat follows.
  if (kind == ClusterFileKind::kCib) return ReadBytesOfKind(path, kind);
  return TextOfBytes(ReadBytesOfKind(path, kind), path);
}

bool NeedsConversion(std::string_view bytes) {
  // corosync removes a CR from the end of each line, even if the last one has no LF.
  if (bytes.ends_with('\r')) bytes.remove_suffix(1);
  const ErrorOr<std::string> text = DecodeText(bytes);
  return !text || *text != bytes;
}

std::string NoteOnConversion(const std::string& name) {
  return name +
         ": corosync itself would reject or misread this file, so cmapsim uses a converted copy; "
         "save the file as UTF-8 with LF line endings and no byte order mark";
}

ErrorOr<std::string> ReadConfigurationWithNotes(const std::string& path,
                                                std::vector<std::string>& notes) {
  constexpr ClusterFileKind kKind = ClusterFileKind::kConfiguration;
  const ErrorOr<std::string> bytes = ReadBytesOfKind(path, kKind);
  if (bytes && NeedsConversion(*bytes))
    AddIfNew(NoteOnConversion(NameOfClusterFile(path, kKind)), notes);
  return TextOfBytes(bytes, path);
}

std::string NameOfClusterFile(const std::string& path, ClusterFileKind kind) {
  std::string member = IsPacked(path) ? ReadPacked(path).value_or(ClusterFiles())[kind].member : "";
  if (member.empty()) return path;
  // Replace control characters, because the name is from an untrusted archive and is printed.
  std::ranges::replace_if(
      member, [](unsigned char c) { return std::iscntrl(c) != 0; }, '?');
  std::error_code error;
  return std::filesystem::is_directory(path, error)
             ? (std::filesystem::path(path) / member).string()
             : path + ":" + member;
}

}  // namespace cluster
}  // namespace cmapsim
