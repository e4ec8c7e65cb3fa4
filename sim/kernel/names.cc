#include "sim/kernel/names.h"

#include <sys/stat.h>
#include <sys/un.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstring>

#include "sim/kernel/clock.h"
#include "sim/kernel/network.h"
#include "sim/kernel/program.h"
#include "sim/kernel/scheduler.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr std::string_view kProc = "/proc/";
constexpr std::string_view kShm = "/dev/shm";
// A file that is there, by a name that no program uses: OpenMadeUp knows it.
constexpr std::string_view kPreloadList = "/proc/self/./comm";

// Folders that each node has for itself.
constexpr std::array<std::string_view, 2> kOwnFolders = {kShm, "/run"};
// And those of cluster software, below whatever prefix it was built for.
constexpr std::array<std::string_view, 6> kOwnParts = {"/var/run/corosync",  "/var/lib/corosync",
                                                       "/var/log/corosync",  "/var/log/cluster",
                                                       "/var/lib/pacemaker", "/var/log/pacemaker"};
// What Debian's packages make there.
constexpr std::array<std::string_view, 4> kStateFolders = {
    "/var/lib/pacemaker/blackbox", "/var/lib/pacemaker/cib", "/var/lib/pacemaker/cores",
    "/var/lib/pacemaker/pengine"};
// Beside a real corosync also this one.
constexpr std::string_view kConfiguration = "/etc/corosync";
// The machine's hardware: it would restart the machine, or show its network.
constexpr std::array<std::string_view, 5> kHidden = {
    "/dev/watchdog", "/proc/sysrq-trigger", "/proc/net", "/proc/self/net", "/sys/class/net"};

// "/cmapsim-AbCdEf", which comes after /dev/shm.
std::string_view OwnFolder() { return TheWorld().folder.data(); }

// Abstract names begin with this: each node has its own.
constexpr size_t kMarkSize = 8;
Text<kMarkSize + 1> Mark() {
  constexpr int kFirst = 'a';
  const auto node = static_cast<char>(kFirst + Me().node);
  Text<kMarkSize + 1> mark({&node, 1});
  return mark << OwnFolder().substr(OwnFolder().size() - kMarkSize + 1);
}

// "/dev/shm/cmapsim-AbCdEf/0": it has the own folders of a node under their full names.
Text<64> RootOf(int node) {
  Text<64> root(kShm);
  root << OwnFolder() << "/" << static_cast<uint64_t>(node);
  return root;
}

bool IsBelow(std::string_view name, std::string_view folder) {
  return name.starts_with(folder) && (name.size() == folder.size() || name[folder.size()] == '/');
}

// Without "//", "." and "..", as if there were no symbolic links.
void Resolve(std::string_view name, Path& resolved) {
  while (!name.empty()) {
    const size_t slash = std::min(name.find('/', 1), name.size());
    const std::string_view part = name.substr(1, slash - 1);
    name.remove_prefix(slash);
    if (part == "..") {
      resolved.Cut(std::min(resolved.view().rfind('/'), resolved.size()));
    } else if (!part.empty() && part != ".") {
      resolved << "/" << part;
    }
  }
}

// The part of a name that is the node's own: "/run/x" of "/var/run/x". Empty: it is the machine's.
std::string_view OwnPart(std::string_view path) {
  constexpr std::string_view kVar = "/var";
  for (const std::string_view part : kOwnParts) {
    if (const size_t at = path.find(part); at != path.npos) {
      path.remove_prefix(at);
      return path.starts_with("/var/run") ? path.substr(kVar.size()) : path;
    }
  }
  if (IsBelow(path, "/var/run")) return path.substr(kVar.size());
  if (HasCorosync() && IsBelow(path, kConfiguration)) return path;
  for (const std::string_view folder : kOwnFolders) {
    if (IsBelow(path, folder)) return path;
  }
  return {};
}

bool IsRemembered(uint64_t file) {
  const auto& files = TheWorld().socket_files;
  return std::find(files.begin(), files.end(), file) != files.end();
}

uint64_t SocketFileOf(const SocketName& name) {
  struct stat status = {};
  const auto& address = reinterpret_cast<const sockaddr_un&>(name.address);
  return Syscall(SYS_stat, address.sun_path, &status) == 0
             ? IdentityOf(status.st_dev, status.st_ino)
             : 0;
}

