// Calls that create, rename, remove or shorten files, or change their permissions. In a search the
// files are saved first.
#include <fcntl.h>

#include "sim/kernel/calls/calls.h"
#include "sim/kernel/files/files.h"
#include "sim/kernel/files/saving.h"
#include "sim/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// The argument with the name that the call creates, removes or changes.
int ChangedName(long number) {
  switch (number) {
    case SYS_link:
    case SYS_symlink:
    case SYS_mkdirat:
    case SYS_mknodat:
    case SYS_unlinkat:
    case SYS_fchmodat:
      return 1;
    case SYS_symlinkat:
      return 2;
    case SYS_linkat:
      return 3;
    default:
      return 0;
  }
}

void SaveOpened(void (*save)(int folder, const char* name), int fd) {
  if (!TheProgram().takes_notes) return;
  Path name;
  NameOfDescriptor(fd, name);
  if (name.view().starts_with('/')) save(AT_FDCWD, name.c_str());
}

long PassAfter(void (*save)(int folder, const char* name), const Call& call) {
  const int argument = ChangedName(call.number);
  save(call.FolderOf(argument), call.Pointer<const char>(argument));
  return call.Pass();
}

}  // namespace

long MakeEntry(Call& call) { return PassAfter(&SaveBeforeCreation, call); }
long RemoveEntry(Call& call) { return PassAfter(&SaveBeforeRemoval, call); }
long SetPermissions(Call& call) { return PassAfter(&SavePermissions, call); }
long Truncate(Call& call) { return PassAfter(&SaveContent, call); }

// The file can then be changed by its new name.
long MakeLink(Call& call) {
  const int file = call.number == SYS_link ? 0 : 1;
  SaveContent(call.FolderOf(file), call.Pointer<const char>(file));
  return MakeEntry(call);
}

// A file that is opened to append to it is not saved then.
long TruncateOpened(Call& call) {
  if (TheProgram().takes_notes && (Syscall(SYS_fcntl, call.Int(0), F_GETFL) & O_APPEND) != 0) {
    SaveOpened(&SaveContent, call.Int(0));
  }
  return call.Pass();
}

long SetPermissionsOfOpened(Call& call) {
  SaveOpened(&SavePermissions, call.Int(0));
  return call.Pass();
}

long Rename(Call& call) {
  const int from = call.number == SYS_rename ? 0 : 1;
  const int to = call.number == SYS_rename ? 1 : 3;
  NoteWriting(call.FolderOf(to), call.Pointer<const char>(to), /*replaces=*/true);
  const long error = SaveBeforeRename(call.FolderOf(from), call.Pointer<const char>(from),
                                      call.FolderOf(to), call.Pointer<const char>(to),
                                      call.number == SYS_renameat2 ? call.Int(4) : 0);
  return error != 0 ? error : call.Pass();
}

}  // namespace kernel
}  // namespace cmapsim
