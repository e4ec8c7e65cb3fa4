// Prints what Linux answers to calls on internet sockets. run_world_test runs it with and without a
// world: both must print the same.
#include <arpa/inet.h>
#include <fcntl.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <signal.h>
#include <sys/epoll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <string>

#include "sim/world/kernel/tests/printing.h"

namespace {

// An address of either family.
struct Address {
  sockaddr_storage bytes = {};
  socklen_t size = sizeof bytes;

  Address() = default;
  Address(int family, const char* ip, int port = 0) {
    bytes.ss_family = static_cast<sa_family_t>(family);
    size = family == AF_INET ? sizeof(sockaddr_in) : sizeof(sockaddr_in6);
    void* const to = family == AF_INET
                         ? static_cast<void*>(&reinterpret_cast<sockaddr_in&>(bytes).sin_addr)
                         : &reinterpret_cast<sockaddr_in6&>(bytes).sin6_addr;
    inet_pton(family, ip, to);
    reinterpret_cast<sockaddr_in&>(bytes).sin_port = htons(static_cast<uint16_t>(port));
  }
  sockaddr* get() { return reinterpret_cast<sockaddr*>(&bytes); }
  [[nodiscard]] int Port() const {
    return ntohs(reinterpret_cast<const sockaddr_in&>(bytes).sin_port);
  }
  void Print(const char* what) {
    std::array<char, 64> text = {};
    getnameinfo(get(), size, text.data(), text.size(), nullptr, 0, NI_NUMERICHOST);
    std::printf("%s: %s, family %d, size %u, port %d\n", what, text.data(), bytes.ss_family, size,
                Port() != 0);
  }
};

Address NameOf(int fd) {
  Address address;
  getsockname(fd, address.get(), &address.size);
  return address;
}

int Option(int fd, int level, int name) {
  int value = -1;
  socklen_t size = sizeof value;
  return getsockopt(fd, level, name, &value, &size) == 0 ? value : -errno;
}

int Listening(int family, const char* ip, int port = 0) {
  const int fd = socket(family, SOCK_STREAM, 0);
  Address address(family, ip, port);
  return bind(fd, address.get(), address.size) == 0 && listen(fd, 5) == 0 ? fd : -1;
}

void Streams(int family, const char* any, const char* own) {
  const int listener = Listening(family, any);
  Print("listen", listener >= 0);
  NameOf(listener).Print("its name");
  Address to(family, own, NameOf(listener).Port());
  Print("bind again", bind(socket(family, SOCK_STREAM, 0), to.get(), to.size));
  const int client = socket(family, SOCK_STREAM, 0);
  NameOf(client).Print("before");
  Print("send to nobody", send(client, "x", 1, MSG_NOSIGNAL));
  char byte = 0;
  Print("receive from nobody", recv(client, &byte, 1, 0));
  Print("connect", connect(client, to.get(), to.size));
  Print("connect again", connect(client, to.get(), to.size));
  Address peer;
  const int accepted = accept4(listener, peer.get(), &peer.size, SOCK_CLOEXEC);
  peer.Print("accepted");
  Print("it is the client", peer.Port() == NameOf(client).Port());
  NameOf(accepted).Print("its own name");
  Print("getpeername", getpeername(client, peer.get(), &peer.size));
  peer.Print("the client's peer");
  Print("its port", peer.Port() == to.Port());
  Print("getpeername of a listener", getpeername(listener, peer.get(), &peer.size));
  Print("send", send(client, "hello", 5, 0));
  int size = 0;
  Print("FIONREAD", ioctl(accepted, FIONREAD, &size));
  Print("size", size);
  std::array<char, 8> bytes = {};
  Print("recvfrom", recvfrom(accepted, bytes.data(), 3, 0, peer.get(), &peer.size));
  Print("size of its address", peer.size);
  Print("read", read(accepted, bytes.data(), bytes.size()));
  Print("shutdown", shutdown(client, SHUT_WR));
  Print("read the end", read(accepted, bytes.data(), bytes.size()));
  Print("write back", write(accepted, "bye", 3));
  Print("read back", read(client, bytes.data(), bytes.size()));
  close(accepted);
  pollfd polled = {client, POLLIN | POLLRDHUP, 0};
  Print("poll", poll(&polled, 1, -1));
  close(client);
  const int other = socket(family, SOCK_STREAM, 0);
  connect(other, to.get(), to.size);
  close(accept(listener, nullptr, nullptr));
  polled = {other, POLLIN | POLLOUT, 0};
  Print("poll after the end", poll(&polled, 1, -1));
  Print("revents", polled.revents);
  Print("write once", write(other, "x", 1));
  usleep(10'000);
  Print("write twice", send(other, "x", 1, MSG_NOSIGNAL));
  close(other);
  close(listener);
  Print("refused", connect(socket(family, SOCK_STREAM, 0), to.get(), to.size));
  const int later = socket(family, SOCK_STREAM | SOCK_NONBLOCK, 0);
  Print("refused later", connect(later, to.get(), to.size));
  polled = {later, POLLOUT, 0};
  Print("poll", poll(&polled, 1, -1));
  Print("SO_ERROR", Option(later, SOL_SOCKET, SO_ERROR));
  Print("SO_ERROR again", Option(later, SOL_SOCKET, SO_ERROR));
  Print("bind to a free port", bind(socket(family, SOCK_STREAM, 0), to.get(), to.size));
}

void Nonblocking() {
  const int listener = Listening(AF_INET, "127.0.0.1");
  fcntl(listener, F_SETFL, O_NONBLOCK);
  Print("nobody comes", accept(listener, nullptr, nullptr));
  Address to = NameOf(listener);
  const int client = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  const int epoll = epoll_create1(0);
  epoll_event event = {.events = EPOLLOUT, .data = {.u64 = 3}};
  epoll_ctl(epoll, EPOLL_CTL_ADD, client, &event);
  Print("connect", connect(client, to.get(), to.size));
  Print("epoll_wait", epoll_wait(epoll, &event, 1, -1));
  Print("SO_ERROR", Option(client, SOL_SOCKET, SO_ERROR));
  Print("connect, the second time", connect(client, to.get(), to.size));
  Print("connect, the third time", connect(client, to.get(), to.size));
  char byte = 0;
  Print("nothing to read", read(client, &byte, 1));
}

void Datagrams(int family, const char* any, const char* own) {
  const int server = socket(family, SOCK_DGRAM, 0);
  Address here(family, any);
  Print("bind", bind(server, here.get(), here.size));
  Address to(family, own, NameOf(server).Port());
  const int client = socket(family, SOCK_DGRAM, 0);
  Print("send to nobody", send(client, "x", 1, 0));
  Print("sendto", sendto(client, "hello", 5, 0, to.get(), to.size));
  Print("an empty one", sendto(client, nullptr, 0, 0, to.get(), to.size));
  int size = 0;
  ioctl(server, FIONREAD, &size);
  Print("FIONREAD", size);
  std::array<char, 70000> bytes;
  Address from;
  Print("peek", recv(server, bytes.data(), 2, MSG_PEEK | MSG_TRUNC));
  Print("recvfrom", recvfrom(server, bytes.data(), 2, 0, from.get(), &from.size));
  from.Print("its sender");
  Print("the client's port", from.Port() == NameOf(client).Port());
  NameOf(client).Print("the client");
  Print("the empty one", recv(server, bytes.data(), bytes.size(), 0));
  Print("no more", recv(server, bytes.data(), bytes.size(), MSG_DONTWAIT));
  Print("the largest", sendto(client, bytes.data(), 65507, 0, to.get(), to.size));
  Print("it came", recv(server, bytes.data(), bytes.size(), 0));
  Print("too large", sendto(client, bytes.data(), 65536, 0, to.get(), to.size));
  for (int i = 0; i < 50; ++i) sendto(client, &i, sizeof i, 0, to.get(), to.size);
  int sum = 0;
  for (int i = 0; i < 50; ++i) {
    int got = 0;
    recv(server, &got, sizeof got, 0);
    sum = sum * 3 + got;
  }
  Print("fifty in order", sum);

  Print("connect", connect(client, to.get(), to.size));
  NameOf(client).Print("connected");
  Print("write", write(client, "x", 1));
  Print("read", read(server, bytes.data(), bytes.size()));
  Print("another may not answer",
        sendto(socket(family, SOCK_DGRAM, 0), "no", 2, 0, NameOf(client).get(), to.size));
  Print("nothing came", recv(client, bytes.data(), bytes.size(), MSG_DONTWAIT));
  iovec part = {bytes.data(), bytes.size()};
  msghdr header = {};
  header.msg_iov = &part;
  header.msg_iovlen = 1;
  part.iov_len = 1;
  Address back = NameOf(client);
  Print("answer", sendto(server, "yes", 3, 0, back.get(), back.size));
  Print("recvmsg", recvmsg(client, &header, 0));
  Print("it was cut off", header.msg_flags & MSG_TRUNC);
  std::array<mmsghdr, 3> several = {};
  for (mmsghdr& message : several) {
    message.msg_hdr.msg_iov = &part;
    message.msg_hdr.msg_iovlen = 1;
  }
  Print("sendmmsg", sendmmsg(client, several.data(), 2, 0));
  Print("recvmmsg", recvmmsg(server, several.data(), 3, MSG_WAITFORONE, nullptr));
  close(server);
  Print("write to a closed port", write(client, "x", 1));
  pollfd polled = {client, POLLIN, 0};
  Print("poll", poll(&polled, 1, -1));
  Print("it was refused", read(client, bytes.data(), bytes.size()));
}

void Options() {
  const int stream = socket(AF_INET, SOCK_STREAM, 0);
  const int datagrams = socket(AF_INET6, SOCK_DGRAM, 0);
  const int on = 1;
  Print("SO_DOMAIN", Option(stream, SOL_SOCKET, SO_DOMAIN));
  Print("SO_TYPE", Option(datagrams, SOL_SOCKET, SO_TYPE));
  Print("SO_PROTOCOL", Option(datagrams, SOL_SOCKET, SO_PROTOCOL));
  Print("TCP_NODELAY", Option(stream, IPPROTO_TCP, TCP_NODELAY));
  Print("set it", setsockopt(stream, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on));
  Print("TCP_NODELAY", Option(stream, IPPROTO_TCP, TCP_NODELAY));
  Print("SO_REUSEADDR", Option(stream, SOL_SOCKET, SO_REUSEADDR));
  Print("set it", setsockopt(stream, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on));
  Print("SO_REUSEADDR", Option(stream, SOL_SOCKET, SO_REUSEADDR));
  Print("set SO_KEEPALIVE", setsockopt(stream, SOL_SOCKET, SO_KEEPALIVE, &on, sizeof on));
  Print("IP_TTL", Option(stream, IPPROTO_IP, IP_TTL));
  Print("IPV6_V6ONLY", Option(datagrams, IPPROTO_IPV6, IPV6_V6ONLY));
  Print("no such option", Option(stream, IPPROTO_TCP, 9999));
  Print("no such protocol", socket(AF_INET, SOCK_STREAM, IPPROTO_UDP));
}

// Which address a datagram was sent to, as knet asks. `capacity` is that for control messages.
void Destination(int family, const char* ip, size_t capacity) {
  const int fd = socket(family, SOCK_DGRAM, 0);
  const int on = 1;
  const int level = family == AF_INET ? IPPROTO_IP : IPPROTO_IPV6;
  const int option = family == AF_INET ? IP_PKTINFO : IPV6_RECVPKTINFO;
  Print("ask for it", setsockopt(fd, level, option, &on, sizeof on));
  Print("it is on", Option(fd, level, option));
  Address any(family, family == AF_INET ? "0.0.0.0" : "::");
  Print("bind", bind(fd, any.get(), any.size));
  Address to(family, ip, NameOf(fd).Port());
  Print("sendto", sendto(fd, "", 0, 0, to.get(), to.size));
  alignas(cmsghdr) std::array<unsigned char, 64> control = {};
  msghdr message = {};
  message.msg_control = control.data();
  message.msg_controllen = capacity;
  Print("recvmsg", recvmsg(fd, &message, 0));
  Print("it was cut off", message.msg_flags & MSG_CTRUNC);
  for (size_t i = 0; i < message.msg_controllen; ++i) std::printf("%02x", control[i]);
  Print(" bytes", static_cast<long>(message.msg_controllen));
  close(fd);
}

// Both families at one port.
void BothFamilies() {
  const int listener = Listening(AF_INET6, "::");
  Address ipv4(AF_INET, "127.0.0.1", NameOf(listener).Port());
  Address any(AF_INET, "0.0.0.0", ipv4.Port());
  Print("the port is taken", bind(socket(AF_INET, SOCK_STREAM, 0), any.get(), any.size));
  const int client = socket(AF_INET, SOCK_STREAM, 0);
  Print("IPv4 to IPv6", connect(client, ipv4.get(), ipv4.size));
  Address peer;
  accept(listener, peer.get(), &peer.size);
  peer.Print("accepted");
  const int only = socket(AF_INET6, SOCK_STREAM, 0);
  const int on = 1;
  setsockopt(only, IPPROTO_IPV6, IPV6_V6ONLY, &on, sizeof on);
  Address here(AF_INET6, "::");
  Print("bind", bind(only, here.get(), here.size));
  any = Address(AF_INET, "0.0.0.0", NameOf(only).Port());
  Print("both have it", bind(socket(AF_INET, SOCK_STREAM, 0), any.get(), any.size));
  Address wrong(AF_INET, "192.0.2.1");
  Print("not ours", bind(socket(AF_INET, SOCK_STREAM, 0), wrong.get(), wrong.size));
}

// A server that forks, and clients that are other processes.
void Processes() {
  const int listener = Listening(AF_INET, "127.0.0.1");
  Address to = NameOf(listener);
  std::fflush(stdout);
  if (fork() == 0) {
    for (int i = 0; i < 3; ++i) {
      const int accepted = accept(listener, nullptr, nullptr);
      if (fork() != 0) {
        close(accepted);
        continue;
      }
      std::array<char, 16> bytes;
      const ssize_t size = read(accepted, bytes.data(), bytes.size());
      usleep(10'000);
      _exit(write(accepted, bytes.data(), static_cast<size_t>(size)) == size ? 0 : 1);
    }
    while (wait(nullptr) > 0) {
    }
    _exit(0);
  }
  close(listener);
  for (int i = 0; i < 3; ++i) {
    const int client = socket(AF_INET, SOCK_STREAM, 0);
    Print("connect", connect(client, to.get(), to.size));
    Print("write", write(client, "ping", 4));
    std::array<char, 16> bytes;
    Print("read", read(client, bytes.data(), bytes.size()));
    close(client);
  }
  int status = -1;
  wait(&status);
  Print("the server", status);
  Print("it has gone", connect(socket(AF_INET, SOCK_STREAM, 0), to.get(), to.size));
}

void Interfaces() {
  ifaddrs* list = nullptr;
  Print("getifaddrs", getifaddrs(&list));
  for (const ifaddrs* one = list; one != nullptr; one = one->ifa_next) {
    if (std::strcmp(one->ifa_name, "lo") != 0 || one->ifa_addr == nullptr) continue;
    if (one->ifa_addr->sa_family != AF_INET) continue;
    Address address;
    std::memcpy(address.get(), one->ifa_addr, sizeof(sockaddr_in));
    address.size = sizeof(sockaddr_in);
    address.Print(one->ifa_name);
    Print("flags", static_cast<long>(one->ifa_flags));
  }
  freeifaddrs(list);
  Print("if_nametoindex", if_nametoindex("lo"));
  ifreq asked = {};
  std::strcpy(asked.ifr_name, "lo");
  const int fd = socket(AF_INET, SOCK_DGRAM, 0);
  Print("SIOCGIFMTU", ioctl(fd, SIOCGIFMTU, &asked));
  Print("mtu", asked.ifr_mtu);
  std::strcpy(asked.ifr_name, "nonesuch");
  Print("no such interface", ioctl(fd, SIOCGIFMTU, &asked));
  addrinfo* found = nullptr;
  addrinfo hints = {};
  hints.ai_family = AF_INET;
  hints.ai_socktype = SOCK_STREAM;
  Print("localhost", getaddrinfo("localhost", "80", &hints, &found));
  if (found != nullptr) freeaddrinfo(found);
}

}  // namespace

int main() {
  signal(SIGPIPE, SIG_IGN);
  Streams(AF_INET, "0.0.0.0", "127.0.0.1");
  Streams(AF_INET6, "::", "::1");
  Nonblocking();
  Datagrams(AF_INET, "0.0.0.0", "127.0.0.1");
  Datagrams(AF_INET6, "::1", "::1");
  Options();
  for (const size_t capacity : {64, 20, 8}) {
    Destination(AF_INET, "127.0.0.2", capacity);
    Destination(AF_INET6, "::1", capacity);
  }
  Destination(AF_INET6, "::ffff:127.0.0.1", 64);
  BothFamilies();
  Processes();
  Interfaces();
  return 0;
}
