#include "sim/world/kernel/names.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/un.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstring>

#include "sim/world/kernel/files/changes.h"
#include "sim/world/kernel/files/layer.h"
#include "sim/world/kernel/network.h"
#include "sim/world/kernel/program.h"
#include "sim/world/kernel/scheduler.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// "/cmapsim-AbCdEf", which comes after /dev/shm.
std::string_view OwnDirectory() { return TheConfig().directory.c_str(); }

// The prefix of abstract socket names. It differs by world and node, which keeps them apart.
constexpr size_t kMarkSize = 8;
Text<kMarkSize + 1> AbstractNamePrefix() {
  constexpr int kFirst = 'a';
  const auto node = static_cast<char>(kFirst + Me().node);
  Text<kMarkSize + 1> mark({&node, 1});
  return mark << OwnDirectory().substr(OwnDirectory().size() - kMarkSize + 1);
}

bool WasBoundInWorld(uint64_t file) {
  const auto& files = TheFiles().socket_files;
  return std::find(files.begin(), files.end(), file) != files.end();
}

uint64_t SocketFileOf(const SocketName& name) {
  struct stat status = {};
  const auto& address = reinterpret_cast<const sockaddr_un&>(name.address);
  return Syscall(SYS_stat, address.sun_path, &status) == 0 ? IdentityOf(status) : 0;
}

// The resolved socket file of the current call, kept from LinuxSocketName to FinishBinding.
FileEntry& SocketFile() {
  alignas(FileEntry) static std::array<char, sizeof(FileEntry)> memory;  // no constructor runs
  return *reinterpret_cast<FileEntry*>(memory.data());
}

// A hard link that stands in for a socket whose path in a layer exceeds the 108 bytes of sun_path.
Text<64> ShortName() { return RootOf({Mount::kLayer, {}, {}}, Me().node) << "/dev/shm/.socket"; }

// Sets SocketFile(). Returns 0 or -errno.
long NameOfSocketFile(const char* name) {
  FileEntry& entry = SocketFile();
  const bool binds = Me().call == SYS_bind;
  long error = Resolve(AT_FDCWD, name, /*follows=*/!binds, entry);
  if (error == 0 && binds) error = RefuseIfReadOnly(entry);
  if (error == 0 && binds && entry.is_layered()) error = BeginCreation(entry);
  if (error != 0) return error == -EEXIST ? -EADDRINUSE : error;
  const bool is_too_long = std::string_view(entry.name).size() >= sizeof(sockaddr_un::sun_path);
  if (!is_too_long || !IsPrivateToWorld(entry.name)) {
    if (entry.name == name) entry.name = (entry.scratch = Path(name)).c_str();
    return 0;
  }
  Syscall(SYS_unlink, ShortName().c_str());
  if (!binds) Syscall(SYS_link, entry.name, ShortName().c_str());
  entry.name = (entry.scratch = Path(ShortName().view())).c_str();
  return 0;
}

// Generates /etc/hosts, with the names of the world's nodes.
long OpenHosts() {
  Path text("127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n");
  for (size_t i = 0; i < static_cast<size_t>(TheNodes().count); ++i) {
    const Machine& node = TheNodes().all[i];
    for (size_t address = 0; address < static_cast<size_t>(node.addresses); ++address) {
      const Ip& ip = node.ips[address];
      const std::string_view name = node.names[address].data();
      if (!IsIpv4(ip) && name.empty()) continue;
      for (size_t part = 0; part < ip.size() && !IsIpv4(ip); ++part) {
        text << (part != 0 && part % 2 == 0 ? ":" : "") << kHexDigits.substr(ip[part] / 16, 1)
             << kHexDigits.substr(ip[part] % 16, 1);
      }
      for (size_t part = kIpv4At; part < ip.size() && IsIpv4(ip); ++part) {
        text << (part == kIpv4At ? "" : ".") << uint64_t{ip[part]};
      }
      text << " " << (name.empty() ? node.name.data() : name) << "\n";
    }
  }
  return FileOf(text.view());
}

}  // namespace

long OpenGeneratedFile(std::string_view name) {
  if (name == kPreloadList) return FileOf(Preloaded().view());
  if (name == "/etc/hosts") return OpenHosts();
  if (name == "/proc/sys/kernel/sysrq" && TheConfig().can_halt) return FileOf("1\n");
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
    const auto found =
        NameOfSocketFile(Text<sizeof local.sun_path + 1>({local.sun_path, size - kBegin}).c_str());
    if (found < 0) return found;
    const std::string_view path = SocketFile().name;
    if (path.size() >= sizeof local.sun_path) return -ENAMETOOLONG;
    std::memmove(local.sun_path, path.data(), path.size());
    local.sun_path[path.size()] = '\0';
    name.size = static_cast<socklen_t>(kBegin + path.size() + 1);
    const uint64_t file = SocketFileOf(name);
    return file == 0 || WasBoundInWorld(file) ? 0 : -ECONNREFUSED;
  }
  // libqb pads abstract names with zeros to the full length, so the mark takes space from those.
  const size_t length = size - kBegin;
  const std::string_view given(local.sun_path, length);
  const size_t used = std::max<size_t>(given.find_last_not_of('\0') + 1, 1);
  if (used + kMarkSize > sizeof local.sun_path) return -ENAMETOOLONG;
  std::memmove(local.sun_path + 1 + kMarkSize, local.sun_path + 1, used - 1);
  std::memcpy(local.sun_path + 1, AbstractNamePrefix().c_str(), kMarkSize);
  name.size = static_cast<socklen_t>(std::min(size + kMarkSize, sizeof local));
  return 0;
}

void ProgramsSocketName(void* address, socklen_t* size, socklen_t capacity) {
  if (address == nullptr || size == nullptr || *size > capacity) return;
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
  if (!std::string_view(local.sun_path + 1, length - 1).starts_with(AbstractNamePrefix().view()))
    return;
  std::memmove(local.sun_path + 1, local.sun_path + 1 + kMarkSize, length - 1 - kMarkSize);
  std::memset(local.sun_path + length - kMarkSize, 0, kMarkSize);
  if (length < sizeof local.sun_path) *size -= kMarkSize;
}

void FinishBinding(const SocketName& name, long result) {
  const auto& local = reinterpret_cast<const sockaddr_un&>(name.address);
  if (local.sun_family != AF_UNIX || local.sun_path[0] == '\0') return;
  FileEntry& entry = SocketFile();
  if (entry.is_layered()) EndCreation(entry, result);
  if (result != 0) return;
  if (ShortName().view() == local.sun_path)
    Syscall(SYS_link, local.sun_path, NameInLayer(entry).c_str());
  TheFiles().socket_files[TheFiles().sockets++ % TheFiles().socket_files.size()] =
      SocketFileOf(name);
}

}  // namespace kernel
}  // namespace cmapsim
