// Finds the parts of a build of corosync in a directory. The directory is a tree as autotools
// leaves it, or a prefix into which corosync was installed.
//
//   auto tree = LookIntoTree("/home/me/corosync");
//   tree.daemon        // ".../exec/.libs/corosync"; empty if there is none
//   tree.library       // ".../lib/.libs/libcmap.so.4"; empty if there is none
//   tree.directories   // ".../lib/.libs:.../common_lib/.libs", for LD_LIBRARY_PATH
//   tree.tools         // ".../tools/.libs/corosync-cfgtool", and so on
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace cmapsim {
inline namespace corosync {

inline constexpr std::array<std::string_view, 6> kCorosyncTools = {
    "corosync-cfgtool", "corosync-cmapctl", "corosync-cpgtool",
    "corosync-keygen",  "corosync-notifyd", "corosync-quorumtool"};
// The libraries that its clients load.
inline constexpr std::array<std::string_view, 6> kCorosyncLibraries = {
    "libcfg.so.7", "libcmap.so.4",   "libcorosync_common.so.4",
    "libcpg.so.4", "libquorum.so.5", "libvotequorum.so.8"};

inline constexpr std::string_view kLibqbFile = "libqb.so.100";

// The paths of the parts of corosync that LookIntoTree has found.
struct BuildTree {
  std::string daemon;
  std::string library;
  std::string directories;
  std::vector<std::string> tools;  // the paths of those of kCorosyncTools that it has
};

[[nodiscard]] bool IsDirectory(const std::string& path);

// Searches `directory` for the daemon, libraries and tools. It loads nothing and runs nothing.
[[nodiscard]] BuildTree LookIntoTree(const std::string& directory);

// The directories for LD_LIBRARY_PATH with which a libcmap is loaded. Its own come first, unless
// they are the system's, and then `more`. A name without a slash is in the working directory.
[[nodiscard]] std::string DirectoriesOfLibrary(const std::string& library,
                                               const std::string& more = {});
// Returns the first of these directories that has the file. Empty: none has.
[[nodiscard]] std::string DirectoryWith(std::string_view file, std::string_view directories);
// Tells whether the file is in one of the system's directories for libraries.
[[nodiscard]] bool IsOfSystem(const std::string& library);

// The places that LookIntoTree searches, for messages.
[[nodiscard]] std::string PlacesOfDaemon();
[[nodiscard]] std::string PlacesOfLibrary();

}  // namespace corosync
}  // namespace cmapsim
