#include "sim/world/kernel/files/resolve.h"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>

#include "sim/world/kernel/devices/devices.h"
#include "sim/world/kernel/files/layer.h"
#include "sim/world/kernel/names.h"
#include "sim/world/kernel/proc/proc_names.h"
#include "sim/world/kernel/program.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/shared/mounts.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr size_t kLongestPath = 4000;  // leaves space for the root of a layer
constexpr int kMostLinks = 40;
constexpr char kNowhere[] = "/proc/none";

// Returns 0 and the target, -EINVAL for another kind of file, or -errno.
long ReadTarget(const char* name, Path& target) {
  const long size = Syscall(SYS_readlink, name, target.data(), kLongestPath);
  target.Cut(static_cast<size_t>(std::max(size, 0L)));
  return std::min(size, 0L);
}

// Turns Linux's path into the program's. Returns whether it was in the world's directory.
bool MakeProgramsName(Path& name) {
  const size_t before = name.size();
  name.Cut(static_cast<size_t>(ProgramsFileName(name.data(), static_cast<long>(before))));
  const bool was_of_world = name.size() != before;
  if (name.view() == "/") name.Cut(0);
  return was_of_world;
}

// Whether this is one of the links of /proc that lead out of it: /proc/PID/fd/N, cwd or root.
bool LeadsOutOfProc(std::string_view path) {
  return path.ends_with("/cwd") || path.ends_with("/root") ||
         path.substr(0, path.rfind('/')).ends_with("/fd");
}

// "/dev/shm" or kSpareDirectory if the path is below it, or else nothing.
std::string_view RingDirectoryAbove(std::string_view path) {
  for (const std::string_view directory : {std::string_view("/dev/shm"), kSpareDirectory}) {
    if (path.size() > directory.size() && IsBelow(path, directory)) return directory;
  }
  return {};
}

class Walk {
 public:
  Walk(const char* name, bool follows, FileEntry& entry)
      : given_(name),
        follows_(follows || given_.ends_with('/')),
        entry_(entry),
        path_(entry.path) {}

  long From(int directory) {
    if (!given_.starts_with('/')) {
      NameOfDescriptor(directory, path_);
      if (!path_.view().starts_with('/') || path_.view().ends_with(" (deleted)")) return 0;
      differs_ = MakeProgramsName(path_);
      differs_ = differs_ || IsBelow(path_.view(), "/proc");
      if (ProgramsProcName(path_.view(), target_) != nullptr) path_ = target_;
    }
    if (path_.size() + given_.size() > kLongestPath) return -ENAMETOOLONG;
    left_ << given_;
    SkipRingDirectory();
    for (std::string_view part; !(part = TakePart()).empty();) {
      if (const long error = Step(part); error != 0) return error;
    }
    // Nothing is looked up yet if the name is just the starting directory, or ends with "..".
    if (mount_ == nullptr) static_cast<void>(LookUpPath());
    if (missing_ != 0 && !mount_->is_own()) return missing_;
    Finish();
    return 0;
  }

 private:
  // A fast path for the many ring files of libqb: skips the directories that lead to them. None is
  // a link as long as the world has made no link, and has used no other directory.
  void SkipRingDirectory() {
    const std::string_view directory = RingDirectoryAbove(given_);
    const uint32_t used = TheSnapshot().used_directories | TheSnapshot().used_before;
    if (directory.empty() || (used & kUsedOtherDirectories) != 0 || TheFiles().changed_layer)
      return;
    const Mount& mount = MountOf(TheConfig().mounts, directory);
    if (!mount.is_own()) return;
    const std::string_view parent = given_.substr(0, given_.rfind('/'));
    const bool is_plain = !given_.ends_with('/') && given_.find("/.") == given_.npos &&
                          given_.find("//") == given_.npos &&
                          &MountOf(TheConfig().mounts, parent) == &mount;
    path_ << (is_plain ? parent : directory);
    // These calls need not know whether a ring file exists, so skip its last component too.
    constexpr std::array kCalls = {SYS_openat, SYS_mkdir, SYS_chmod, SYS_fchownat};
    entry_.is_ring = is_plain && given_.starts_with(kRingPrefix) &&
                     std::ranges::count(kCalls, Me().call) != 0 &&
                     &MountOf(TheConfig().mounts, given_) == &mount;
    if (entry_.is_ring) {
      path_ << given_.substr(parent.size());
      mount_ = &mount;
      entry_.place = FileEntry::kWorld;
    }
    at_ = path_.size();
    differs_ = true;
  }

