// Saves a file of the machine before a program of a search changes it (saved_file.h). If that is
// not possible, the world ends, and the file stays as it is.
//
// Names are Linux's, and begin at the directory `folder`, as for openat(2).
#pragma once

namespace cmapsim {
inline namespace kernel {

// The program will write to what the name leads to, or create it.
void SaveContent(int folder, const char* name);
// It will change the permissions of what the name leads to.
void SavePermissions(int folder, const char* name);
// It will remove this entry of a directory, or create it.
void SaveBeforeRemoval(int folder, const char* name);
void SaveBeforeCreation(int folder, const char* name);
// `flags`: those of renameat2(2). Returns 0, or the -errno of a file system that cannot do this.
[[nodiscard]] long SaveBeforeRename(int from_folder, const char* from, int to_folder,
                                    const char* to, int flags);

}  // namespace kernel
}  // namespace cmapsim
