#include "sim/kernel/names.h"

#include <sys/stat.h>
#include <sys/un.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstring>

#include "sim/kernel/mounts.h"
#include "sim/kernel/network.h"
#include "sim/kernel/proc/proc_names.h"
#include "sim/kernel/program.h"
#include "sim/kernel/scheduler.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr std::string_view kShm = "/dev/shm";
// A file that is there, by a name that no program uses: OpenMadeUp knows it.
constexpr std::string_view kPreloadList = "/proc/self/./comm";

// "/cmapsim-AbCdEf", which comes after /dev/shm.
std::string_view OwnFolder() { return TheConfig().directory.c_str(); }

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

bool IsRemembered(uint64_t file) {
  const auto& files = TheFiles().socket_files;
  return std::find(files.begin(), files.end(), file) != files.end();
}

uint64_t SocketFileOf(const SocketName& name) {
  struct stat status = {};
  const auto& address = reinterpret_cast<const sockaddr_un&>(name.address);
  return Syscall(SYS_stat, address.sun_path, &status) == 0
             ? IdentityOf(status.st_dev, status.st_ino)
             : 0;
}

// pidof names the files of processes from the working directory /proc.
const char* NameFromProc(const char* name, Path& room) {
  std::array<char, sizeof "/proc"> folder;
  if (name[0] < '1' || name[0] > '9' || Syscall(SYS_getcwd, folder.data(), folder.size()) < 0 ||
      std::string_view(folder.data()) != "/proc") {
    return name;
  }
  const char* const changed = ProcFileName((Path("/proc/") << name).view(), room);
  return changed == nullptr ? name : changed;
}

// The nodes of the world by their names.
long OpenHosts() {
  Path text("127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n");
  for (size_t i = 0; i < static_cast<size_t>(TheNodes().count); ++i) {
    const Machine& node = TheNodes().all[i];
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

const char* FileName(const char* name, Path& room) {
  if (name == nullptr) return name;
  if (name[0] != '/') return NameFromProc(name, room);
  Path resolved;
  Normalize(name, resolved);
  const std::string_view path = resolved.view();
  if (path == "/etc/ld.so.preload" && Preloaded().size() > 0) return kPreloadList.data();
  if (const auto [mount, rest] = FindMount(TheConfig().mounts, path); mount != nullptr) {
    if (mount->kind == Mount::kHidden) return "/proc/none";
    if (mount->kind == Mount::kAlias) return mount->source.c_str();
    TheSnapshot().used_folders |=
        mount->source.view() == kShm ? kUsedSharedMemory : kUsedOtherFolders;
    room = Path(RootOf(Me().node).view());
    room << mount->source.view() << rest;
    // Linux gives these ends of a name a meaning.
    for (const std::string_view end : {"/", "/."}) {
      if (std::string_view(name).ends_with(end)) room << end;
    }
    return room.c_str();
  }
  const char* const in_proc = ProcFileName(path, room);
  return in_proc == nullptr ? name : in_proc;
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
    if (Syscall(SYS_mkdir, path.c_str(), kUsual) != 0) return;
    struct stat status = {};
    if (name.empty() || Syscall(SYS_stat, Path(name).c_str(), &status) != 0) return;
    Syscall(SYS_chown, path.c_str(), status.st_uid, status.st_gid);
    Syscall(SYS_chmod, path.c_str(), status.st_mode & kRights);
  };
  make("");
  for (const Mount& mount : TheConfig().mounts) {
    if (mount.kind != Mount::kVolatile && mount.kind != Mount::kPersistent) continue;
    const std::string_view name = mount.source.view();
    if (mount.below_any_prefix && name != mount.path.view()) continue;  // its software makes it
    for (size_t end = 0; end != name.npos;) make(name.substr(0, end = name.find('/', end + 1)));
  }
}

long OpenMadeUp(std::string_view name) {
  if (name == kPreloadList) return FileOf(Preloaded().view());
  if (name == "/etc/hosts") return OpenHosts();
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
  TheFiles().socket_files[TheFiles().sockets++ % TheFiles().socket_files.size()] =
      SocketFileOf(name);
}

}  // namespace kernel
}  // namespace cmapsim
