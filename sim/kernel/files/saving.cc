#include "sim/kernel/files/saving.h"

#include <fcntl.h>
#include <linux/fs.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <string_view>

#include "sim/kernel/files/files.h"
#include "sim/kernel/log.h"
#include "sim/kernel/names.h"
#include "sim/kernel/scheduler.h"
#include "sim/kernel/shared/memory.h"
#include "sim/kernel/shared/saved_file.h"
#include "sim/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// An entry of a directory of the machine.
struct Entry {
  Path path;  // absolute, and no directory in it is a symbolic link
  bool exists = false;
  struct stat status = {};
};

[[noreturn]] void CannotSave(std::string_view path, std::string_view why) {
  Path reason("the program is about to change ");
  reason << path << ", which could not be restored after the run: " << why
         << "; the file is as it was: give the program one of its own";
  GiveUp(reason.view());
}

bool NameOfOpened(int folder, const char* name, const char* shown, Path& path) {
  const long fd = Syscall(SYS_openat, folder, name, O_PATH | O_CLOEXEC);
  if (fd == -EMFILE) CannotSave(shown, "the program has left no descriptor to save it with");
  if (fd < 0) return false;
  NameOfDescriptor(fd, path);
  Syscall(SYS_close, fd);
  return true;
}

// `follows`: a symbolic link stands for its target. Returns false if there is nothing to save.
bool FindEntry(int folder, const char* name, bool follows, Entry& entry) {
  if (!TheProgram().takes_notes || !Me().of_program || name == nullptr) return false;
  if (IsOfWorld(name) || std::string_view(name) == "/dev/null") return false;
  std::string_view given = name;
  while (given.size() > 1 && given.ends_with('/')) given.remove_suffix(1);
  if (!follows || !NameOfOpened(folder, name, name, entry.path)) {
    const size_t last = given.rfind('/') + 1;
    if (!NameOfOpened(folder, (Path(given.substr(0, last)) << ".").c_str(), name, entry.path)) {
      return false;
    }
    entry.path << (entry.path.view() == "/" ? "" : "/") << given.substr(last);
  }
  const std::string_view path = entry.path.view();
  if (!path.starts_with('/') || path.starts_with("/proc/") || path.starts_with("/sys/") ||
      IsOfWorld(path) || path.find("/__pycache__") != path.npos) {
    return false;
  }
  const long error = Syscall(SYS_lstat, entry.path.c_str(), &entry.status);
  entry.exists = error == 0;
  return entry.exists || (error == -ENOENT && !path.ends_with(" (deleted)"));
}

bool MayWrite(const char* path) {
  const long error = Syscall(SYS_faccessat2, AT_FDCWD, path, W_OK, AT_EACCESS);
  return error != -EACCES && error != -EROFS;
}

// It ends with a slash.
Path DirectoryOf(const Entry& entry) {
  return Path(entry.path.view().substr(0, entry.path.view().rfind('/') + 1));
}

bool MayChangeDirectoryOf(const Entry& entry) { return MayWrite(DirectoryOf(entry).c_str()); }

// Empty: it is no symbolic link.
Path TargetOf(const Entry& entry) {
  constexpr size_t kRoom = 4095;
  Path target;
  const long size = Syscall(SYS_readlink, entry.path.c_str(), target.data(), kRoom);
  target.Cut(static_cast<size_t>(std::max(size, 0L)));
  return target;
}

uint64_t HashOf(const Entry& entry) { return Hash(1, entry.path.c_str(), entry.path.size()); }

bool IsSaved(const Entry& entry) {
  const ProgramState& state = TheProgram();
  const auto end = state.saved.begin() + state.saved_paths;
  return std::find(state.saved.begin(), end, HashOf(entry)) != end;
}

bool Append(const void* bytes, uint64_t size) {
  return Syscall(SYS_write, kSavedFd, bytes, size) == static_cast<long>(size);
}

void AppendContent(const Entry& entry) {
  const long fd = Syscall(SYS_open, entry.path.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) CannotSave(entry.path.view(), "it cannot be read");
  for (long left = entry.status.st_size; left > 0;) {
    const long copied = Syscall(SYS_sendfile, kSavedFd, fd, nullptr, left);
    if (copied <= 0) CannotSave(entry.path.view(), "it cannot be copied into memory");
    left -= copied;
  }
  Syscall(SYS_close, fd);
}

// A record that is not complete is the last one, and the command ignores it.
void AppendRecord(SavedFile::Kind kind, const Entry& entry, std::string_view text) {
  ProgramState& state = TheProgram();
  const bool copies = kind == SavedFile::kPresent && S_ISREG(entry.status.st_mode);
  const SavedFile record = {kind, entry.path.size(),
                            copies ? static_cast<uint64_t>(entry.status.st_size) : text.size(),
                            entry.status};
  const auto used = static_cast<uint64_t>(Syscall(SYS_lseek, kSavedFd, 0, SEEK_END));
  if (used + record.content_size > kMostSavedBytes) {
    CannotSave(entry.path.view(), "a run may change files of at most 1 GiB in all");
  }
  state.has_saved = true;
  if (!Append(&record, sizeof record) || !Append(entry.path.c_str(), entry.path.size()) ||
      !Append(text.data(), text.size())) {
    CannotSave(entry.path.view(), "there is no memory for a copy");
  }
  if (copies) AppendContent(entry);
  if (!state.runs_alone) GiveUp("the program changes files while other runs read them");
}

