// Names what was checked, and by which version. This is the head of every result, so that others
// can repeat the check.
//
//   Identity identity = IdentityOf(...);     // tools/commands/core/target/identity.h
//   std::cout << FormatIdentity(identity);
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace cmapsim {
inline namespace report {

// A file that the check loaded or ran.
struct FileIdentity {
  std::string role;  // "libcmap", "libqb", "libcorosync_common", "corosync", "libqb of corosync"
  std::string path;
  std::string version = {};  // empty: unknown
  std::string sha256 = {};   // empty: the file could not be read
};

// Which part of which search a result is. Shards belong together if their searches, their counts
// and the hashes of all their files are equal.
struct ShardIdentity {
  // The options that decide the runs, without paths. Empty: an earlier version wrote the result.
  std::string search = {};
  int64_t index = 1;
  int64_t count = 1;
  std::vector<FileIdentity> inputs = {};  // what the search reads, beside the files of Identity
  std::string unfinished = {};            // why some of its runs were not made or not judged
  // Only if there are several shards: the command of the whole search, and the working directory
  // and the word for cmapsim that this shard's commands have.
  std::string command = {};
  std::string directory = {};
  std::string program = {};
};

// What produced a result: the tested files, the versions of Linux and cmapsim, and the command.
struct Identity {
  std::vector<FileIdentity> files = {};
  std::string kernel;   // "Linux 6.1.0-18-amd64 x86_64"
  std::string version;  // of cmapsim
  std::string commit;   // of cmapsim's sources; empty: unknown
  std::string command;  // repeats the check; users can paste it into a shell
  ShardIdentity shard = {};

  // Returns the file with this role. Null: there is none.
  [[nodiscard]] const FileIdentity* Find(std::string_view role) const {
    for (const FileIdentity& file : files) {
      if (file.role == role) return &file;
    }
    return nullptr;
  }
};

// One line for each file, one for cmapsim and the kernel, one for the command. Further lines
// say if libcmap or corosync is newer than the known releases.
[[nodiscard]] std::string FormatIdentity(const Identity& identity);

}  // namespace report
}  // namespace cmapsim
