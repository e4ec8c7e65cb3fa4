// What a search needs to undo the changes that a run makes to the machine's files. Before each
// change the kernel appends a record to the descriptor kSavedFd (saving.h). After the
// run the command applies the records, from the last to the first.
#pragma once

#include <sys/stat.h>

#include <cstdint>

namespace cmapsim {
inline namespace kernel {

// The path and the content follow it.
struct SavedFile {
  enum Kind : uint64_t {
    kAbsent,   // nothing had this path
    kPresent,  // the content is that of a regular file, or the target of a symbolic link
    kRenamed,  // the content is the path that the file gets
  };
  Kind kind;
  uint64_t path_size;
  uint64_t content_size;
  struct stat status;  // of kPresent
};

// Of all records of one run. They are in memory.
inline constexpr uint64_t kMostSavedBytes = uint64_t{1} << 30;

}  // namespace kernel
}  // namespace cmapsim