  std::string_view TakePart() {
    const std::string_view left = left_.view();
    const size_t begin = std::min(left.find_first_not_of('/', at_), left.size());
    at_ = std::min(left.find('/', begin), left.size());
    return left.substr(begin, at_ - begin);
  }
  [[nodiscard]] bool IsLast() const {
    return left_.view().find_first_not_of('/', at_) == std::string_view::npos;
  }

  void GoUp() {
    path_.Cut(std::min(path_.view().rfind('/'), path_.size()));
    mount_ = nullptr;
  }

  long Step(std::string_view part) {
    if (part == ".") return 0;
    if (part == "..") {
      if (missing_ != 0) return missing_;
      GoUp();
      return 0;
    }
    path_ << "/" << part;
    const long found = LookUpPath();
    // Ignore the machine's files below a directory that the layer has removed.
    if (missing_ != 0 && mount_->is_layer()) return 0;
    const bool is_last = IsLast();
    if (found == 0 && (!is_last || follows_ || mount_->kind == Mount::kAlias)) return FollowLink();
    if (found == -ENOENT && !is_last) missing_ = found;  // a deeper mount may still exist
    if (mount_->is_own() || mount_->is_device()) missing_ = 0;
    // Ignore EACCES before the last component: Linux may still allow a relative name there.
    const bool fails = found != 0 && found != -EINVAL && found != -ENOENT;
    return fails && mount_->is_layer() && (found != -EACCES || is_last) ? found : 0;
  }

  long FollowLink() {
    const std::string_view rest = left_.view().substr(at_);
    if (++links_ > kMostLinks) return -ELOOP;
    if (path_.size() + target_.size() + rest.size() > kLongestPath) return -ENAMETOOLONG;
    GoUp();
    if (target_.view().starts_with('/')) path_.Cut(0);
    target_ << rest;
    left_.Cut(at_ = 0);
    left_ << target_.view();
    return 0;
  }

  const char* PathInWorld() {
    entry_.scratch.Cut(0);
    return (entry_.scratch << RootOf(*mount_, Me().node).view() << path_.view()).c_str();
  }

  // Finds the mount and the place of the path so far. Returns what ReadTarget does.
  long LookUpPath() {
    const Mount* const before = mount_;
    mount_ = &MountOf(TheConfig().mounts, path_.view());
    in_layer_ = in_layer_ || mount_ != before;
    entry_.place = FileEntry::kAbsent;
    if (mount_->kind == Mount::kHidden) return -ENOENT;
    if (mount_->kind == Mount::kProc) return LookUpInProc();
    if (mount_->is_device()) {
      entry_.place = FileEntry::kWorld;
      return -EINVAL;
    }
    if (mount_->kind == Mount::kAlias) {
      differs_ = true;
      target_.Cut(0);
      target_ << mount_->source.view();
      return 0;
    }
    if (mount_->is_own() || (mount_->is_layer() && in_layer_)) {
      const long found = ReadTarget(PathInWorld(), target_);
      in_layer_ = found != -ENOENT;
      if (in_layer_ || mount_->is_own()) {
        differs_ = true;
        const bool is_removed = found == 0 && target_.view() == kWhiteout;
        if (in_layer_) entry_.place = is_removed ? FileEntry::kRemoved : FileEntry::kWorld;
        return is_removed ? -ENOENT : found;
      }
      if (TheFiles().has_opaque && IsOpaque(DirectoryInWorld())) {
        differs_ = true;
        entry_.place = FileEntry::kRemoved;
        return -ENOENT;
      }
    }
    const long found = path_.size() == 0 ? -EINVAL : ReadTarget(path_.c_str(), target_);
    if (found == 0 || found == -EINVAL) entry_.place = FileEntry::kMachine;
    // The layer's directory may have replaced a file or a link of the machine.
    return (found == -ENOTDIR || found == -ELOOP) && LayerHasDirectory() ? -ENOENT : found;
  }