// Directories and symbolic links decide where other paths lead, and who may use them.
bool LeadsToOthers(const Entry& entry) {
  return entry.exists && (S_ISDIR(entry.status.st_mode) || S_ISLNK(entry.status.st_mode));
}

// The records of a path are undone among those of all others. So one record is enough only for as
// long as no directory or link changes. `may_lead`: the entry may become one.
void SaveEntry(const Entry& entry, bool may_lead = false) {
  ProgramState& state = TheProgram();
  if (may_lead || LeadsToOthers(entry)) state.saved_paths = 0;
  if (IsSaved(entry)) return;
  const Path target = TargetOf(entry);
  AppendRecord(entry.exists ? SavedFile::kPresent : SavedFile::kAbsent, entry, target.view());
  if (state.saved_paths < state.saved.size()) state.saved[state.saved_paths++] = HashOf(entry);
}

// A file is restored by its name. If the run has changed one that had other names, too, that name
// must stay.
void KeepNameOfChangedFile(const Entry& entry) {
  const struct stat& now = entry.status;
  if (!entry.exists || !S_ISREG(now.st_mode) || now.st_nlink == 1) return;
  SavedFile record = {};
  for (uint64_t at = 0; Syscall(SYS_pread64, kSavedFd, &record, sizeof record, at) == sizeof record;
       at += sizeof record + record.path_size + record.content_size) {
    const struct stat& before = record.status;
    if (record.kind != SavedFile::kPresent || before.st_ino != now.st_ino ||
        before.st_dev != now.st_dev) {
      continue;
    }
    const bool changed = before.st_mtim.tv_sec != now.st_mtim.tv_sec ||
                         before.st_mtim.tv_nsec != now.st_mtim.tv_nsec;
    if (changed && before.st_nlink > 1)
      CannotSave(entry.path.view(), "it has changed, and has hard links");
    return;
  }
}

}  // namespace

void SaveContent(int folder, const char* name) {
  Entry entry;
  if (!FindEntry(folder, name, /*follows=*/true, entry)) return;
  // A symbolic link whose target is not there yet.
  constexpr int kMostLinks = 40;
  for (int i = 0; i < kMostLinks && entry.exists && S_ISLNK(entry.status.st_mode); ++i) {
    const Path target = TargetOf(entry);
    Path next = target.view().starts_with('/') ? Path() : DirectoryOf(entry);
    if (!FindEntry(AT_FDCWD, (next << target.view()).c_str(), /*follows=*/false, entry)) return;
  }
  const bool changes = entry.exists ? S_ISREG(entry.status.st_mode) && MayWrite(entry.path.c_str())
                                    : MayChangeDirectoryOf(entry);
  if (changes) SaveEntry(entry);
}

void SavePermissions(int folder, const char* name) {
  Entry entry;
  if (FindEntry(folder, name, /*follows=*/true, entry) && entry.exists) SaveEntry(entry);
}

void SaveBeforeRemoval(int folder, const char* name) {
  Entry entry;
  if (!FindEntry(folder, name, /*follows=*/false, entry)) return;
  if (!entry.exists || !MayChangeDirectoryOf(entry)) return;
  KeepNameOfChangedFile(entry);
  SaveEntry(entry);
}

void SaveBeforeCreation(int folder, const char* name) {
  Entry entry;
  if (!FindEntry(folder, name, /*follows=*/false, entry)) return;
  if (!entry.exists && MayChangeDirectoryOf(entry)) SaveEntry(entry, /*may_lead=*/true);
}

long SaveBeforeRename(int from_folder, const char* from, int to_folder, const char* to, int flags) {
  Entry source;
  Entry target;
  const bool leaves = FindEntry(from_folder, from, /*follows=*/false, source);
  const bool comes = FindEntry(to_folder, to, /*follows=*/false, target);
  if (leaves && (!source.exists || !MayChangeDirectoryOf(source))) return 0;
  const bool moves_tree = leaves && S_ISDIR(source.status.st_mode);
  const bool exchanges = (flags & RENAME_EXCHANGE) != 0;
  if (exchanges && (moves_tree || (comes && S_ISDIR(target.status.st_mode)))) return -EINVAL;
  if (moves_tree && IsOfWorld(target.path.view())) return -EXDEV;
  if (comes) {
    KeepNameOfChangedFile(target);
    SaveEntry(target, /*may_lead=*/!leaves || LeadsToOthers(source));
  }
  if (!leaves) return 0;
  const bool is_plain = !LeadsToOthers(source) && source.status.st_nlink == 1;
  if (!comes || exchanges || (is_plain && IsSaved(source))) {
    KeepNameOfChangedFile(source);
    SaveEntry(source);
    return 0;
  }
  // It is renamed back, and so stays the same file. Until then the saved paths name other files.
  AppendRecord(SavedFile::kRenamed, source, target.path.view());
  TheProgram().saved_paths = 0;
  return 0;
}

}  // namespace kernel
}  // namespace cmapsim
