#include "tools/commands/core/target/library.h"

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <climits>
#include <cstdlib>
#include <filesystem>
#include <optional>
#include <sstream>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/report/terminal/wrap.h"
#include "conformance/spec/versions.h"
#include "sim/core/files/elf_header.h"
#include "sim/core/lists.h"
#include "sim/core/machine/packages.h"
#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/core/sha256.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr std::string_view kName = "libcmap.so.4";
constexpr std::string_view kLinker = "/lib64/ld-linux-x86-64.so.2";
constexpr std::string_view kLibqb[] = {"libqb"};

constexpr std::array<std::string_view, 6> kStandardDirectories = {"/lib/x86_64-linux-gnu",
                                                                  "/usr/lib/x86_64-linux-gnu",
                                                                  "/usr/local/lib",
                                                                  "/lib64",
                                                                  "/usr/lib64",
                                                                  "/usr/lib"};

// The linker's cache: "\tlibcmap.so.4 (libc6,x86-64) => /lib/x86_64-linux-gnu/libcmap.so.4".
std::optional<std::string> FindInLinkerCache() {
  const auto cache = OutputOf({"/sbin/ldconfig", "-p"});
  if (!cache) return std::nullopt;
  for (const std::string& line : SplitLines(*cache)) {
    const size_t arrow = line.find(" => ");
    if (arrow == std::string_view::npos || line.find("x86-64") == std::string_view::npos) continue;
    const size_t name = line.find_first_not_of(" \t");
    if (line.substr(name, kName.size() + 1) != std::string(kName) + " ") continue;
    return line.substr(arrow + 4);
  }
  return std::nullopt;
}

std::string RealPath(const std::string& path) {
  std::array<char, PATH_MAX> real;
  return realpath(path.c_str(), real.data()) == nullptr ? path : std::string(real.data());
}

// Why the file is not a shared library for this machine; empty if it is one.
std::string WhyNotSharedLibrary(std::string_view bytes) {
  const auto header = ElfHeaderIn(bytes);
  if (!header) return "is not an ELF file";
  if (bytes.size() < sizeof *header) return "has a truncated ELF header";
  if (header->e_ident[EI_CLASS] != ELFCLASS64)
    return "is a 32-bit ELF file; expected one for x86-64";
  if (header->e_ident[EI_DATA] != ELFDATA2LSB || header->e_machine != EM_X86_64) {
    return "is an ELF file for another architecture (e_machine " +
           std::to_string(header->e_machine) + "); expected one for x86-64";
  }
  if (header->e_type != ET_DYN) {
    return "is not a shared library: its ELF type is " + std::to_string(header->e_type) +
           "; expected 3 (ET_DYN)";
  }
  return {};
}

// The file is in pkgconfig after an installation, and above libtool's .libs after a build. The
// version of libcmap is that of the daemon.
std::string VersionForPkgConfig(const std::filesystem::path& library) {
  const std::string file = library.filename();
  const std::string name = file.substr(0, file.find('.'));
  if (name != "libqb" && name != "libknet") return {};
  const auto directory = std::filesystem::path(RealPath(library)).parent_path();
  const char* const place = directory.filename() == ".libs" ? ".." : "pkgconfig";
  std::istringstream words(ReadWhole(directory / place / (name + ".pc")).value_or(""));
  for (std::string word; words >> word;) {
    if (word == "Version:" && words >> word && IsVersion(word)) return word;
  }
  return {};
}

std::string DirectoryInEnvironment(std::string_view file) {
  return DirectoryWith(file, OwnVariable("LD_LIBRARY_PATH"));
}

// "\tlibqb.so.100 => /lib/x86_64-linux-gnu/libqb.so.100 (0x00007f6e67826000)"
std::string PathInLddLine(std::string_view line, std::string_view name) {
  constexpr std::string_view kArrow = " => ";
  const size_t begin = line.find_first_not_of('\t');
  const size_t arrow = line.find(kArrow);
  if (begin == line.npos || arrow == line.npos) return {};
  if (!name.empty() && !line.substr(begin).starts_with(std::string(name) + ".so")) return {};
  const std::string_view path = line.substr(arrow + kArrow.size());
  return std::string(path.substr(0, path.find(" (")));
}

}  // namespace

