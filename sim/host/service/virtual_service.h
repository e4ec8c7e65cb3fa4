// The service's process on the virtual host: it accepts connections, reads requests from both
// transports, lets the CMAP state machine (sim/service/cmap) answer them, and can die, stop, go on
// and come back.
//
// To a client it behaves like libqb 2.0.6's server and corosync 3.1.7's code around it. It sends
// the notifications of a change before the reply to the request that made the change. Messages that
// do not fit into a full ring or socket wait in a queue, and follow when there is space. It
// disconnects a client that writes nonsense. Faults of the service in the plan change what it does
// (sim/service/server/endpoint.h).
//
//   service.BeginRun(plan, keys);
//   const int connection = service.Connect(stream);   // the client has called connect(2)
//   service.OnStreamBytes(connection, bytes);     // carried out with other pending events
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/scheduler.h"
#include "sim/host/machine/host_lines.h"
#include "sim/host/machine/timeline.h"
#include "sim/host/service/client_ends.h"
#include "sim/host/service/ring_pool.h"
#include "sim/host/service/sent_datagrams.h"
#include "sim/injection/injector.h"
#include "sim/plan/client/worker_protocol.h"
#include "sim/plan/fault.h"
#include "sim/plan/plan.h"
#include "sim/service/cmap/service.h"
#include "sim/service/server/endpoint.h"
#include "sim/service/server/served_cluster.h"
#include "sim/service/wire/inbox.h"
#include "sim/service/wire/message_faults.h"
#include "sim/service/wire/messages.h"
#include "sim/service/wire/ring.h"