// The nodes of the world by their names.
long OpenHosts() {
  const World& world = TheWorld();
  Path text("127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n");
  for (size_t i = 0; i < static_cast<size_t>(world.nodes); ++i) {
    const Node& node = world.node[i];
    for (size_t address = 0; address < static_cast<size_t>(node.addresses); ++address) {
      const Ip& ip = node.ips[address];
      const std::string_view name = node.names[address].data();
      if (!IsIpv4(ip)) continue;
      for (size_t part = 12; part < ip.size(); ++part) {
        text << (part == 12 ? "" : ".") << uint64_t{ip[part]};
      }
      text << " " << (name.empty() ? node.name.data() : name) << "\n";
    }
  }
  return FileOf(text.view());
}

}  // namespace

Path& OwnProgram() {
  static Path program;
  return program;
}

const char* FileName(const char* name, Path& room) {
  if (name == nullptr || name[0] != '/') return name;
  Path resolved;
  Resolve(name, resolved);
  const std::string_view path = resolved.view();
  if (path == "/proc/self/exe") return FileName(OwnProgram().c_str(), room);
  // pacemaker looks for fence agents only there, and nothing of the machine's may change.
  if (path == "/usr/sbin/fence_nothing" && TheWorld().is_cluster) return "/bin/true";
  if (path == "/etc/ld.so.preload" && Preloaded().size() > 0) return kPreloadList.data();
  for (const std::string_view hidden : kHidden) {
    if (path.starts_with(hidden)) return "/proc/none";
  }
  if (const std::string_view own = OwnPart(path); !own.empty()) {
    TheWorld().snapshot.used_folders |= IsBelow(own, kShm) ? kUsedSharedMemory : kUsedOtherFolders;
    room = Path(RootOf(Me().node).view());
    room << own;
    // Linux gives these ends of a name a meaning.
    for (const std::string_view end : {"/", "/."}) {
      if (std::string_view(name).ends_with(end)) room << end;
    }
    return room.c_str();
  }
  if (!path.starts_with(kProc)) return name;
  // The numbers of /proc/PID and of its task/TID.
  room = Path(kProc);
  std::string_view rest = path.substr(kProc.size());
  bool has_number = false;
  for (bool more = true; more;) {
    const size_t end = std::min(rest.find('/'), rest.size());
    const bool is_number = end > 0 && rest[0] >= '0' && rest[0] <= '9';
    int number = 0;
    for (size_t i = 0; is_number && i < end; ++i) number = number * 10 + (rest[i] - '0');
    is_number ? room << static_cast<uint64_t>(PidOf(number)) : room << rest.substr(0, end);
    has_number = has_number || is_number;
    constexpr std::string_view kTask = "/task/";
    more = rest.substr(end).starts_with(kTask);
    room << (more ? kTask : rest.substr(end));
    if (more) rest.remove_prefix(end + kTask.size());
  }
  return has_number ? room.c_str() : name;
}

long ProgramsFileName(char* name, long size) {
  const std::string_view given(name, static_cast<size_t>(std::max(size, 0L)));
  const Text<64> root = RootOf(Me().node);
  if (!IsBelow(given, root.view())) return size;
  std::memmove(name, name + root.size(), given.size() - root.size());
  return size - static_cast<long>(root.size());
}

bool IsOfWorld(std::string_view name) {
  Text<64> folder(kShm);
  return IsBelow(name, (folder << OwnFolder()).view()) || name.starts_with("/memfd:") ||
         name.starts_with("/dev/zero");
}

void MakeOwnFolders(int node) {
  // With the owner and the rights of the machine's folder, if it has one.
  const auto make = [&](std::string_view name) {
    constexpr int kUsual = 0755;
    constexpr int kRights = 07777;
    Path path(RootOf(node).view());
    path << name;
    Syscall(SYS_mkdir, path.c_str(), kUsual);
    struct stat status = {};
    if (name.empty() || Syscall(SYS_stat, Path(name).c_str(), &status) != 0) return;
    Syscall(SYS_chown, path.c_str(), status.st_uid, status.st_gid);
    Syscall(SYS_chmod, path.c_str(), status.st_mode & kRights);
  };
  for (const std::string_view name :
       {"", "/dev", "/dev/shm", "/etc", "/run", "/run/lock", "/var", "/var/lib", "/var/log"}) {
    make(name);
  }
  make(kConfiguration);
  for (const std::string_view part : kOwnParts) {
    if (!part.starts_with("/var/run")) make(part);
  }
  for (const std::string_view folder : kStateFolders) make(folder);
}

