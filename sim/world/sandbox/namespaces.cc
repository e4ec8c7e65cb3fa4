#include "sim/world/sandbox/namespaces.h"

#include <dirent.h>
#include <fcntl.h>
#include <net/if.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <fstream>
#include <functional>
#include <memory>
#include <vector>

#include "sim/core/process/files.h"
#include "sim/core/process/proc.h"
#include "sim/world/sandbox/cluster_names.h"

namespace cmapsim {
inline namespace sandbox {
namespace {

constexpr char kShm[] = "/dev/shm";
// At most this many directories and programs of the machine's /dev/shm stay visible.
constexpr size_t kMaxKept = 256;

// Files in /proc take their text in one write(2).
ErrorOr<void> WriteOfProcess(pid_t proc_id, const std::string& name, const std::string& text) {
  const int fd = open((ProcOf(proc_id) + "/" + name).c_str(), O_WRONLY | O_CLOEXEC);
  if (fd < 0) return SystemError("writing " + name);
  ErrorOr<void> written;
  if (!WriteAll(fd, text)) written = SystemError("writing " + name);
  close(fd);
  return written;
}

ErrorOr<void> BringUpLoopback() {
  const int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  ifreq request{};
  std::memcpy(request.ifr_name, "lo", sizeof "lo");
  const bool known = fd >= 0 && ioctl(fd, SIOCGIFFLAGS, &request) == 0;
  request.ifr_flags = static_cast<short>(request.ifr_flags | IFF_UP);
  ErrorOr<void> done;
  if (!known || ioctl(fd, SIOCSIFFLAGS, &request) != 0) {
    done = SystemError("bringing up the loopback interface");
  }
  if (fd >= 0) close(fd);
  return done;
}

// Returns this process's own map, with each id mapped to itself.
std::string IdentityMapOf(const char* own_map) {
  std::ifstream file(own_map);
  std::string text;
  for (std::string inside, outside, count; file >> inside >> outside >> count;) {
    text.append(inside).append(" ").append(inside).append(" ").append(count).append("\n");
  }
  return text;
}

struct Kept {
  std::string name;
  bool directory;
};

// Keeps directories and programs, which a caller may name. Drops the shared memory of processes.
std::vector<Kept> EntriesToKeepIn(int shm) {
  std::vector<Kept> kept;
  const int fd = openat(shm, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  const std::unique_ptr<DIR, int (*)(DIR*)> stream(fdopendir(fd), &closedir);
  if (stream == nullptr) return kept;
  while (const dirent* const entry = readdir(stream.get())) {
    const std::string name = entry->d_name;
    if (kept.size() == kMaxKept || name == "." || name == ".." || name.starts_with("qb-")) continue;
    struct stat status = {};
    if (fstatat(shm, entry->d_name, &status, AT_SYMLINK_NOFOLLOW) != 0) continue;
    const bool is_program = S_ISREG(status.st_mode) && (status.st_mode & 0111) != 0;
    if (is_program || S_ISDIR(status.st_mode)) kept.push_back({name, !is_program});
  }
  return kept;
}

// A file that cannot be kept is missing. A program that needs it gets an error of its own.
void BindKeptEntry(int shm, const Kept& kept) {
  const std::string from = "/proc/self/fd/" + std::to_string(shm) + "/" + kept.name;
  const std::string to = std::string(kShm) + "/" + kept.name;
  if (kept.directory) {
    if (mkdir(to.c_str(), 0700) != 0) return;
  } else {
    const int fd = open(to.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
    if (fd < 0) return;
    close(fd);
  }
  if (mount(from.c_str(), to.c_str(), nullptr, MS_BIND | MS_REC, nullptr) == 0) return;
  kept.directory ? rmdir(to.c_str()) : unlink(to.c_str());
}

ErrorOr<void> MountPrivateShm() {
  const int shm = open(kShm, O_PATH | O_DIRECTORY | O_CLOEXEC);
  if (shm < 0) return {};  // then there is nothing to hide
  const std::vector<Kept> kept = EntriesToKeepIn(shm);
  ErrorOr<void> outcome = MountTmpfs(kShm, "mode=1777");
  if (outcome) {
    for (const Kept& entry : kept) BindKeptEntry(shm, entry);
  }
  close(shm);
  return outcome;
}

// A network namespace does not hide sockets in the file system. If the filter of calls works too,
// it refuses and reports them.
ErrorOr<void> HideSockets() {
  for (const std::string_view service : CorosyncServices()) {
    const std::string path = "/run/" + std::string(service);
    struct stat status = {};
    if (stat(path.c_str(), &status) != 0 || !S_ISSOCK(status.st_mode)) continue;
    if (mount("/dev/null", path.c_str(), nullptr, MS_BIND, nullptr) != 0) {
      return SystemError("hiding " + path);
    }
  }
  return {};
}

ErrorOr<void> MountFor(SandboxPurpose purpose) {
  // Do not propagate mounts outwards. With MS_SLAVE, a program still sees later outside mounts.
  const unsigned long spread = purpose == SandboxPurpose::kProgram ? MS_SLAVE : MS_PRIVATE;
  if (mount("none", "/", nullptr, MS_REC | spread, nullptr) != 0) {
    return SystemError("making the mounts private");
  }
  if (purpose == SandboxPurpose::kProgram) {
    if (auto done = MountPrivateShm(); !done) return done;
    return HideSockets();
  }
  // Use a private /run for corosync's lock file, and a private /dev/shm for libqb's rings.
  if (auto done = MountTmpfs("/run", "mode=755"); !done) return done;
  // Try large folios first. Each shared-memory connection creates 3 MB of rings in /dev/shm, which
  // then takes a sixth of the time.
  if (purpose == SandboxPurpose::kDaemon && MountTmpfs(kShm, "mode=1777,huge=within_size"))
    return {};
  return MountTmpfs(kShm, "mode=1777");
}

}  // namespace

std::vector<NamespaceKind> KindsFor(SandboxPurpose purpose) {
  using enum NamespaceKind;
  // Try without a user namespace first: a privileged process needs none, and it would deny root
  // access to other users' files.
  if (purpose == SandboxPurpose::kProgram)
    return {kAll, kAllButProcesses, kOfUser, kOfUserButProcesses};
  if (purpose == SandboxPurpose::kCluster) return {kOfUser};
  // Prefer a user namespace, which denies a daemon root's real rights. Root falls back to the other
  // kinds, because a privileged container may refuse only user namespaces.
  std::vector kinds = {kOfUser, kOfUserButProcesses};
  if (geteuid() == 0) kinds.insert(kinds.end(), {kAll, kAllButProcesses});
  if (purpose == SandboxPurpose::kDaemon) std::erase_if(kinds, std::not_fn(&HasOwnProcesses));
  return kinds;
}

int NamespaceFlags(NamespaceKind kind) {
  if (kind == NamespaceKind::kNone) return 0;
  return CLONE_NEWNET | CLONE_NEWIPC | CLONE_NEWNS | (HasOwnUsers(kind) ? CLONE_NEWUSER : 0) |
         (HasOwnProcesses(kind) ? CLONE_NEWPID : 0);
}

bool HasOwnUsers(NamespaceKind kind) {
  return kind == NamespaceKind::kOfUser || kind == NamespaceKind::kOfUserButProcesses;
}

bool HasOwnProcesses(NamespaceKind kind) {
  return kind == NamespaceKind::kAll || kind == NamespaceKind::kOfUser;
}

// A program gets all of the caller's users if the caller may give them, and else only its own.
ErrorOr<void> MapUsers(SandboxPurpose purpose, pid_t proc_id) {
  const bool of_program = purpose == SandboxPurpose::kProgram;
  const auto own = [of_program](unsigned id) {
    return std::to_string(of_program ? id : 0) + " " + std::to_string(id) + " 1";
  };
  if (of_program && WriteOfProcess(proc_id, "uid_map", IdentityMapOf("/proc/self/uid_map"))) {
    if (WriteOfProcess(proc_id, "gid_map", IdentityMapOf("/proc/self/gid_map"))) return {};
  } else if (auto done = WriteOfProcess(proc_id, "uid_map", own(geteuid())); !done) {
    return done;
  }
  // An unprivileged process must deny setgroups before it may write gid_map.
  auto denied = WriteOfProcess(proc_id, "setgroups", "deny");
  if (!denied && errno != ENOENT) return denied;
  return WriteOfProcess(proc_id, "gid_map", own(getegid()));
}

ErrorOr<void> MountTmpfs(const char* where, const char* options) {
  if (mount("tmpfs", where, "tmpfs", MS_NOSUID | MS_NODEV, options) == 0) return {};
  return SystemError(std::string("mounting a tmpfs on ") + where);
}

ErrorOr<void> SetUpNamespaces(SandboxPurpose purpose, NamespaceKind kind) {
  if (kind == NamespaceKind::kNone) return {};
  if (auto done = MountFor(purpose); !done) return done;
  if (auto done = BringUpLoopback(); !done) return done;
  if (HasOwnProcesses(kind) && purpose != SandboxPurpose::kDaemon &&
      mount("proc", "/proc", "proc", MS_NOSUID | MS_NODEV | MS_NOEXEC, nullptr) != 0) {
    return SystemError("mounting /proc");
  }
  return {};
}

}  // namespace sandbox
}  // namespace cmapsim