  // Linux's name, in the world's tree, of the directory that holds the last component.
  const char* DirectoryInWorld() {
    PathInWorld();
    entry_.scratch.Cut(entry_.scratch.view().rfind('/'));
    return entry_.scratch.c_str();
  }

  bool LayerHasDirectory() {
    struct stat status;
    return mount_->is_layer() && Syscall(SYS_lstat, DirectoryInWorld(), &status) == 0 &&
           S_ISDIR(status.st_mode);
  }

  // Linux's name of the path in /proc, or null if that is the same.
  const char* PathInProc() { return ProcFileName(path_.view(), entry_.scratch); }

  long LookUpInProc() {
    entry_.place = FileEntry::kMachine;
    const bool is_program = follows_ && path_.view().ends_with("/exe");
    if (!is_program && !LeadsOutOfProc(path_.view())) return -EINVAL;
    const char* const name = PathInProc();
    if (is_program) {
      // Use the world's record, because to Linux every process runs cmapsim's kernel.
      const int pid = ProcessFileOf(name != nullptr ? name : path_.view()).pid;
      const std::string_view program = pid == 0 ? "" : ProgramOf(pid);
      differs_ = true;
      target_.Cut(0);
      target_ << (program.empty() ? kNowhere : program);
      return 0;
    }
    if (ReadTarget(name != nullptr ? name : path_.c_str(), target_) != 0) return -EINVAL;
    // Linux follows the link itself if the target has no path, as a pipe or a removed file, or if
    // it is the last component and no layer can redirect it.
    const std::string_view target = target_.view();
    if (!target.starts_with('/') || target.ends_with(" (deleted)")) return -EINVAL;
    if (IsLast() && (IsPrivateToWorld(target) || !MountOf(TheConfig().mounts, target).is_layer() ||
                     IsKernelsDescriptor()))
      return -EINVAL;
    differs_ = true;
    MakeProgramsName(target_);
    if (ProgramsProcName(target_.view(), entry_.scratch) != nullptr) target_ = entry_.scratch;
    if (target_.size() == 0) target_ << "/";
    return 0;
  }

  [[nodiscard]] bool IsKernelsDescriptor() const {
    return path_.view().ends_with((Text<16>("/fd/") << uint64_t{kPreloadFd}).view());
  }

  void Finish() {
    entry_.mount = mount_;
    entry_.ends_with_dot = given_ == "." || given_.ends_with("/.");
    const bool is_in_world = mount_->is_own() || entry_.place == FileEntry::kWorld;
    if (mount_->is_own()) {
      const bool is_in_ring_directory = !RingDirectoryAbove(path_.view()).empty();
      TheSnapshot().used_directories |=
          is_in_ring_directory ? kUsedSharedMemory : kUsedOtherDirectories;
    }
    if (mount_->kind == Mount::kHidden || entry_.place == FileEntry::kRemoved) {
      entry_.name = kNowhere;
    } else if (mount_->is_device()) {
      entry_.name = (entry_.scratch = Path(FileOfDevice(*mount_).view())).c_str();
    } else if (const char* const name = mount_->kind == Mount::kProc ? PathInProc() : nullptr) {
      entry_.name = name;
    } else if (is_in_world || differs_) {
      entry_.scratch.Cut(0);
      if (is_in_world) entry_.scratch << RootOf(*mount_, Me().node).view();
      entry_.scratch << (path_.size() == 0 ? "/" : path_.view());
      // Keeps a trailing "/" or "/.", with which Linux demands a directory.
      for (const std::string_view end : {"/", "/."}) {
        if (given_.ends_with(end)) entry_.scratch << end;
      }
      entry_.name = entry_.scratch.c_str();
    }
  }

