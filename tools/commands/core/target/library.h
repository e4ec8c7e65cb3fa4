// Finds and inspects the file of the client library under test. Never loads it.
//
//   auto path = FindLibcmap();                 // the machine's
//   auto library = InspectLibrary(*path);      // or an error
//   library->sha256, library->version          // "3.1.7" if a package has it
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/world/corosync/build_tree.h"

namespace cmapsim {
inline namespace tools {

// The file of the client library under test, with its hash and versions.
struct LibraryFile {
  std::string path;
  std::string sha256;
  std::string version;               // empty: unknown
  std::string libqb = {};            // the version of its libqb; empty: unknown
  std::string libqb_directory = {};  // where its libqb is looked for too; empty: nowhere
};

inline constexpr std::string_view kLibknetFile = "libknet.so.1";
inline constexpr std::string_view kFilesOfClient[] = {"libcmap.so.4", kLibqbFile,
                                                      "libcorosync_common.so.4"};
inline constexpr std::string_view kFilesOfDaemon[] = {kLibknetFile, kLibqbFile,
                                                      "libcorosync_common.so.4"};

// A shared library that another file depends on, and where the dynamic linker finds it.
struct LinkedLibrary {
  std::string name;  // "libqb"
  std::string path;
};

// Returns the libraries with these names that the dynamic linker would load with `file`, in the
// order of `names`; an empty name matches all. `directories` is the LD_LIBRARY_PATH. Loads nothing
// into this process.
[[nodiscard]] std::vector<LinkedLibrary> LinkedLibraries(const std::string& file,
                                                         const std::string& directories,
                                                         std::span<const std::string_view> names);

// Returns the directory of LD_LIBRARY_PATH that has the file, as an absolute path. Empty: there is
// none but the system's, or the `named` directories, which come from options, have that file too.
[[nodiscard]] std::string DirectoryInLibraryPath(std::string_view file, std::string_view named);
// Appends to a daemon's `directories` those of LD_LIBRARY_PATH with a libqb or a libknet, unless
// they or the directories of its build (`of_build`) have such a library.
void AddLibraryPathOfDaemon(std::string& directories, const std::string& of_build = {});

// Prints a note if LD_LIBRARY_PATH has a library of corosync, libqb or knet that is not loaded from
// there with these directories. `who` would load it.
void WarnIfLibraryPathIsIgnored(std::string_view who, const std::string& directories,
                                std::span<const std::string_view> files = kFilesOfDaemon);

// Where the dynamic linker would find libcmap.so.4. The error says what to install.
[[nodiscard]] ErrorOr<std::string> FindLibcmap();

// Returns the hash and the versions of a library. Fails if the file is missing or is not a shared
// library for this machine. The worker that loads it checks the symbols. Without `versioned` the
// version stays unknown, because finding it takes longer than most plans.
[[nodiscard]] ErrorOr<LibraryFile> InspectLibrary(const std::string& path, bool versioned = true,
                                                  const std::string& libqb_directory = {});

// The upstream versions of the packages that installed these files, in the same order. A libqb or
// libknet of no package has the version in its file for pkg-config. Empty: it is unknown.
[[nodiscard]] std::vector<std::string> PackageVersions(const std::vector<std::string>& paths);

// Empty if the file cannot be read.
[[nodiscard]] std::string FileSha256(const std::string& path);

// The upstream version of a Debian version: "3.1.7" for "3.1.7-1+deb12u2".
[[nodiscard]] std::string UpstreamVersion(const std::string& debian_version);

}  // namespace tools
}  // namespace cmapsim
