// A world: a program, all its children, and the services that they talk to, on one virtual clock.
//
// The processes are real, and so are their sockets, pipes and files: Linux itself answers. Only one
// thread of all processes runs at a time, and virtual time moves when no thread can go on. So the
// same programs make the same system calls with the same results in each run.
//
//   cmapsim run -- sh -c 'sleep 3600; corosync-cmapctl -g totem.version'
//
// How it works:
// - The kernel (entry.cc) is a static program at a fixed address. It maps a program into its own
//   process and catches each of its system calls (calls/calls.h). exec starts the kernel again.
// - All processes map one piece of memory, the World below.
// - A call that would wait gives the turn away (scheduler.h).
//
// The code of the kernel runs inside the handler of a signal, without a C library. Most of this
// floor belongs to it. first_process.cc, service/ and cluster/ are the first program of each world,
// and making/ is for those who make one.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <span>

#include "sim/client/worker_protocol.h"
#include "sim/core/time.h"
#include "sim/kernel/shared/adopted_process.h"
#include "sim/kernel/shared/program_state.h"
#include "sim/kernel/shared/snapshot_state.h"

namespace cmapsim {
inline namespace kernel {

// Descriptors that each process of the world has, and that programs neither see nor close.
inline constexpr int kMemoryFd = 199;   // of the World
inline constexpr int kLogFd = 198;      // of LogRecords
inline constexpr int kPreloadFd = 197;  // the library that counts calls
inline constexpr int kSavedFd = 196;    // of SavedFiles
inline constexpr int kFirstOwnFd = kSavedFd;

// The type of an entry of a program's auxiliary vector (getauxval(3)): 1 if its calls are counted.
inline constexpr uint64_t kIsCounted = 0x636d6170;

// As its first word, it makes the first process lead a cluster (cluster/leader.h).
inline constexpr char kClusterLeader[] = "cmapsim-cluster";

// Bytes of a line in the trace of a cluster.
inline constexpr size_t kLongestEvent = 1 << 16;

inline constexpr Nanos kNever = INT64_MAX;
// 2027-01-15 08:00:00 UTC: the date at which each world begins.
inline constexpr Nanos kEpoch = 1'800'000'000 * kSecond;

// The number of the first process, as programs see it. Others follow it.
inline constexpr int kFirstNumber = 100;

inline constexpr int kMostThreads = 512;
inline constexpr int kMostTimers = 256;
inline constexpr int kRememberedProcesses = 1 << 16;
inline constexpr int kRememberedSockets = 256;
inline constexpr int kBufferedRecords = 1 << 14;
inline constexpr int kMostNodes = 16;
inline constexpr int kMostAddresses = 8;
inline constexpr int kMostNetworkSockets = 4096;
inline constexpr int kMostDatagrams = 8192;
inline constexpr size_t kMostBytes = 65536;  // in a datagram

// kLends: Linux holds the thread until a child that borrows its memory has its own.
enum class State : uint8_t { kFree, kReady, kRuns, kWaits, kLends };

// What a waiting thread waits for, beside its deadline. What others do marks the threads that have
// to look again.
enum Awaited : uint32_t {
  kNothing = 0,
  kData = 1,   // in a descriptor
  kRoom = 2,   // in a descriptor
  kChild = 4,  // a process that ends or stops
  kFutex = 8,
  kSignal = 16,   // nothing but a signal, or the deadline
  kOutside = 32,  // data from outside the world
  kBusy = 64,     // it has not asked to wait: it has had the turn for too long
  kGate = 128,
  kAnything = ~0U,
};

inline constexpr uint32_t kHasTurn = 1;

// The command of a cluster's plan from which a process descends (cluster/events.h).
struct PlannedCommand {
  bool exists;
  int source;
  int index;

  bool operator==(const PlannedCommand&) const = default;
};

// Of a user or a group (nodes/users.h).
struct CredentialIds {
  uint32_t real;
  uint32_t effective;
};

struct Thread {
  std::atomic<uint32_t> go;  // kHasTurn, or an order (snapshot/snapshot.h)
  State state;
  bool looks;         // something that it waits for may have come
  bool woken;         // its futex
  bool shares_futex;  // the futex is one between processes
  bool borrows;       // a child that runs in its parent's memory until it executes a program
  bool stopped;       // its process got SIGSTOP
  bool waits_really;  // only data from outside can help: it waits in real time
  uint32_t awaits;
  int pid;  // Linux's numbers
  int tid;
  int process;  // the numbers that programs see
  int number;
  int node;    // the machine that it runs on: an index
  int call;    // the system call that it is in
  int lender;  // whose memory a child borrows: an index
  Nanos deadline;
  Nanos waited;      // when it last waited for something
  int epoll;         // the instance in which it waits, plus 1
  uint64_t signals;  // World::signals when it began to wait there
  uint64_t futex;
  uint64_t futex_order;
  uint64_t clear_tid;  // Linux clears this word when the thread ends
  std::array<char, 16> program;

  // A new thread or process has these from the thread that begins it.
  bool of_program;        // and not of the service
  uint64_t exit_handler;  // a handler for a crash and for kCloseSignal, or 0
  PlannedCommand command;
  CredentialIds user;
  CredentialIds group;

  bool aside;        // its descriptors lead only to threads that have this too (lasting_world.h)
  bool unconnected;  // what the program sends cannot reach it, so it need not look then
  bool closes;       // its wait ends, because the world does (closing.h)
  bool keeps_turn;   // for example while it writes a line of the trace
  int task;          // its number in traces and schedules, in the first process of the program
  int stop_signal;
  int raises;     // a fault's signal, which comes when it waits next
  int libc_call;  // a LibcCall that has not returned, plus 1
  Work work;

  // In a world with a snapshot.
  bool sleeps;      // it does not use its stack
  bool kept;        // it was there at the snapshot
  bool parked;      // its process has ended, but only for the world
  bool is_awaited;  // and the parent has not asked for `status` yet
  int status;
};

// A timer that sends a signal, or that makes a descriptor of timerfd_create ready.
struct Timer {
  int pid;  // 0: free
  int id;
  int signal;  // 0: `id` is a descriptor; -1: it sends none
  int tid;     // the only thread that gets the signal, or 0
  bool tells;  // the signal brings `value`
  uint64_t value;
  Nanos due;
  Nanos interval;
  bool rang;
  int overruns;  // times that it was due again before its signal was taken
};

// One system call. `data` is a hash of the bytes that it read or wrote.
struct LogRecord {
  Nanos at;
  int32_t thread;
  int32_t call;
  int64_t result;
  uint64_t data;
};

// Why a world ended before its first process did.
enum class WorldEnd : uint32_t {
  kNone,
  kDeadlock,     // nobody can go on; `detail`: the thread that noticed it
  kUntil,        // virtual time came to its bound
  kCalls,        // calls without end
  kProcessor,    // computing without a call; `detail`: the thread
  kProcesses,    // too many threads and processes
  kOutput,       // too many bytes written
  kTrace,        // the trace is full
  kUnknownCall,  // `detail`: the number of the system call
  kRefused,      // Linux refuses what a world needs; `detail`: errno
  kGivenUp,      // the run cannot be judged; `reason` says why
};

// With this signal a process says its last words.
inline constexpr int kCloseSignal = 16;  // SIGSTKFLT, which nobody uses

// snapshot/gate.h
enum class Gate : uint8_t { kOpen, kShut, kUnlocked };

enum class Leaving : uint8_t { kNobody, kThreadEnds, kProcessEnds, kProcessStops };

struct ProcessName {
  int pid;
  int number;
};

// An address of the network (network.h). IPv4 is mapped into IPv6: ::ffff:127.0.0.1.
using Ip = std::array<uint8_t, 16>;
struct Place {
  Ip ip;
  uint16_t port;
};

// A machine of the world: what its programs take for their own.
struct Node {
  std::array<char, 64> name;
  int addresses;  // how many there are, beside those of the loopback interface
  std::array<Ip, kMostAddresses> ips;
  std::array<std::array<char, 64>, kMostAddresses> names;  // empty: the node's
  uint32_t id;                                             // as corosync knows it
  Nanos frozen_until;
  Nanos clock_ahead;  // CLOCK_REALTIME
  bool down;          // eth0 is down, and has no addresses
  bool later;         // its corosync does not start with the world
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

struct World {
  // Set by the command.
  std::array<char, 16> folder;  // "/cmapsim-AbCdEf": in /dev/shm, and the world's own /dev/shm
  bool by_filter;               // catches system calls by seccomp even where prctl could do it
  bool has_program;             // false: the first process starts one of cmapsim's own
  bool has_namespaces;          // false: the machine's /dev/shm can be reached
  int processor;                // the one that all threads run on, plus 1; 0: where it begins
  bool traces;                  // the trace has the host level
  bool lists_calls;             // and numbers interposed calls
  bool plans_input;             // the program's standard input comes from the plan
  bool wants_keys;              // of the service, at the end
  bool real_time;               // virtual time passes no faster than real time
  size_t plan_size;             // at kPlanAt
  size_t faults_size;           // at kFaultsAt: the plan without keys and steps
  bool logs;
  Nanos until;          // counted from the program's start
  uint64_t call_limit;  // calls without a wait; 0: none
  uint64_t idle_limit;  // calls without a wait and without data; 0: none
  Nanos processor_limit;
  uint64_t memory_limit;             // bytes of data for each process of the program; 0: none
  uint64_t output_limit;             // bytes; 0: none
  std::array<char, 4096> corosync;   // the real one, which serves in the simulated one's place
  std::array<char, 4096> libraries;  // the folder of its libraries; empty: the machine's
  uint64_t seed;                     // of `random`, from the gate on
  Nanos real_start;                  // files that change after this have virtual times

  SnapshotState snapshot;
  uint64_t plans;  // counts the plans that runs from a snapshot have got
  Gate gate;

  std::atomic<WorldEnd> end;
  int detail;
  std::array<char, 1024> reason;  // a message for the user
  WorldEnd closing;               // why the world ends while its program runs (closing.h)
  Nanos closed_at;
  int waiting_call;     // of the thread `detail`, then
  int stopping_signal;  // that had stopped it, or 0
  bool closed;          // the program has said its last words
  // What the first process tells of the program.
  int program;       // its number; 0: it has not begun
  int status;        // as from wait
  int exec_error;    // errno if it could not be executed
  bool no_service;   // the service did not start, and said why on standard error
  size_t keys_size;  // the service's keys at the end, behind the plan
  Nanos program_start;

  // For a world that lasts (lasting/lasting_world.h). If work is free, only waits take time. Then
  // the times of a case do not depend on what the service's own timers do meanwhile.
  bool free_work;
  int suspended;  // a process whose CLOCK_MONOTONIC is behind
  Nanos suspended_for;

  std::array<uint64_t, 16> limits;  // the machine's soft ones, by RLIMIT_*
  bool lost_process;                // one was killed, and not by a process of the world

  Nanos now;
  Nanos jumped;  // how far faults have moved the clock of the date
  uint64_t calls_at_move;
  uint64_t moves;     // how often time has moved because nobody could run
  int turn;           // the thread that runs
  int top;            // threads from here on were never used
  uint64_t calls;     // all system calls
  uint64_t written;   // bytes, other than to sockets
  uint64_t burst;     // since the turn was given
  uint64_t readings;  // of a clock, since a thread waited
  uint64_t no_wait;   // since a thread really waited
  uint64_t signals;   // counts what may have sent a signal to somebody
  uint64_t order;
  uint64_t random;
  // Who has given the turn away and is about to do this: the next thread waits for it.
  Leaving leaving;
  int leaving_pid;
  int leaving_tid;
  bool filtered;  // the seccomp filter is installed: it stays over fork and exec

  int last_number;
  uint32_t processes;
  std::array<ProcessName, kRememberedProcesses> names;
  uint32_t sockets;
  std::array<uint64_t, kRememberedSockets> socket_files;  // inodes of sockets that were bound here
  uint32_t forcings;
  std::array<ForcedBuffer, 2 * kMostNetworkSockets> forced;  // the last ones
  int nodes;
  std::array<Node, kMostNodes + 1> node;  // the last is nobody's: who leads a cluster is there
  // By sender, receiver, and the index of the receiver's address.
  std::array<std::array<std::array<Link, kMostAddresses>, kMostNodes>, kMostNodes> links;
  uint64_t carried;  // datagrams between nodes
  int holds;         // how many of `held` are used
  std::array<HeldBytes, 64> held;
  bool is_cluster;       // it has a leader (cluster/leader.h)
  bool simulates_users;  // nodes/users.h
  uint32_t turns;        // calls of a million after which a thread gives the turn away
  int network_top;       // sockets from here on were never used
  uint32_t network_ids;
  uint16_t last_port;
  std::array<uint64_t, kMostNetworkSockets> network_files;  // their inodes; 0: free
  std::array<NetworkSocket, kMostNetworkSockets> network;
  int datagram_top;
  std::array<Datagram, kMostDatagrams> datagrams;
  std::array<std::array<char, kMostBytes>, kMostDatagrams> datagram_bytes;
  std::array<uint64_t, 3> outside;  // inodes of the descriptors that the world was started with
  int timer_top;                    // timers from here on were never used
  std::array<Timer, kMostTimers> timers;
  std::array<Thread, kMostThreads> threads;
  uint64_t recorded;
  std::array<LogRecord, kBufferedRecords> records;
  AdoptedProcess guest;
  ProgramState of_program;
  std::array<uint64_t, 1 << 14> of_corosync;  // service/corosync_state.h
};

// What stands behind the World in the same memory: the trace, as in client::SharedState, and the
// encoded plan.
inline constexpr size_t kTraceAt = (sizeof(World) + 4095) & ~size_t{4095};
inline constexpr size_t kFaultsAt = kTraceAt + kTraceFileSize;
inline constexpr size_t kFaultsRoom = size_t{16} << 20;
inline constexpr size_t kPlanAt = kFaultsAt + kFaultsRoom;
inline constexpr size_t kPlanRoom = size_t{64} << 20;
inline constexpr size_t kWorldSize = kPlanAt + kPlanRoom;

// Where each process of the world has it.
inline constexpr uint64_t kWorldAddress = 0x7e8100000000;
[[nodiscard]] inline World& TheWorld() { return *reinterpret_cast<World*>(kWorldAddress); }
[[nodiscard]] inline bool HasCorosync(const World& world = TheWorld()) {
  return world.corosync[0] != '\0';
}
[[nodiscard]] inline std::span<Thread> UsedThreads() {
  return {TheWorld().threads.data(), static_cast<size_t>(TheWorld().top)};
}
// For code outside the kernel.
[[nodiscard]] inline Thread& RunningThread() {
  return TheWorld().threads[static_cast<size_t>(TheWorld().turn)];
}

}  // namespace kernel
}  // namespace cmapsim
