// The nodes of a world, and their network (sim/world/kernel/network.h).
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>

#include "sim/core/time.h"
#include "sim/world/kernel/shared/capacity.h"

namespace cmapsim {
inline namespace kernel {

// The first process is on no node, so that it goes on when one is frozen or loses its power.
inline constexpr int kInitNode = kMostNodes;
inline constexpr int kMostAddresses = 8;
// With udpu each node has a socket for each node.
inline constexpr int kMostNetworkSockets = 2 * kMostNodes * kMostNodes;
inline constexpr int kMostDatagrams = 1 << 16;  // in flight at once
inline constexpr int kMostBlocks = 1 << 18;
inline constexpr uint32_t kMtu = 1500;  // of eth0

// An address of the network (network.h). IPv4 is mapped into IPv6: ::ffff:127.0.0.1.
using Ip = std::array<uint8_t, 16>;
inline constexpr Ip kAnyIpv4 = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff};
inline constexpr size_t kIpv4At = 12;  // where the four bytes of such an address are

[[nodiscard]] inline bool IsIpv4(const Ip& ip) {
  return std::equal(ip.begin(), ip.begin() + kIpv4At, kAnyIpv4.begin());
}
struct SocketAddress {
  Ip ip;
  uint16_t port;
};

// A node as its programs see it: its host name, addresses and clock.
struct Machine {
  std::array<char, 64> name;
  int addresses;  // the number of `ips` in use; loopback addresses are not among them
  std::array<Ip, kMostAddresses> ips;
  std::array<std::array<char, 64>, kMostAddresses> names;  // of each address; empty: `name`
  uint32_t id;                                             // as the service knows it
  Nanos frozen_until;
  Nanos clock_ahead;  // the offset of this node's CLOCK_REALTIME
  Nanos head_start;   // the processor time that getrusage reports for each process
  bool down;          // eth0 is down, and has no addresses
};

// The path from a node to one address of another node.
struct Link {
  bool cut;
  bool ordered;  // no datagram overtakes another
  Nanos latency;
  Nanos jitter;   // each datagram gets a random extra delay of up to this
  uint32_t loss;  // lost packets per million
  uint32_t mtu;   // larger packets are lost; 0: none is
  int64_t rate;   // bits per second; 0: no limit
  Nanos busy_until;
  Nanos last_due;      // when the last datagram arrives
  Nanos errors_until;  // the rate limit of ICMP is used up until then
};

// A buffer of a Unix socket that is larger than Linux's (calls/socket_buffers.h).
struct ForcedBuffer {
  uint64_t file;  // the socket's inode
  int option;     // SO_RCVBUF or SO_SNDBUF
  int size;
};

// One block in the linked list of a ByteQueue.
struct ByteBlock {
  uint32_t next;
  std::array<char, 2044> bytes;
};
// A FIFO queue of bytes, stored in NetworkState::blocks (network/bytes.h).
struct ByteQueue {
  uint32_t first;  // the first and last block; meaningless if `size` is 0
  uint32_t last;
  uint32_t begin;  // the offset in the first block
  uint32_t size;
};

enum class TcpState : uint8_t { kNew, kListens, kConnects, kOpen, kEnded };

// The TCP state of one socket: a listener, or one end of a connection (network/tcp.h).
struct TcpEnd {
  TcpState state;
  bool unreported;   // connect(2) has not yet told how it went
  bool sent_end;     // this end's FIN has reached the other end
  bool got_end;      // the other end's FIN has arrived here
  bool ended_first;  // this end sent its FIN first, so it has the TIME_WAIT
  bool stalled;      // something that it sent was not acknowledged
  int other;         // the other end: an index, and the id that it had
  uint32_t other_id;
  uint32_t listener;  // the id of the socket in whose queue it waits for accept(2)
  int backlog;
  int waiting;  // connections that wait for accept(2) on this listener
  int tries;    // retransmissions or keepalive probes without an answer
  Nanos stalled_since;
  Nanos heard;  // when the other end was last heard from
  Nanos due;    // when this end's timer fires; 0: never