  const std::string_view given_;
  const bool follows_;
  FileEntry& entry_;
  Path& path_;
  Path left_;  // the components that are still to come, from `at_` on
  size_t at_ = 0;
  Path target_;
  const Mount* mount_ = nullptr;  // null: the path has not been looked at
  bool in_layer_ = true;          // the layer may have the next component
  bool differs_ = false;          // for Linux the given name may mean another file
  long missing_ = 0;              // the error of a directory on the way
  int links_ = 0;
};

}  // namespace

long Resolve(int directory, const char* name, bool follows, FileEntry& entry) {
  entry.path.Cut(0);
  entry.mount = nullptr;
  entry.place = FileEntry::kAbsent;
  entry.is_ring = false;
  entry.name = name;
  if (name == nullptr || name[0] == '\0') return 0;
  if (Preloaded().size() > 0 && std::string_view(name) == "/etc/ld.so.preload") {
    entry.name = kPreloadList.data();
    return 0;
  }
  return Walk(name, follows, entry).From(directory);
}

void ResolveOpened(int fd, FileEntry& entry) {
  NameOfDescriptor(fd, entry.scratch);
  entry.name = entry.scratch.c_str();
  entry.path.Cut(0);
  entry.path << entry.scratch.view();
  const bool has_name =
      entry.path.view().starts_with('/') && !entry.path.view().ends_with(" (deleted)");
  entry.place = MakeProgramsName(entry.path) ? FileEntry::kWorld : FileEntry::kMachine;
  entry.mount = has_name ? &MountOf(TheConfig().mounts, entry.path.view()) : nullptr;
}

const char* FileName(const char* name, Path& scratch) {
  FileEntry entry;
  if (Resolve(AT_FDCWD, name, /*follows=*/true, entry) != 0) return kNowhere;
  if (entry.name != entry.scratch.c_str()) return entry.name;
  scratch.Cut(0);
  return (scratch << entry.scratch.view()).c_str();
}

Text<64> DirectoryOfWorld() { return Text<64>("/dev/shm") << TheConfig().directory.view(); }

Text<64> RootOf(const Mount& mount, int node) {
  Text<64> root = DirectoryOfWorld();
  return mount.kind == Mount::kSharedLayer ? root << kSharedLayerName
                                           : root << "/" << static_cast<uint64_t>(node);
}

bool IsPrivateToWorld(std::string_view name) {
  return IsBelow(name, DirectoryOfWorld().view()) || name.starts_with("/memfd:") ||
         name.starts_with("/dev/zero");
}

long ProgramsFileName(char* name, long size) {
  const std::string_view given(name, static_cast<size_t>(std::max(size, 0L)));
  const Text<64> directory = DirectoryOfWorld();
  if (!IsBelow(given, directory.view()) || given.size() == directory.size()) return size;
  const size_t root = given.find('/', directory.size() + 1);
  if (root == given.npos) return 1;  // keeps only the leading "/"
  std::memmove(name, name + root, given.size() - root);
  return size - static_cast<long>(root);
}

void NameOfDescriptor(long fd, Path& name) {
  constexpr size_t kCapacity = 4095;
  const long size =
      fd == AT_FDCWD ? Syscall(SYS_getcwd, name.data(), kCapacity) - 1
                     : Syscall(SYS_readlink, LinkOfDescriptor(fd).c_str(), name.data(), kCapacity);
  name.Cut(static_cast<size_t>(std::max(size, 0L)));
}

}  // namespace kernel
}  // namespace cmapsim
