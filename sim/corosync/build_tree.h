// Finds the parts of a build of corosync in a directory. The directory is a tree as autotools
// leaves it, or a prefix into which corosync was installed.
//
//   auto tree = LookIntoTree("/home/me/corosync");
//   tree.daemon        // ".../exec/.libs/corosync"; empty if there is none
//   tree.library       // ".../lib/.libs/libcmap.so.4"; empty if there is none
//   tree.directories       // ".../lib/.libs:.../common_lib/.libs", for LD_LIBRARY_PATH
#pragma once

#include <string>

namespace cmapsim {
inline namespace corosync {

struct BuildTree {
  std::string daemon;
  std::string library;
  std::string directories;
};

[[nodiscard]] bool IsDirectory(const std::string& path);

// Loads nothing and runs nothing.
[[nodiscard]] BuildTree LookIntoTree(const std::string& directory);

// The places that LookIntoTree searches, for messages.
[[nodiscard]] std::string PlacesOfDaemon();
[[nodiscard]] std::string PlacesOfLibrary();

}  // namespace corosync
}  // namespace cmapsim