  uint64_t written;  // bytes that the program has written
  uint64_t taken;
  uint64_t urgent_end;  // the value of `taken` just after the MSG_OOB byte; 0: there is none
  bool has_urgent;      // the program has not read that byte
  char urgent;
};

// A socket of the network. A TCP socket can exist before accept(2) and after close(2).
struct NetworkSocket {
  uint32_t id;  // 0: free
  int node;
  int family;
  int type;
  int protocol;
  int error;  // for SO_ERROR
  bool bound;
  bool chose_address;  // bind(2) named the address, so a disconnect keeps it
  bool chose_port;
  bool connected;  // only for datagram sockets
  bool read_shut;
  bool write_shut;
  bool has_edges;    // an epoll instance watches it with EPOLLET
  int next_at_port;  // the next in its list of NetworkState::udp_ports
  int tokens;        // network/readiness.h
  SocketAddress local;
  SocketAddress peer;
  SocketAddress corked_to;  // where `unsent` goes, if it is a datagram
  bool corked;
  uint32_t charged;  // what its datagrams and errors count towards SO_RCVBUF
  ByteQueue unread;  // each datagram begins with its head
  ByteQueue errors;
  ByteQueue unsent;
  TcpEnd tcp;
  std::array<int, 64> options;  // network/options.h
};

// The addresses and other metadata of a datagram.
struct DatagramHead {
  SocketAddress from;
  SocketAddress to;
  uint32_t size;
  uint8_t service;  // the type of service, or the traffic class
  uint8_t hops;
  int error;  // of a datagram returned to its sender: ECONNREFUSED or EMSGSIZE
  Nanos arrived;
};

// A datagram that is under way.
struct Datagram {
  Nanos due;
  uint64_t order;
  int node;  // where it arrives
  DatagramHead head;
  ByteQueue bytes;
};

// The address of a connection in TIME_WAIT.
struct ClosedPort {
  Nanos until;
  int node;
  SocketAddress place;
  bool shares_address;
  bool shares_port;
};

// What a program has asked of an epoll instance about a socket of the network.
struct SocketWatch {
  uint32_t socket_id;  // 0: free
  int socket;          // its index
  int process;
  int epoll;
  int fd;
  uint32_t events;
  uint64_t data;
};

// What has happened to a node that its sockets depend on. The first process sets these, and
// NetworkState::changed.
struct NodeOnNetwork {
  bool off;         // the node has no power, and answers nothing
  bool lost_power;  // the kernel has yet to drop the network state from before a power loss
  bool has_closed;  // descriptors may have gone without close(2); the kernel sets this one
};

struct NodeTable {
  int count;
  std::array<Machine, kInitNode + 1> all;
};

// All links, sockets and datagrams in flight of a world.
struct NetworkState {
  // By sender, receiver, and the index of the receiver's address.
  std::array<std::array<std::array<Link, kMostAddresses>, kMostNodes>, kMostNodes> links;
  uint64_t random;   // decides losses and delays, and nothing else
  uint64_t carried;  // datagrams between nodes
  bool changed;      // a link or one of `nodes` has changed: see AttendToNetwork
  std::array<NodeOnNetwork, kInitNode + 1> nodes;
  uint32_t forcings;
  int socket_top;  // sockets from here on are free
  int watch_top;
  uint32_t last_id;
  uint16_t last_port;
  Nanos next_timer;  // when the next TCP timer fires; 0: never
  int under_way;     // datagrams in flight
  uint64_t order;    // the counter for Datagram::order
  uint32_t block_top;
  uint32_t free_blocks;  // the number of free blocks below `block_top`
  uint32_t first_free_block;
  uint32_t closings;
  // Lists of the bound UDP sockets, by a hash of node and port. Each link is an index plus 1.
  std::array<int, 1024> udp_ports;
  std::array<ClosedPort, 1024> closed;                     // the last ones
  std::array<ForcedBuffer, kMostNetworkSockets> forced;    // the last ones
  std::array<uint64_t, kMostNetworkSockets> socket_files;  // inodes of `sockets`; 0: no descriptor
  std::array<NetworkSocket, kMostNetworkSockets> sockets;
  std::array<SocketWatch, kMostNetworkSockets> watches;
  std::array<Datagram, kMostDatagrams> datagrams;  // a heap: the first one is due first
  std::array<ByteBlock, kMostBlocks> blocks;
};

}  // namespace kernel
}  // namespace cmapsim
