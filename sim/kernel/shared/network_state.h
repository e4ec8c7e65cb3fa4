// The nodes of a world, and their network (sim/kernel/network.h).
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "sim/core/time.h"
#include "sim/kernel/shared/capacity.h"

namespace cmapsim {
inline namespace kernel {

// The first process is on no node, so that it goes on when one is frozen or loses its power.
inline constexpr int kInitNode = kMostNodes;
inline constexpr int kMostAddresses = 8;
inline constexpr int kMostNetworkSockets = 4096;
inline constexpr int kMostDatagrams = 8192;
inline constexpr size_t kMostBytes = 65536;  // in a datagram

// An address of the network (network.h). IPv4 is mapped into IPv6: ::ffff:127.0.0.1.
using Ip = std::array<uint8_t, 16>;
struct Place {
  Ip ip;
  uint16_t port;
};

// What the programs of a node take for their machine.
struct Machine {
  std::array<char, 64> name;
  int addresses;  // how many there are, beside those of the loopback interface
  std::array<Ip, kMostAddresses> ips;
  std::array<std::array<char, 64>, kMostAddresses> names;  // empty: the node's
  uint32_t id;                                             // as the service knows it
  Nanos frozen_until;
  Nanos clock_ahead;  // CLOCK_REALTIME
  bool down;          // eth0 is down, and has no addresses
};

// The way from a node to one address of another node.
struct Link {
  bool cut;
  Nanos latency;
  Nanos jitter;   // is drawn for each datagram, and added
  uint32_t loss;  // datagrams of a million
  uint32_t mtu;   // larger packets are lost; 0: none is
  int64_t rate;   // bits a second; 0: no bound
  Nanos busy_until;
};

// What a process has sent on a TCP connection whose link is cut.
struct HeldBytes {
  int pid;  // 0: free
  int fd;
  uint64_t file;
  uint32_t size;
  std::array<char, kMostBytes> bytes;
};

struct SocketOption {
  int level;
  int name;
  int value;
};

// A buffer of a socket that is larger than Linux's (calls/socket_buffers.h).
struct ForcedBuffer {
  uint64_t file;  // the socket's inode
  int option;     // SO_RCVBUF or SO_SNDBUF
  int size;
};

// A socket of the network, and what the Unix socket behind it does not know.
struct NetworkSocket {
  uint32_t id;  // its name in Linux; 0: it has none, because it was accepted
  int node;
  int family;
  int type;
  int protocol;
  int error;  // for SO_ERROR
  bool bound;
  bool listens;
  bool connected;
  bool connecting;  // the program was told EINPROGRESS, and not yet that it is connected
  bool ended;       // the peer has closed, and the program was not told when it wrote
  bool shares_address;
  bool shares_port;
  bool only_ipv6;
  Place local;
  Place peer;
  std::array<SocketOption, 16> options;
};

// What each datagram begins with in Linux's queue.
struct DatagramHead {
  Place from;
  Place to;
  int error;  // no datagram: an earlier one did not arrive
};

// A datagram that is under way, or that waits for room.
struct Datagram {
  bool used;
  bool blocked;  // its receiver's queue is full
  int node;      // the receiver's
  uint32_t size;
  Nanos due;
  uint64_t order;
  DatagramHead head;
};

struct NodeTable {
  int count;
  std::array<Machine, kInitNode + 1> all;
};

struct NetworkState {
  // By sender, receiver, and the index of the receiver's address.
  std::array<std::array<std::array<Link, kMostAddresses>, kMostNodes>, kMostNodes> links;
  uint64_t random;   // decides losses and delays, and nothing else
  uint64_t carried;  // datagrams between nodes
  uint32_t forcings;
  std::array<ForcedBuffer, 2 * kMostNetworkSockets> forced;  // the last ones
  int holds;                                                 // how many of `held` are used
  std::array<HeldBytes, 64> held;
  int socket_top;  // sockets from here on were never used
  uint32_t last_id;
  uint16_t last_port;
  std::array<uint64_t, kMostNetworkSockets> socket_files;  // their inodes; 0: free
  std::array<NetworkSocket, kMostNetworkSockets> sockets;
  int datagram_top;
  uint64_t order;  // numbers the datagrams
  std::array<Datagram, kMostDatagrams> datagrams;
  std::array<std::array<char, kMostBytes>, kMostDatagrams> datagram_bytes;
};

}  // namespace kernel
}  // namespace cmapsim