std::vector<LinkedLibrary> LinkedLibraries(const std::string& file, const std::string& directories,
                                           std::span<const std::string_view> names) {
  std::vector<LinkedLibrary> found;
  const auto listed =
      OutputOf({std::string(kLinker), "--list", file}, {"LD_LIBRARY_PATH=" + directories});
  if (!listed) return found;
  for (const std::string_view name : names) {
    for (const std::string& line : SplitLines(*listed)) {
      std::string path = PathInLddLine(line, name);
      if (!path.empty()) found.push_back({.name = std::string(name), .path = std::move(path)});
    }
  }
  return found;
}

std::string UpstreamVersion(const std::string& debian_version) {
  const std::string version = debian_version.substr(debian_version.find(':') + 1);  // no epoch
  return version.substr(0, version.rfind('-'));
}

std::vector<std::string> PackageVersions(const std::vector<std::string>& paths) {
  std::vector<std::string> versions;
  for (const std::string& path : paths) {
    const std::string version = VersionOfPackage(PackageOf(path));
    versions.push_back(version.empty() ? VersionForPkgConfig(path) : UpstreamVersion(version));
  }
  return versions;
}

std::string FileSha256(const std::string& path) {
  const auto bytes = ReadWhole(path);
  return bytes ? Sha256Hex(*bytes) : std::string();
}

std::string DirectoryInLibraryPath(std::string_view file, std::string_view named) {
  const std::string found = DirectoryInEnvironment(file);
  if (found.empty() || !DirectoryWith(file, named).empty()) return {};
  const std::string directory = RealPath(found);
  const bool is_standard = std::ranges::any_of(kStandardDirectories, [&](std::string_view one) {
    return one == directory && IsOfSystem(directory + "/");
  });
  return is_standard ? "" : directory;
}

void AddLibraryPathOfDaemon(std::string& directories, const std::string& of_build) {
  for (const std::string_view file : {kLibqbFile, kLibknetFile}) {
    const std::string directory = DirectoryInLibraryPath(file, directories + ":" + of_build);
    if (!directory.empty()) AddListed(directories, directory, ":");
  }
}

void WarnIfLibraryPathIsIgnored(std::string_view who, const std::string& directories,
                                std::span<const std::string_view> files) {
  for (const std::string_view file : files) {
    const std::string wanted = DirectoryInEnvironment(file);
    const std::string used = DirectoryWith(file, directories);
    if (wanted.empty() ||
        (used.empty() ? IsOfSystem(wanted + "/") : RealPath(used) == RealPath(wanted)))
      continue;
    Inform(
        fmt::format("cmapsim: note: LD_LIBRARY_PATH contains {}/{}, but {} does not load that "
                    "file; to use it, pass its directory with {}",
                    wanted, file, who, file == kName ? "--library" : "--corosync-library-dir"));
  }
}

ErrorOr<std::string> FindLibcmap() {
  if (const std::string directory = DirectoryInEnvironment(kName); !directory.empty())
    return directory + "/" + std::string(kName);
  if (auto cached = FindInLinkerCache(); cached && IsFile(*cached)) return *cached;
  for (const std::string_view directory : kStandardDirectories) {
    std::string path = std::string(directory) + "/" + std::string(kName);
    if (IsFile(path)) return path;
  }
  return Error(
      "no libcmap.so.4 on this machine; install it (Debian: apt-get install libcmap4) or specify "
      "one with --library=PATH");
}

ErrorOr<LibraryFile> InspectLibrary(const std::string& path, bool versioned,
                                    const std::string& libqb_directory) {
  struct stat status = {};
  if (stat(path.c_str(), &status) != 0) {
    return SystemError("library " + path);
  }
  if (!S_ISREG(status.st_mode))
    return Error("library " + path + ": not a regular file; expected a libcmap.so.4");
  const auto bytes = ReadWhole(path);
  if (!bytes) return Error("library " + path + ": cannot be read");
  if (const std::string wrong = WhyNotSharedLibrary(*bytes); !wrong.empty()) {
    return Error("library " + path + ": " + wrong);
  }
  LibraryFile library = {path, Sha256Hex(*bytes), {}, {}, libqb_directory};
  if (!versioned) return library;
  std::vector<std::string> files = {path};
  const std::string directories = DirectoriesOfLibrary(path, libqb_directory);
  for (LinkedLibrary& libqb : LinkedLibraries(path, directories, kLibqb)) {
    files.push_back(std::move(libqb.path));
  }
  const std::vector<std::string> versions = PackageVersions(files);
  library.version = versions[0];
  if (files.size() > 1) library.libqb = versions[1];
  return library;
}

}  // namespace tools
}  // namespace cmapsim