long OpenMadeUp(std::string_view name) {
  if (name == kPreloadList) return FileOf(Preloaded().view());
  if (name == "/etc/hosts") return OpenHosts();
  if (name == "/proc/loadavg") return FileOf("0.00 0.00 0.00 1/100 100\n");
  if (name == "/proc/uptime") {
    Text<64> text;
    text << static_cast<uint64_t>(TheWorld().now / kSecond) << ".00 0.00\n";
    return FileOf(text.view());
  }
  if (name == "/proc/stat") {
    return FileOf(
        "cpu  0 0 0 0 0 0 0 0 0 0\ncpu0 0 0 0 0 0 0 0 0 0 0\nctxt 0\nbtime 1799999000\n"
        "processes 1\nprocs_running 1\nprocs_blocked 0\n");
  }
  return 0;
}

long LinuxSocketName(const void* address, socklen_t size, SocketName& name) {
  name = {};
  name.size = size;
  if (address == nullptr || size < sizeof(sa_family_t) || size > sizeof name.address) return 0;
  std::memcpy(&name.address, address, size);
  auto& local = reinterpret_cast<sockaddr_un&>(name.address);
  constexpr size_t kBegin = offsetof(sockaddr_un, sun_path);
  if (local.sun_family != AF_UNIX || size <= kBegin) return 0;
  if (local.sun_path[0] != '\0') {
    Path room;
    const std::string_view path = FileName(local.sun_path, room);
    if (path.size() >= sizeof local.sun_path) return -ENAMETOOLONG;
    std::memmove(local.sun_path, path.data(), path.size());
    local.sun_path[path.size()] = '\0';
    name.size = static_cast<socklen_t>(kBegin + path.size() + 1);
    const uint64_t file = SocketFileOf(name);
    return file == 0 || IsRemembered(file) ? 0 : -ECONNREFUSED;
  }
  // libqb's names are as long as can be, and end with zeros.
  const size_t length = size - kBegin;
  const std::string_view given(local.sun_path, length);
  const size_t used = std::max<size_t>(given.find_last_not_of('\0') + 1, 1);
  if (used + kMarkSize > sizeof local.sun_path) return -ENAMETOOLONG;
  std::memmove(local.sun_path + 1 + kMarkSize, local.sun_path + 1, used - 1);
  std::memcpy(local.sun_path + 1, Mark().c_str(), kMarkSize);
  name.size = static_cast<socklen_t>(std::min(size + kMarkSize, sizeof local));
  return 0;
}

void ProgramsSocketName(void* address, socklen_t* size, socklen_t room) {
  if (address == nullptr || size == nullptr || *size > room) return;
  auto& local = *static_cast<sockaddr_un*>(address);
  constexpr size_t kBegin = offsetof(sockaddr_un, sun_path);
  if (*size <= kBegin || local.sun_family != AF_UNIX) return;
  const size_t length = *size - kBegin;
  if (local.sun_path[0] != '\0') {
    const auto used = static_cast<long>(std::string_view(local.sun_path, length).find('\0'));
    const long now = ProgramsFileName(local.sun_path, used < 0 ? static_cast<long>(length) : used);
    if (now < static_cast<long>(length)) local.sun_path[now] = '\0';
    *size = static_cast<socklen_t>(kBegin + static_cast<size_t>(now) + 1);
    return;
  }
  if (!std::string_view(local.sun_path + 1, length - 1).starts_with(Mark().view())) return;
  std::memmove(local.sun_path + 1, local.sun_path + 1 + kMarkSize, length - 1 - kMarkSize);
  std::memset(local.sun_path + length - kMarkSize, 0, kMarkSize);
  if (length < sizeof local.sun_path) *size -= kMarkSize;
}

void RememberSocket(const SocketName& name) {
  const auto& local = reinterpret_cast<const sockaddr_un&>(name.address);
  if (local.sun_family != AF_UNIX || local.sun_path[0] == '\0') return;
  World& world = TheWorld();
  world.socket_files[world.sockets++ % world.socket_files.size()] = SocketFileOf(name);
}

void NameProcess(int pid, int number) {
  World& world = TheWorld();
  world.names[world.processes++ % world.names.size()] = {pid, number};
}

int PidOf(int number) {
  const World& world = TheWorld();
  for (uint32_t i = world.processes; i-- > 0 && i + world.names.size() >= world.processes;) {
    const ProcessName& name = world.names[i % world.names.size()];
    if (name.number == number) return name.pid;
  }
  return 0;
}

int NumberOf(int pid) {
  const World& world = TheWorld();
  for (uint32_t i = world.processes; i-- > 0 && i + world.names.size() >= world.processes;) {
    const ProcessName& name = world.names[i % world.names.size()];
    if (name.pid == pid) return name.number;
  }
  return 0;
}

}  // namespace kernel
}  // namespace cmapsim
