// A write to a shared mapping changes its file without any system call, so no watch sees it.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>
#include <vector>

namespace cmapsim {
inline namespace fuzz {

struct FileMapping {
  uintptr_t begin = 0;
  uintptr_t end = 0;
  int protection = 0;
  bool is_shared = false;
  off_t offset = 0;
  std::string path;
};

// Replaces each shared mapping of a real file, such as one of a constructor, by a private one.
// Returns these mappings.
std::vector<FileMapping> MakeFileMappingsPrivate();
// Undoes what an input has done to such a mapping: writes, mprotect(2), mremap(2) and munmap(2).
void RestoreFileMapping(const FileMapping& mapping);

}  // namespace fuzz
}  // namespace cmapsim
