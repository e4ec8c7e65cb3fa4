#include "sim/world/kernel/checkpoint/sockets.h"

#include <sys/stat.h>
#include <sys/un.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstring>

#include "sim/world/kernel/checkpoint/files.h"
#include "sim/world/kernel/checkpoint/notes.h"
#include "sim/world/kernel/files/resolve.h"
#include "sim/world/kernel/syscall.h"

namespace cmapsim {
inline namespace kernel {
namespace {

constexpr std::array kOptions = {SO_SNDBUF, SO_RCVBUF, SO_PASSCRED, SO_RCVTIMEO, SO_SNDTIMEO};
static_assert(kOptions.size() == std::tuple_size_v<decltype(SavedSocket::options)>);
constexpr socklen_t kNoName = offsetof(sockaddr_un, sun_path);

template <typename Value>
Value OptionOfSocket(int fd, int option) {
  Value value = {};
  socklen_t size = sizeof value;
  Must(Syscall(SYS_getsockopt, fd, SOL_SOCKET, option, &value, &size), "getsockopt");
  return value;
}

// `call` is getsockname or getpeername. Returns whether it succeeds.
bool ReadSocketName(long call, int fd, SocketName& name) {
  name.size = sizeof name.address;
  const bool has_one = Syscall(call, fd, &name.address, &name.size) == 0;
  if (!has_one || name.size <= kNoName) name.size = 0;
  return has_one;
}

char* PathOf(SocketName& name) { return reinterpret_cast<sockaddr_un&>(name.address).sun_path; }

bool IsPaired(const SavedDescriptor& descriptor) {
  const SavedSocket* const socket = descriptor.open->socket;
  return socket != nullptr && socket->is_connected && socket->peer_name.size == 0;
}

// Whether others reach the socket by its name, so that it must be bound again.
bool HoldsName(const SavedSocket& socket) {
  return socket.name.size != 0 && (!socket.is_connected || socket.type == SOCK_DGRAM);
}

int NewSocketLike(const SavedSocket& socket) {
  return MoveToSpareDescriptor(Must(Syscall(SYS_socket, AF_UNIX, socket.type, 0), "socket"));
}

// An accepted socket gets its name only from a listener, so this connects through a temporary one.
void AcceptAgain(OpenFile& accepted, OpenFile& client) {
  SocketName& name = accepted.socket->name;
  const char* const path = PathOf(name);
  Text<128> aside(path);
  aside << ".cmapsim";
  const bool has_file = *path != '\0' && Syscall(SYS_rename, path, aside.c_str()) == 0;
  const int listener = NewSocketLike(*accepted.socket);
  client.fd = NewSocketLike(*client.socket);
  Must(Syscall(SYS_bind, listener, &name.address, name.size), "bind");
  Syscall(SYS_listen, listener, 1);
  Must(Syscall(SYS_connect, client.fd, &name.address, name.size), "connect");
  accepted.fd =
      MoveToSpareDescriptor(Must(Syscall(SYS_accept, listener, nullptr, nullptr), "accept"));
  Syscall(SYS_close, listener);
  if (*path != '\0')
    Syscall(has_file ? SYS_rename : SYS_unlink, has_file ? aside.c_str() : path, path);
}

void MakeSocket(OpenFile& open) {
  const SavedSocket& socket = *open.socket;
  if (!socket.is_connected || socket.peer_name.size != 0) {
    open.fd = NewSocketLike(socket);
    return;
  }
  if (socket.other_end == nullptr) Refuse("a socket is connected to a peer outside the world");
  OpenFile& other = *socket.other_end;
  if (socket.type != SOCK_DGRAM && (socket.name.size != 0 || other.socket->name.size != 0)) {
    if (socket.name.size != 0 && other.socket->name.size != 0)
      Refuse("a client socket is bound to a name");
    return socket.name.size != 0 ? AcceptAgain(open, other) : AcceptAgain(other, open);
  }
  std::array<int, 2> ends = {};
  Must(Syscall(SYS_socketpair, AF_UNIX, socket.type, 0, ends.data()), "socketpair");
  open.fd = MoveToSpareDescriptor(ends[0]);
  other.fd = MoveToSpareDescriptor(ends[1]);
}

void SetOptions(const OpenFile& open) {
  for (size_t i = 0; i < kOptions.size(); ++i) {
    SavedSocket::Option option = open.socket->options[i];
    const auto now = OptionOfSocket<timeval>(open.fd, kOptions[i]);
    if (now.tv_sec == option.value.tv_sec && now.tv_usec == option.value.tv_usec) continue;
    // Linux doubles a buffer size when it is set, so set half of the saved one.
    if (kOptions[i] == SO_SNDBUF || kOptions[i] == SO_RCVBUF) option.value.tv_sec /= 2;
    Must(Syscall(SYS_setsockopt, open.fd, SOL_SOCKET, kOptions[i], &option.value, option.size),
         "setsockopt");
  }
}

// The outside has restored the file of a socket, but only bind(2) makes one that leads somewhere.
void BindAgain(int fd, SocketName& name) {
  const char* const path = PathOf(name);
  struct stat before = {};
  if (*path != '\0') {
    Must(Syscall(SYS_lstat, path, &before), "lstat");
    Must(Syscall(SYS_unlink, path), "unlink");
  }
  Must(Syscall(SYS_bind, fd, &name.address, name.size), "bind");
  if (*path == '\0') return;
  Syscall(SYS_lchown, path, before.st_uid, before.st_gid);
  Syscall(SYS_chmod, path, before.st_mode);
  struct stat now = {};
  Syscall(SYS_lstat, path, &now);
  std::ranges::replace(TheFiles().socket_files, IdentityOf(before), IdentityOf(now));
}

// The world's tables know sockets by their inodes.
void RenumberSocket(uint64_t before, uint64_t now) {
  NetworkState& network = TheNetwork();
  std::ranges::replace(
      std::span(network.socket_files).first(static_cast<size_t>(network.socket_top)), before, now);
  const size_t used = std::min<size_t>(network.forcings, network.forced.size());
  for (ForcedBuffer& forced : std::span(network.forced).first(used)) {
    if (forced.file == before) forced.file = now;
  }
}

template <typename Visit>
void ForEachSocket(Visit visit) {
  for (OpenFile& open : TheImage().opened.All()) {
    if (open.socket != nullptr) visit(open, *open.socket);
  }
}

}  // namespace

bool IsSavedOption(int level, int option) {
  return level == SOL_SOCKET && (std::ranges::count(kOptions, option) != 0 ||
                                 option == SO_SNDBUFFORCE || option == SO_RCVBUFFORCE);
}

void SaveSocket(int fd, OpenFile& open) {
  SavedSocket& socket = TheImage().sockets.Add();
  open.socket = &socket;
  if (OptionOfSocket<int>(fd, SO_DOMAIN) != AF_UNIX)
    Refuse("a socket does not belong to the world");
  socket.type = OptionOfSocket<int>(fd, SO_TYPE);
  socket.listens = OptionOfSocket<int>(fd, SO_ACCEPTCONN) != 0;
  if (socket.listens) socket.backlog = BacklogOf(open.identity);
  socket.peer = OptionOfSocket<ucred>(fd, SO_PEERCRED);
  CorrectPeer(fd, socket.peer);
  for (size_t i = 0; i < kOptions.size(); ++i) {
    SavedSocket::Option& option = socket.options[i];
    option.size = sizeof option.value;
    Syscall(SYS_getsockopt, fd, SOL_SOCKET, kOptions[i], &option.value, &option.size);
  }
  ReadSocketName(SYS_getsockname, fd, socket.name);
  socket.is_connected = ReadSocketName(SYS_getpeername, fd, socket.peer_name);
  if (socket.type != SOCK_DGRAM) socket.peer_name.size = 0;
  // Linux generates five digits as the name of a client that sends credentials.
  constexpr socklen_t kRandomName = kNoName + 6;
  if (socket.name.size == kRandomName && *PathOf(socket.name) == '\0') socket.name.size = 0;
  for (SavedSocket& other : TheImage().sockets.All()) {
    if (&other != &socket && HoldsName(socket) && HoldsName(other) &&
        std::memcmp(&other.name.address, &socket.name.address, sizeof other.name.address) == 0) {
      Refuse("two sockets are bound to the same path");
    }
  }
  const std::string_view path = socket.name.size == 0 ? "" : PathOf(socket.name);
  if (!path.empty() && (!IsPrivateToWorld(path) || path.ends_with("/.socket"))) {
    Refuse("a socket's path is relative or too long");
  }
}

void SendIdentityToPeers(const SavedProcess& process) {
  for (const SavedDescriptor& one : process.descriptors) {
    if (!IsPaired(one)) continue;
    Must(Syscall(SYS_sendto, one.number, &one.open, sizeof(void*), MSG_DONTWAIT | MSG_NOSIGNAL,
                 nullptr, 0),
         "send");
  }
}

void PairSockets(const SavedProcess& process) {
  for (const SavedDescriptor& one : process.descriptors) {
    if (!IsPaired(one) || one.open->socket->other_end != nullptr) continue;
    Must(Syscall(SYS_recvfrom, one.number, &one.open->socket->other_end, sizeof(void*),
                 MSG_DONTWAIT, nullptr, nullptr),
         "recv");
  }
}

void RestoreSockets() {
  ForEachSocket([](const OpenFile& /*open*/, SavedSocket& socket) {
    for (SocketName* const name : {&socket.name, &socket.peer_name}) {
      if (name->size != 0) RenameWorld({PathOf(*name), name->size - kNoName});
    }
  });
  ForEachSocket([](OpenFile& open, const SavedSocket& /*socket*/) {
    if (open.fd == 0) MakeSocket(open);
  });
  ForEachSocket([](OpenFile& open, SavedSocket& socket) {
    SetOptions(open);
    open.value = StatusOfDescriptor(open.fd).st_ino;
    RenumberSocket(open.identity, open.value);
    if (HoldsName(socket)) BindAgain(open.fd, socket.name);
    if (!socket.listens) return;
    Must(Syscall(SYS_listen, open.fd, socket.backlog), "listen");
    NoteBacklog(open.value, socket.backlog);
  });
  ForEachSocket([](const OpenFile& open, const SavedSocket& socket) {
    const SocketName& name = socket.peer_name;
    if (name.size != 0) Must(Syscall(SYS_connect, open.fd, &name.address, name.size), "connect");
  });
}

void ListenAgain(const SavedProcess& process) {
  for (const SavedDescriptor& one : process.descriptors) {
    const SavedSocket* const socket = one.open->socket;
    if (socket != nullptr && socket->listens && socket->peer.pid == process.pid &&
        socket->peer.uid == Syscall(SYS_geteuid)) {
      Must(Syscall(SYS_listen, one.number, socket->backlog), "listen");
    }
  }
}

void RestorePeers(int (*new_pid)(int pid)) {
  CheckpointState& state = TheCheckpoint();
  state.peer_count = 0;
  ForEachSocket([&](const OpenFile& open, const SavedSocket& socket) {
    if (socket.other_end == nullptr) return;
    if (state.peer_count == state.peers.size()) Refuse("the world is too large");
    state.peers[state.peer_count++] = {
        open.value, {new_pid(socket.peer.pid), socket.peer.uid, socket.peer.gid}};
  });
}

void CorrectPeer(int fd, ucred& peer) {
  const auto peers = std::span(TheCheckpoint().peers).first(TheCheckpoint().peer_count);
  if (peers.empty()) return;
  const auto found = std::ranges::find(peers, StatusOfDescriptor(fd).st_ino, &RestoredPeer::file);
  if (found != peers.end()) peer = found->peer;
}

}  // namespace kernel
}  // namespace cmapsim