namespace cmapsim {
inline namespace host {

// In a run, this many connections get a number of their own. Later connections reuse the numbers of
// those that are gone.
inline constexpr int kNumberedConnections = 256;
inline constexpr size_t kControlPage = 4096;

// One client's connection, as the service's process has it.
struct VirtualConnection {
  enum class Stage : uint8_t { kAuthenticating, kEstablished, kGone };

  Stage stage = Stage::kAuthenticating;
  std::optional<model::Service> service;  // nothing: CMAP
  ServiceStream* stream = nullptr;        // the client's end; null once it closed it
  std::string received;                   // stream bytes before the connection is established
  size_t wakeups = 0;                     // stream bytes after that: each tells of a request
  bool shm = true;
  uint32_t max_message = 0;
  // The connection's names, and the answer to its set-up. Most runs need the same ones, so they are
  // kept from one run to the next. They are made again if one of these values has changed.
  struct NamedFor {
    int pid = 0;
    bool shm = true;
    uint32_t max_message = 0;
    std::optional<model::Service> service = {};
    bool operator==(const NamedFor&) const = default;
  };
  NamedFor named_for;
  std::string base;                           // "/dev/shm/qb-PID-PID-FD-NNNNNN/qb"
  std::array<std::string, kFileKinds> paths;  // of its files: FileKind + ring
  std::string response;
  bool directory = false;  // the directory of `base` exists
  unsigned files = 0;      // FileKind bits: the file exists
  unsigned truncated = 0;  // FileKind bits: the client cut it short
  int damaged = 0;         // how often the client removed or cut a file that the service still used
  unsigned open = 0;       // FileKind bits: the client has it open
  unsigned mapped = 0;     // FileKind bits: the client has it mapped
  int opener = 0;          // the task that opened a file last
  RingBlock* block = nullptr;
  std::array<wire::Ring, kRingCount> rings;
  int32_t* control = nullptr;           // socket: three times {sent, flow control}
  ServiceDatagrams* replies = nullptr;  // socket: the client's bound sockets
  ServiceDatagrams* events = nullptr;
  std::deque<std::string> requests;  // socket: not yet read
  wire::Inbox inbox;                 // socket: where they are read
  SentDatagrams sent_requests, sent_replies, sent_events;
  bool answered = false;       // socket: the service has connected back to the client
  size_t unsent_wakeups = 0;   // shm: events in the ring whose byte found no space in the stream
  bool accepts_later = false;  // TimelineEventKind::kAccept is scheduled

  // How many bytes of datagrams the service may have on the way. libqb asks for max_message if the
  // usual size is less, and the kernel doubles that (socket(7)).
  [[nodiscard]] size_t SendBuffer() const {
    constexpr uint32_t kUsual = 212992, kMost = 4194304;  // net.core.wmem_default, wmem_max
    return max_message < kUsual ? kUsual : 2 * size_t{std::min(max_message, kMost)};
  }
  // A ring needs 12 bytes of its size for itself, and the kernel 32 bytes of a send buffer.
  [[nodiscard]] size_t LargestReply() const {
    return shm ? wire::RingDataSize(max_message) - 12 : SendBuffer() - 32;
  }
  void SetFlowControl(int32_t flow);

  [[nodiscard]] std::string_view Directory() const {
    constexpr std::string_view kLast = "/qb";
    return {base.data(), base.empty() ? 0 : base.size() - kLast.size()};
  }
  [[nodiscard]] std::string_view ServiceName() const {
    return service ? NameOf(*service) : kServiceName;
  }
  // The end of a socket's name, such as "-event". Empty if it is none of this connection's.
  [[nodiscard]] std::string_view SocketOf(std::string_view name) const {
    if (shm || !name.starts_with(base) || !name.substr(base.size()).starts_with('-')) return {};
    name.remove_prefix(base.size() + 1);
    return name.starts_with(ServiceName()) ? name.substr(ServiceName().size()) : std::string_view();
  }
};

class VirtualService : private server::ServedCluster::Host {
 public:
  VirtualService(Timeline& time, HostLines& lines, Injector& injector);
  ~VirtualService() override;

  void BeginRun(const Plan& plan, const cmap::KeyTable& keys);
  void EndRun();

  [[nodiscard]] bool alive() const { return alive_; }
  [[nodiscard]] bool stopped() const { return stopped_; }
  // A dead service still has its last keys here.
  [[nodiscard]] const cmap::Service& maps() const { return service_; }
  [[nodiscard]] cmap::Service& maps() { return service_; }
  [[nodiscard]] int pid() const { return pid_; }
  [[nodiscard]] bool HasHadPid(int pid) const;
  // From the next run on, clients can also connect to cfg, CPG, quorum and votequorum. `refuse` is
  // called for a request that needs a world, and must not return.
  void ServeOtherServices(void (*refuse)(std::string_view function));
  [[nodiscard]] bool serves_other_services() const { return refuse_ != nullptr; }
  // For kAsksForMembers and the other questions of endpoint.h. They need ServeOtherServices.
  [[nodiscard]] std::string AnswerQuestion(int64_t question, const Step& step);
  [[nodiscard]] bool OutlivesProcess(const Step& step);
  // A fuzzer instead connects their model directly to the program, and needs these hooks.
  struct OtherServices {
    void (*after_death)() = [] {};
    void (*after_restart)() = [] {};
    void (*after_reload)() = [] {};
    void (*run_event)(int64_t number) = [](int64_t) {};  // of TimelineEventKind::kOtherServices
  };
  void SetOtherServices(const OtherServices& others) { others_ = others; }
  void Kill();
  void Stop();
  void Continue();
  void Start();

  // The client's calls cause these. Connections are indexes, from 0 in the order of connecting.
  // This one returns the connection, or -ECONNREFUSED.
  [[nodiscard]] int Connect(ServiceStream* stream, std::optional<model::Service> service = {});
  void OnStreamBytes(int connection, std::string_view bytes);
  void OnClientClosed(int connection);
  // Returns 0 or an errno of writev. `buffer` is the sender's SO_SNDBUF.
  [[nodiscard]] int OnDatagram(int connection, std::string_view bytes, size_t buffer);
  // Whether OnDatagram would return EAGAIN.
  [[nodiscard]] bool IsFull(int connection, size_t buffer);
  // The client has moved bytes, or has learnt that there are no more.
  void NoteProgress() { time_.Progress(); }
  // The connection whose directory this path or name begins with, or -1.
  [[nodiscard]] int FindConnection(std::string_view path) const;
  // Returns the field in which a connection points to the client's socket of this name. Null if the
  // service never sends to that name.
  [[nodiscard]] ServiceDatagrams** FindClientSocketSlot(std::string_view name);
  // The connection for which the service has a datagram socket of this name, or -1.
  [[nodiscard]] int FindConnectionOfServiceSocket(std::string_view name) const;
  [[nodiscard]] VirtualConnection& connection(int index) {
    return *connections_[static_cast<size_t>(index)];
  }
  [[nodiscard]] int connection_count() const { return connection_count_; }
  // The connection whose control file is mapped at this address, or -1.
  [[nodiscard]] int FindControl(const void* address) const;
  [[nodiscard]] RingPool& rings() { return rings_; }

  // Carries out an event of the service. Returns false if it is stopped, and keeps it for later.
  bool RunEvent(const Scheduler::Entry& event);
  // Sends queued events where there is space now.
  void FlushQueues();
  [[nodiscard]] bool has_queued() const { return full_; }
  [[nodiscard]] const server::Endpoint& endpoint() const { return endpoint_; }
  // If the service is stopped, keeps the entry until Continue and returns true.
  bool PostponeIfStopped(const Scheduler::Entry& entry);

  // Carries out a step of a peer, of the service itself or of its cluster, at once.
  cmap::CsError CarryOut(const Step& step);
  // What the faults of the service have counted in this run.
  [[nodiscard]] const server::Endpoint::Counts& counts() const { return counts_; }
  // Injects the faults of a request into the oldest connection, which has made none. It does
  // nothing over sockets, as Server::CarryOutCommand explains.
  void CountRequestAtOnce();

 private:
  void ReadFromClient(int connection);
  void Accept(int connection);
  void UpdateStats();
  // Reads requests again if the synchronisation with other members is over.
  void EndSync();

  void BeginProcess();
  void Sync(Nanos duration_ns);
  [[nodiscard]] bool IsInSyncStep(const VirtualConnection& c) const;
  [[nodiscard]] bool IsHeld(const VirtualConnection& c) const;
  void SetFlowControl(VirtualConnection& c) const;
  // Updates the flow control and reads held requests, if the model's state calls for that.
  void FollowCluster();
  // A number for a new connection, or -1.
  [[nodiscard]] int AllocateConnection();
  void Establish(VirtualConnection& c, int index);
  void AssignFileNames(VirtualConnection& c, int index) const;
  void Refuse(VirtualConnection& c, int error);
  void SetUpShm(VirtualConnection& c);
  void SetUpSocket(VirtualConnection& c, int index);
  void Disconnect(int index);
  void ReadRequests(int index);
  // Returns false if the service died, stopped or closed the connection at this request. The
  // request is then not carried out.
  bool Admit(int index, std::string_view message = {});
  void AnswerRequest(int index, std::string_view message);
  void AnswerOtherRequest(int index, std::string_view message);
  void Notify(int index, const cmap::Notification& n);
  void SendOtherEvent(server::Endpoint::ClientId index, std::string_view bytes) override;
  void WakeClusterAt(Nanos due_ns) override;

  // Endpoint::Below. A ClientId is the index of a connection.
  [[nodiscard]] Nanos Now() override;
  [[nodiscard]] std::optional<uint64_t> SeedOfFaults() override;
  void SendReply(server::Endpoint::ClientId index, std::string_view bytes) override;
  [[nodiscard]] bool SendEvent(server::Endpoint::ClientId index, server::Parts parts,
                               bool again) override;
  void WakeAt(server::Endpoint::ClientId index, Nanos due_ns) override;
  void Close(server::Endpoint::ClientId index) override { Disconnect(static_cast<int>(index)); }
  [[nodiscard]] bool Raise(int signal, std::optional<Nanos> undone_after_ns) override;
  // Writes into a ring of the connection. Returns false if there is no space now.
  bool WriteChunk(VirtualConnection& c, RingIndex ring, server::Parts parts);
  // Sends an event over sockets. Returns false if there is no space now.
  bool SendDatagram(VirtualConnection& c, server::Parts parts, size_t size);
  void SendWakeups(VirtualConnection& c);
  void ScheduleReadable(int index);
  // Tells the statistics how long the service has run, because some count while nothing happens.
  // This is only for plans in which reading a clock moves time.
  void UpdateUptime();
  // Schedules the next update of the statistics, if it would change something.
  void ScheduleStats();

  Timeline& time_;
  HostLines& lines_;
  const Plan* plan_ = nullptr;
  OtherServices others_;
  RingPool rings_;
  cmap::Service service_;
  bool alive_ = true;
  bool stopped_ = false;
  int pid_ = 0;
  Nanos begun_ns_ = 0;       // when that process began
  Nanos sync_until_ns_ = 0;  // requests wait while the daemon synchronises with other members
  bool stats_scheduled_ = false;
  const cmap::KeyTable* keys_ = nullptr;
  std::vector<Step> reloads_;  // they edited corosync.conf, which outlives the process
  std::vector<std::unique_ptr<VirtualConnection>>
      connections_;  // the first connection_count_ are in use
  int connection_count_ = 0;
  bool any_closed_ = false;  // by its client, in this run
  wire::InjectFn inject_;
  server::Endpoint::Counts counts_;
  server::Endpoint endpoint_{*this, inject_, counts_};
  void (*refuse_)(std::string_view function) = nullptr;
  model::OtherNodes other_nodes_;
  server::LastingCluster::Plain lasting_ = {};
  std::optional<Nanos> ended_ns_;                 // of the last process
  std::optional<server::ServedCluster> cluster_;  // of the current process; see ServeOtherServices
  bool is_cluster_synchronising_ = false;         // as the clients see it
  bool has_held_requests_ = false;
  bool full_ = false;  // an event or its wakeup byte is waiting for space
  std::vector<Scheduler::Entry> kept_;
  std::string reply_;
  std::string refusal_;  // of a connection set-up
  std::string head_;
  char* control_pages_ = nullptr;
};

}  // namespace host
}  // namespace cmapsim
