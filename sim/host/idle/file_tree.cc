#include "sim/host/idle/file_tree.h"

#include <sys/sysmacros.h>

#include <algorithm>
#include <climits>
#include <filesystem>
#include <utility>

#include "sim/core/text.h"
#include "sim/host/calls/carry_out.h"
#include "sim/host/idle/idle_calls.h"
#include "sim/host/idle/open_files.h"

namespace cmapsim {
inline namespace host {
namespace {

constexpr std::string_view kOwnDescriptors = "/proc/self/fd";
constexpr std::string_view kSysrqTrigger = "/proc/sysrq-trigger";

bool IsNumeral(std::string_view name) {
  return !name.empty() && name.size() < 10 && name.find_first_not_of("0123456789") == name.npos;
}

// Whether the path is hidden from the program: the directories of other processes in /proc, and the
// files of real libqb connections in /dev/shm.
bool IsHiddenPath(std::string_view path) {
  return path.starts_with("/dev/shm/qb-") ||
         (path.starts_with("/proc/") && IsNumeral(path.substr(6)) && path != "/proc/1");
}

// The first page, which is all that most files of /proc and /sys have.
std::string ReadFirstPage(const std::string& path) {
  std::string text(4096, '\0');
  const int fd = Real().openat(AT_FDCWD, path.c_str(), O_RDONLY | O_NONBLOCK);
  text.resize(static_cast<size_t>(std::max<ssize_t>(Real().read(fd, text.data(), text.size()), 0)));
  Real().close(fd);
  return text;
}

// An ordinary user cannot make a device. So a regular file among the given files of /dev stands for
// one, and may hold its numbers as "MAJOR:MINOR".
void MakeGivenDevice(PathEntry& entry) {
  unsigned major_number = 0;
  unsigned minor_number = 0;
  // NOLINTNEXTLINE(cert-err34-c): the numbers are optional
  std::sscanf(ReadFirstPage(entry.real_path).c_str(), "%u:%u", &major_number, &minor_number);
  entry.real_status.st_mode = S_IFCHR | 0660;
  entry.real_status.st_rdev = makedev(major_number, minor_number);
  entry.real_status.st_size = 0;
}

PathEntry EntryWithError(int error) {
  PathEntry entry;
  entry.error = error;
  return entry;
}

bool IsRemoved(const PathEntry& entry) { return entry.inode && entry.status().st_nlink == 0; }

}  // namespace

void FileTree::Reset() {
  changed_.clear();
  copies_.clear();
  really_opened.clear();
  really_mapped.clear();
  seen_given_.clear();
  real_directories_.clear();
  working_directory_ = EntryWithError(-ENOENT);
  real_directory_.clear();
  next_number_ = 0;
  umask = S_IWGRP | S_IWOTH;  // as in the overlay in which `run` repeats a finding
}

timespec FileTree::Now() const { return ToTimespec(host_.time().RealtimeStart() + host_.Now()); }

// Finding -----------------------------------------------------------------------------------------

PathEntry& FileTree::Refresh(PathEntry& entry) const {
  if (entry.inode || entry.error != 0) return entry;
  if (const auto copy = copies_.find(IdOf(entry.real_status)); copy != copies_.end())
    entry.inode = copy->second;
  return entry;
}

PathEntry FileTree::Root() const {
  static struct stat status = {};
  if (status.st_mode == 0) Real().fstatat(AT_FDCWD, "/", &status, 0);
  PathEntry root;
  root.real_path = "/";
  root.real_status = status;
  root.is_given = !host_.surroundings().given_files.empty();
  return Refresh(root);
}

const PathEntry& FileTree::working_directory() {
  if (working_directory_.error == 0) return Refresh(working_directory_);
  std::array<char, PATH_MAX> path;
  if (getcwd(path.data(), path.size()) == nullptr) return working_directory_;
  working_directory_ = Root();
  if (path[1] != '\0') working_directory_.path = real_directory_ = path.data();
  working_directory_.real_path = ".";
  working_directory_.inode = nullptr;
  Real().fstatat(AT_FDCWD, ".", &working_directory_.real_status, 0);
  return Refresh(working_directory_);
}

int FileTree::ChangeDirectory(PathEntry entry) {
  if (entry.error != 0 || !entry.Is(S_IFDIR)) return entry.error != 0 ? entry.error : -ENOTDIR;
  if (const int error = Check(entry, X_OK)) return error;
  static_cast<void>(working_directory());  // RealPathOf needs the real one
  working_directory_ = std::move(entry);
  return 0;
}

// Returns the path to pass to Linux. It is relative if it lies below the real working directory,
// because the user may lack the right to search the directories above that.
std::string FileTree::RealPathOf(const std::string& path) const {
  const size_t size = real_directory_.size();
  const bool is_within = path.starts_with(real_directory_) && (path[size] == '/' || !path[size]);
  return size > 0 && is_within ? "." + path.substr(size) : path.empty() ? "/" : path;
}

// Every path passes through the same few directories, and the program cannot change the real ones.
// So Linux is asked about a directory only once between two resets.
bool FileTree::StatReal(PathEntry& entry, std::string real_path) {
  entry.real_path = std::move(real_path);
  if (const auto known = real_directories_.find(entry.real_path);
      known != real_directories_.end()) {
    entry.real_status = known->second;
    return true;
  }
  // /proc/self is treated as a directory, because the link's target would reveal the real pid.
  const int flags = entry.path == "/proc/self" ? 0 : AT_SYMLINK_NOFOLLOW;
  if (Real().fstatat(AT_FDCWD, entry.real_path.c_str(), &entry.real_status, flags) != 0)
    return false;
  // Threads come and go in /proc/self/task.
  if (S_ISDIR(entry.real_status.st_mode) && !entry.IsBelow("/proc/self"))
    real_directories_.emplace(entry.real_path, entry.real_status);
  return true;
}

// A file in a directory that the user cannot search counts as missing.
bool FileTree::FindReal(PathEntry& entry, bool may_be_given) {
  entry.is_given = may_be_given && StatReal(entry, host_.surroundings().given_files + entry.path);
  if (entry.is_given && entry.Is(S_IFREG) && entry.IsBelow("/dev") && !entry.IsBelow("/dev/shm"))
    MakeGivenDevice(entry);
  if (entry.is_given || (!IsHiddenPath(entry.path) && StatReal(entry, RealPathOf(entry.path))))
    return true;
  // A cluster's node has /dev/watchdog and /proc/sysrq-trigger, so they exist here even if the real
  // machine lacks them.
  const bool is_watchdog = entry.path == "/dev/watchdog";
  entry.real_status.st_mode = is_watchdog ? S_IFCHR | 0600 : S_IFREG | 0200;
  entry.real_status.st_ino = is_watchdog ? 1 : 2;
  entry.real_status.st_nlink = 1;
  entry.real_status.st_rdev = is_watchdog ? makedev(10, 130) : 0;
  return is_watchdog || entry.path == kSysrqTrigger;
}

PathEntry FileTree::Child(const PathEntry& directory, std::string_view name) {
  if (IsRemoved(directory)) return EntryWithError(-ENOENT);
  if (name.size() > NAME_MAX) return EntryWithError(-ENAMETOOLONG);
  if (directory.path == "/proc" && IsNumeral(name)) {
    const int process = std::stoi(std::string(name));
    if (process == kClientPid || process == Real().getpid()) name = "self";
  }
  PathEntry entry;
  entry.path.append(directory.path).append("/").append(name);
  entry.directory = directory.inode;
  entry.real_directory_status = directory.real_status;
  if (const auto changed = changed_.find(entry.path); changed != changed_.end()) {
    entry.inode = changed->second;
    entry.is_free = entry.inode == nullptr;
    entry.is_given = directory.is_given;
  } else if (directory.path == kOwnDescriptors) {
    entry.descriptor = IsNumeral(name) ? std::stoi(std::string(name)) : -1;
    if (!host_.descriptors().IsOpen(entry.descriptor)) return EntryWithError(-ENOENT);
    entry.real_status.st_mode = S_IFLNK | S_IRWXU;
  } else {
    entry.is_free =
        (directory.inode && directory.inode->is_new) || !FindReal(entry, directory.is_given);
  }
  if (entry.is_free) entry.error = -ENOENT;
  Refresh(entry);
  return entry;
}

PathEntry FileTree::FollowDescriptor(PathEntry link) {
  if (const PathEntry* const entry = EntryOfDescriptor(host_, link.descriptor)) return *entry;
  StatDescriptor(host_, link.descriptor, &link.real_status);
  if (link.Is(S_IFDIR))
    host_.NeedWorld("a path relative to a directory that was opened before the run");
  return link;
}

PathEntry FileTree::Walk(PathEntry from, std::string rest, Links links) {
  constexpr int kMostLinks = 40;
  int followed = 0;
  for (size_t at = 0; at < rest.size();) {
    if (from.error != 0) return EntryWithError(from.error);
    if (!from.Is(S_IFDIR)) return EntryWithError(-ENOTDIR);
    const size_t end = std::min(rest.find('/', at), rest.size());
    const std::string_view name = std::string_view(rest).substr(at, end - at);
    at = std::max(end, at + 1);
    if (name.empty()) continue;
    if (const int error = CheckInode(from.inode.get(), X_OK)) return EntryWithError(error);
    if (name == ".") continue;
    if (name == ".." && IsRemoved(from)) host_.NeedWorld("the parent of a removed directory");
    if (name == "..") {
      rest.replace(0, end, from.path.substr(0, from.path.rfind('/')));
      from = Root();
      at = 0;
      continue;
    }
    PathEntry next = Child(from, name);
    if (next.is_free && rest.find_first_not_of('/', end) == rest.npos) return next;
    if (next.error != 0 || !next.Is(S_IFLNK) || (end == rest.size() && links == Links::kKeepLast)) {
      from = std::move(next);
      continue;
    }
    if (next.descriptor >= 0) {
      from = FollowDescriptor(std::move(next));
      continue;
    }
    if (++followed > kMostLinks) return EntryWithError(-ELOOP);
    rest.replace(0, end, TargetOf(next));
    if (rest.starts_with('/')) from = Root();
    at = 0;
  }
  return from;
}

PathEntry FileTree::Find(int directory, const char* path, Links links) {
  if (IsEmptyPath(path)) return EntryWithError(IsNullPath(path) ? -EFAULT : -ENOENT);
  std::string whole = path;
  if (whole.size() >= PATH_MAX) return EntryWithError(-ENAMETOOLONG);
  const bool has_base = path[0] != '/' && directory != AT_FDCWD;
  if (has_base && !host_.descriptors().IsOpen(directory)) return EntryWithError(-EBADF);
  if (const auto* const of_service = host_.descriptors().FindAs<OpenDirectory>(directory);
      has_base && of_service != nullptr)
    whole.insert(0, of_service->path() + "/");
  PathEntry from = whole[0] == '/' ? Root() : has_base ? PathEntry() : working_directory();
  if (has_base && whole[0] != '/') {
    from.descriptor = directory;
    from = FollowDescriptor(std::move(from));
  }
  PathEntry entry = Walk(std::move(from), std::move(whole), links);
  if (entry.error == 0 && !entry.inode && entry.is_given && entry.real_path.size() > 1 &&
      seen_given_.insert(entry.path).second)
    host_.pretended().Note(Pretence::kGivenFile);
  return entry;
}

PathEntry FileTree::FindName(int directory, const char* path) {
  if (IsEmptyPath(path)) return Find(directory, path, Links::kKeepLast);
  std::string name = path;
  name.erase(std::max<size_t>(name.find_last_not_of('/') + 1, 1));
  PathEntry entry = Find(directory, name.c_str(), Links::kKeepLast);
  entry.end = BaseNameOf(name) == "."    ? PathEnd::kDot
              : BaseNameOf(name) == ".." ? PathEnd::kDotDot
              : name != path             ? PathEnd::kSlash
                                         : PathEnd::kName;
  return entry;
}

std::string FileTree::TargetOf(const PathEntry& link) {
  std::error_code error;
  if (link.inode) return link.inode->link_target;
  if (link.descriptor < 0) return std::filesystem::read_symlink(link.real_path, error).string();
  const PathEntry file = FollowDescriptor(link);
  if (file.descriptor >= 0 && (file.Is(S_IFIFO) || file.Is(S_IFSOCK)))
    return (file.Is(S_IFIFO) ? "pipe:[" : "socket:[") + std::to_string(file.descriptor) + "]";
  std::string path = file.path.empty() ? "/" : file.path;
  if (IdOf(Find(AT_FDCWD, path.c_str(), Links::kKeepLast).status()) != IdOf(file.status()))
    host_.NeedWorld("the path of an open file that was renamed or deleted");
  return path;
}

std::map<std::string, uint8_t> FileTree::List(const PathEntry& directory) {
  std::map<std::string, uint8_t> names;
  const std::string prefix = directory.path + "/";
  const auto add_real = [&](const std::string& path) {
    DIR* const stream = Real().opendir(path.c_str());
    if (stream == nullptr) return;
    while (const dirent* const each = Real().readdir(stream)) {
      if (!IsHiddenPath(prefix + each->d_name)) names[each->d_name] = each->d_type;
    }
    Real().closedir(stream);
  };
  if (directory.path == kOwnDescriptors) {
    for (const int fd : host_.descriptors().Numbers()) names[std::to_string(fd)] = DT_LNK;
  } else if (!directory.inode || !directory.inode->is_new) {
    add_real(RealPathOf(directory.path));
    if (directory.is_given) add_real(host_.surroundings().given_files + prefix);
  }
  if (directory.path == "/proc") names[std::to_string(kClientPid)] = DT_DIR;
  for (auto each = changed_.lower_bound(prefix);
       each != changed_.end() && each->first.starts_with(prefix); ++each) {
    const std::string name = each->first.substr(prefix.size());
    names.erase(name);
    if (each->second && name.find('/') == name.npos)
      names[name] = IFTODT(each->second->status.st_mode);
  }
  names.erase(".");
  names.erase("..");
  return names;
}

// Only the modes that the program has given to its own files count.
int FileTree::CheckInode(const Inode* inode, int access) const {
  if (inode == nullptr) return 0;
  const mode_t mode = inode->status.st_mode;
  if ((access & X_OK) != 0 && !S_ISDIR(mode) && (mode & 0111) == 0) return -EACCES;
  if (!inode->has_own_mode) return 0;
  return (access & ~(mode >> 6)) == 0 || host_.surroundings().user() == 0 ? 0 : -EACCES;
}

int FileTree::Check(const PathEntry& entry, int access) const {
  if (entry.error != 0) return entry.error;
  if (entry.inode) return CheckInode(entry.inode.get(), access);
  if (!entry.Is(S_IFREG) || entry.descriptor >= 0 || (access & ~W_OK) == 0) return 0;
  // Writing needs no permission on the real file, because it changes a copy in memory. If the user
  // cannot read the real file, that copy begins empty.
  if ((access & W_OK) != 0) access &= ~(R_OK | W_OK);
  return Real().faccessat(AT_FDCWD, entry.real_path.c_str(), access, 0) == 0 ? 0 : -errno;
}

// Changing ----------------------------------------------------------------------------------------

std::shared_ptr<Inode> FileTree::MakeInode(mode_t mode) {
  constexpr dev_t kDeviceOfMemory = 0xfffff;
  if (used_ + kSpaceOfInode > kMemoryFileSpace) return nullptr;
  struct stat status = {};
  status.st_dev = kDeviceOfMemory;
  status.st_ino = ++next_number_;
  status.st_mode = S_ISLNK(mode) ? mode : mode & ~umask;
  status.st_uid = host_.surroundings().user();
  status.st_gid = host_.surroundings().group();
  status.st_blksize = 4096;
  status.st_atim = status.st_mtim = status.st_ctim = Now();
  if (!S_ISSOCK(mode))
    host_.pretended().Note(S_ISDIR(mode) ? Pretence::kDirectory : Pretence::kFile);
  auto inode = std::make_shared<Inode>(status, used_);
  inode->is_new = inode->has_own_mode = true;
  return inode;
}

void FileTree::SetName(const PathEntry& entry, std::shared_ptr<Inode> inode) {
  std::shared_ptr<Inode> directory = entry.directory;
  if (!directory) {
    std::shared_ptr<Inode>& copy = copies_[IdOf(entry.real_directory_status)];
    if (!copy) copy = std::make_shared<Inode>(entry.real_directory_status, used_);
    directory = copy;
  }
  const auto count = [&](Inode* of, int change) {
    if (of == nullptr) return;
    const bool is_directory = S_ISDIR(of->status.st_mode);
    of->status.st_nlink += is_directory ? 2 * change : change;
    of->status.st_ctim = Now();
    // On some file systems a directory always has one link.
    if (nlink_t& links = directory->status.st_nlink; is_directory && links > 1)
      links = std::max<nlink_t>(links + change, 2);
  };
  count(entry.inode.get(), -1);
  count(inode.get(), +1);
  directory->status.st_mtim = directory->status.st_ctim = Now();
  // A removed name normally stays in changed_, to hide the real file of that name. Erase the name
  // if the program has made its directory, which then has no real files to hide.
  if (!inode && directory->is_new) return void(changed_.erase(entry.path));
  changed_[entry.path] = std::move(inode);
}

int FileTree::CheckNewName(const PathEntry& entry, bool is_directory) const {
  if (!entry.is_free) return entry.error != 0 ? entry.error : -EEXIST;
  if (entry.end == PathEnd::kSlash && !is_directory) return -ENOENT;
  return CheckInode(entry.directory.get(), W_OK);
}

int FileTree::Create(PathEntry& entry, mode_t mode) {
  if (const int error = CheckNewName(entry, S_ISDIR(mode))) return error;
  const std::shared_ptr<Inode> inode = MakeInode(mode);
  if (inode == nullptr) return -ENOSPC;
  SetName(entry, inode);
  entry.inode = inode;
  entry.is_free = false;
  entry.error = 0;
  return 0;
}

Inode& FileTree::CopyToMemory(PathEntry& entry) {
  if (Refresh(entry).inode) return *entry.inode;
  if (entry.descriptor >= 0)
    host_.NeedWorld("a change to the attributes of a pipe, a memfd or an inherited file");
  const auto inode = std::make_shared<Inode>(entry.real_status, used_);
  inode->reboots = entry.path == kSysrqTrigger;
  if (entry.Is(S_IFLNK)) inode->link_target = TargetOf(entry);
  if (entry.Is(S_IFREG) && !inode->reboots && Check(entry, R_OK) == 0) {
    // Read a file in /proc or /sys at once, because stat(2) does not give its true size.
    const bool is_of_kernel = !entry.is_given && (entry.IsBelow("/proc") || entry.IsBelow("/sys"));
    if (is_of_kernel) {
      inode->Write(ReadFirstPage(entry.real_path), 0);
    } else {
      inode->LoadLazilyFrom(entry.real_path, entry.real_status.st_size);
    }
  }
  host_.pretended().Note(entry.Is(S_IFDIR) ? Pretence::kDirectory : Pretence::kFile);
  entry.inode = copies_[IdOf(entry.real_status)] = inode;
  if (!entry.Is(S_IFREG)) return *inode;
  // Keep it under its name too, because a file in /proc may get another inode number at any time.
  changed_[entry.path] = inode;
  RedirectReadersToCopy(host_, entry);
  return *inode;
}

int FileTree::Truncate(Inode& inode, off_t size) const {
  if (size > inode.status.st_size) RequireSizeWithinLimit(host_, size);
  if (really_mapped.contains(IdOf(inode.status))) host_.NeedWorld(kChangeOfLargeMapping);
  const int error = inode.Resize(size);
  if (error == 0) inode.status.st_mtim = inode.status.st_ctim = Now();
  return error;
}

int FileTree::Link(PathEntry& from, const PathEntry& to) {
  if (from.error != 0) return from.error;
  if (const int error = CheckNewName(to, false)) return error;
  if (from.Is(S_IFDIR)) return -EPERM;
  if (!std::exchange(CopyToMemory(from).awaits_name, false) && IsRemoved(from)) return -ENOENT;
  SetName(to, from.inode);
  return 0;
}

int FileTree::Remove(PathEntry entry, bool is_directory) {
  if (entry.error != 0) return entry.error;
  if (entry.end >= PathEnd::kDot)
    return !is_directory ? -EISDIR : entry.end == PathEnd::kDot ? -EINVAL : -ENOTEMPTY;
  if (entry.end == PathEnd::kSlash && !is_directory) return entry.Is(S_IFDIR) ? -EISDIR : -ENOTDIR;
  if (const int error = CheckInode(entry.directory.get(), W_OK)) return error;
  if (entry.Is(S_IFDIR) != is_directory) return is_directory ? -ENOTDIR : -EISDIR;
  if (is_directory) {
    // In configfs and cgroupfs, a directory can be removed while it still has files.
    const auto stays = [&](const auto& each) {
      return each.second == DT_DIR || !entry.IsBelow("/sys");
    };
    if (std::ranges::any_of(List(entry), stays)) return -ENOTEMPTY;
    const std::string prefix = entry.path + "/";
    std::erase_if(changed_, [&](const auto& each) { return each.first.starts_with(prefix); });
  }
  Inode& inode = CopyToMemory(entry);  // descriptors and other links show the removal
  SetName(entry, nullptr);
  if (is_directory) inode.status.st_nlink = 0;
  return 0;
}

int FileTree::Rename(PathEntry& from, PathEntry to) {
  for (const PathEntry* const each : {&from, &to}) {
    if (each->error != 0 && !each->is_free) return each->error;
  }
  if (std::max(from.end, to.end) >= PathEnd::kDot) return -EBUSY;
  if (from.error != 0) return from.error;
  const bool is_directory = from.Is(S_IFDIR);
  if (!is_directory && std::max(from.end, to.end) == PathEnd::kSlash) return -ENOTDIR;
  if (to.IsBelow(from.path)) return -EINVAL;
  if (from.IsBelow(to.path)) return -ENOTEMPTY;
  if (!to.is_free && IdOf(from.status()) == IdOf(to.status())) return 0;
  for (const PathEntry* const each : {&from, &to}) {
    if (const int error = CheckInode(each->directory.get(), W_OK)) return error;
  }
  if (!to.is_free && to.Is(S_IFDIR) != is_directory) return is_directory ? -ENOTDIR : -EISDIR;
  if (is_directory && (!from.inode || !from.inode->is_new))
    host_.NeedWorld("a rename of a real directory");
  // Moving a directory changes its entry "..".
  if (is_directory && from.directory != to.directory && Check(from, W_OK) != 0) return -EACCES;
  if (const int error = to.is_free ? 0 : Remove(to, is_directory)) return error;
  CopyToMemory(from);
  to.inode = nullptr;
  SetName(to, from.inode);
  SetName(from, nullptr);
  const std::string prefix = from.path + "/";
  for (auto each = changed_.lower_bound(prefix);
       each != changed_.end() && each->first.starts_with(prefix); each = changed_.erase(each))
    changed_[to.path + each->first.substr(from.path.size())] = each->second;
  const auto move = [&](PathEntry& open) {
    if (open.path == from.path || open.IsBelow(from.path))
      open.path.replace(0, from.path.size(), to.path);
  };
  move(working_directory_);
  host_.descriptors().ForEach([&](int /*fd*/, VirtualFile& file) {
    if (auto* const plain = file.As<PlainFile>(); plain && plain->entry()) move(*plain->entry());
  });
  return 0;
}

}  // namespace host
}  // namespace cmapsim
