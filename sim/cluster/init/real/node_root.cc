#include "sim/cluster/init/real/node_root.h"

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <fstream>
#include <string>
#include <utility>

#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace init {
namespace {

namespace fs = std::filesystem;

// Paths in the sandbox.
constexpr char kNewRoot[] = "/run/node";
constexpr char kSharedInSandbox[] = "/run/shared";
// Paths on a node.
constexpr char kMachineRoot[] = "/.machine";
constexpr char kSharedRoot[] = "/.shared";

// From linux/mount.h, which conflicts with sys/mount.h of some C libraries.
constexpr uint64_t kReadOnly = 1;
constexpr uint64_t kNoSetuid = 2;
constexpr uint64_t kNoDevices = 4;

// Sets the attributes on the mount at `path` and on all mounts below it.
bool RestrictMounts(const std::string& path, uint64_t attributes) {
  std::array<uint64_t, 4> change = {attributes};
  return syscall(SYS_mount_setattr, AT_FDCWD, path.c_str(), AT_RECURSIVE, change.data(),
                 sizeof change) == 0;
}

bool Bind(const std::string& from, const std::string& to) {
  return mount(from.c_str(), to.c_str(), nullptr, MS_BIND | MS_REC, nullptr) == 0;
}

bool MountEmpty(const std::string& path) {
  mkdir(path.c_str(), 0755);
  return mount("tmpfs", path.c_str(), "tmpfs", MS_NOSUID | MS_NODEV, "mode=755") == 0;
}

// Fills a directory of the node with what the machine has in it, but for sockets and devices.
// `copies`: the user's small files become the node's, so that commands can change them.
void MirrorMachineDirectory(const fs::path& directory, bool copies = false) {
  constexpr off_t kLargestCopy = 256 << 10;
  std::error_code error;
  for (fs::directory_iterator at(kMachineRoot + directory.native(), error), end; at != end;
       at.increment(error)) {
    const fs::path own = directory / at->path().filename();
    struct stat status = {};
    if (own == "/dev" || own == "/proc" || lstat(at->path().c_str(), &status) != 0) continue;
    std::error_code ignored;
    if (S_ISLNK(status.st_mode)) fs::copy_symlink(*at, own, ignored);
    if (S_ISDIR(status.st_mode) && (mkdir(own.c_str(), 0755) == 0 || errno == EEXIST))
      Bind(at->path(), own);
    if (!S_ISREG(status.st_mode)) continue;
    if (!copies || status.st_uid != 0 || status.st_size > kLargestCopy ||
        !fs::copy_file(*at, own, ignored))
      fs::create_symlink(*at, own, ignored);
  }
}

// Whether `path` is on this node's tmpfs or on the shared one. Compares devices and not write
// permissions, so that a writable mount of the machine could not pass for the node's own.
bool IsOnOwnTmpfs(const fs::path& path) {
  const auto device_of = [](const char* name) {
    struct stat status = {};
    return stat(name, &status) == 0 ? status.st_dev : 0;
  };
  const dev_t device = device_of(path.c_str());
  return device == device_of("/") || device == device_of(kSharedRoot);
}

// No other device exists on a node, and so no watchdog and no disk.
bool MakeDevices() {
  if (mkdir("/dev", 0755) != 0) return false;
  for (const std::string name : {"null", "zero", "full", "random", "urandom"}) {
    const std::string path = "/dev/" + name;
    if (!std::ofstream(path) || !Bind(kMachineRoot + path, path)) return false;
  }
  for (const auto& [path, target] : {std::pair("/dev/fd", "/proc/self/fd"),
                                     {"/dev/stdin", "fd/0"},
                                     {"/dev/stdout", "fd/1"},
                                     {"/dev/stderr", "fd/2"}}) {
    if (symlink(target, path) != 0) return false;
  }
  return true;
}

bool MakeMount(const Mount& row) {
  if (!row.is_own() && row.kind != Mount::kAlias && row.kind != Mount::kSharedLayer) return true;
  const fs::path path = row.path.view();
  MakeOwnDirectories(path.parent_path());
  umount2(path.c_str(), MNT_DETACH | UMOUNT_NOFOLLOW);
  std::error_code error;
  if (row.kind != Mount::kSharedLayer) fs::remove(path, error);
  if (row.kind == Mount::kAlias) return symlink(row.source.c_str(), path.c_str()) == 0 || error;
  if (mkdir(path.c_str(), 0755) != 0 && errno != EEXIST) return false;
  if (row.is_own()) return true;
  const std::string shared = kSharedRoot + ("/" + std::to_string(&row - TheConfig().mounts.data()));
  mkdir(shared.c_str(), 0755);
  if (!Bind(shared, path)) return false;
  MirrorMachineDirectory(path, /*copies=*/true);
  return true;
}

}  // namespace

ErrorOr<void> SealMachine() {
  if (!RestrictMounts("/", kReadOnly | kNoSetuid))
    return SystemError("making the machine's files read-only, which needs Linux 5.12");
  if (!MountEmpty("/run") || mkdir(kNewRoot, 0755) != 0 || mkdir(kSharedInSandbox, 0755) != 0)
    return SystemError("mounting a tmpfs on /run");
  return {};
}

ErrorOr<void> EnterNodeRoot() {
  const std::string machine = kMachineRoot;
  const std::string old_root = kNewRoot + machine;
  if (!MountEmpty(kNewRoot) || mkdir(old_root.c_str(), 0755) != 0 ||
      syscall(SYS_pivot_root, kNewRoot, old_root.c_str()) != 0 || chdir("/") != 0)
    return SystemError("changing the root directory");
  // Mount /proc read-only: a node's root may be the machine's root, who could write to
  // /proc/sys and /proc/sysrq-trigger.
  if (mkdir("/proc", 0755) != 0 ||
      mount("proc", "/proc", "proc", MS_RDONLY | MS_NOSUID | MS_NODEV | MS_NOEXEC, nullptr) != 0)
    return SystemError("mounting /proc");
  if (!MakeDevices()) return SystemError("creating /dev");
  if (mkdir(kSharedRoot, 0755) != 0 || !Bind(machine + kSharedInSandbox, kSharedRoot) ||
      !MountEmpty(machine + "/dev") || !MountEmpty(machine + "/proc") ||
      !MountEmpty(machine + "/run") || !RestrictMounts(machine, kReadOnly | kNoDevices))
    return SystemError("hiding the machine's devices");
  MirrorMachineDirectory("/");
  // Backwards, because the table lists each directory before its parent.
  for (size_t left = kMostMounts; left > 0; --left) {
    const Mount& row = TheConfig().mounts[left - 1];
    if (!MakeMount(row)) return SystemError("creating " + std::string(row.path.view()));
  }
  for (const char* const directory : {"/srv", "/var/cache", "/var/tmp"})
    MakeOwnDirectories(directory);
  return {};
}

void MakeOwnDirectories(const fs::path& directory) {
  std::error_code error;
  fs::path path = "/";
  for (const fs::path& name : fs::weakly_canonical(directory, error).relative_path()) {
    path /= name;
    if (mkdir(path.c_str(), 0755) == 0 || IsOnOwnTmpfs(path)) continue;
    if (umount2(path.c_str(), MNT_DETACH) == 0) MirrorMachineDirectory(path);
  }
}

}  // namespace init
}  // namespace cmapsim
