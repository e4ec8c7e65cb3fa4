// The simulated corosync on a real machine. libqb's clients connect to it as to corosync.
//
//   auto server = Server::Listen({.name = "cmap", .transport = Transport::kShm});
//   if (!server) return FailWith(server.error());      // for example, the name is taken
//   (*server)->Run();                                 // until SIGTERM, SIGINT, or the leader's end
//
// The server has one thread and one epoll, and it never waits for a client. A client that sends
// invalid data, does not complete its set-up or never reads loses only its own connection. The
// state machines are those of the virtual host (sim/service/cmap and model), and so are the
// messages (sim/service/wire). The *leader*, the process that has started the server
// (service_process.h), sends commands over `control`. The two are separate because clients look at
// the service's process, which is therefore really killed and stopped.
//
// This is not libqb's server (qb_ipcs), because one client can stop that for all others. After it
// has read a request from a ring, it waits for the request's byte without a limit. A shared file
// that a client cuts short kills it by SIGBUS. fixtures/programs/hostile does both. Besides, faults
// that lie need the bytes of messages, which qb_ipcs does not give out.
//
// The server removes its files in /dev/shm when a client has gone, and at its own end.
#pragma once

#include <sys/epoll.h>
#include <sys/types.h>

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <utility>
#include <vector>

#include "sim/core/time.h"
#include "sim/plan/plan.h"
#include "sim/service/cmap/service.h"
#include "sim/service/cmap/store.h"
#include "sim/service/server/channel.h"
#include "sim/service/server/endpoint.h"
#include "sim/service/server/served_cluster.h"
#include "sim/service/server/server_environment.h"
#include "sim/service/server/server_faults.h"
#include "sim/service/server/spare_rings.h"
#include "sim/service/wire/message_faults.h"

namespace cmapsim::server {

struct ServerOptions {
  std::string name = "cmap";
  Transport transport = Transport::kShm;
  // Both must outlive the server.
  const cmap::KeyTable* first_keys = &cmap::FreshCorosyncKeys();
  PersistentCounters* state = nullptr;  // null: its own
  std::vector<ArmedFault> faults = {};
  uint64_t seed = 0;
  const Plan* plan = nullptr;      // has the first statistics, and must outlive the server
  std::vector<Step> reloads = {};  // that edited corosync.conf before this process began
  bool serves_others = false;      // also cfg, CPG, quorum and votequorum; this needs a `plan`
  model::OtherNodes others = {};   // as they are when this process begins
  std::optional<Nanos> downtime_ns = {};  // since the end of the last process, if there was one
  int control = -1;                       // a stream to the leader; -1: there is none
  bool serves_all = false;                // any user may connect, as under `run`
  bool has_guest = false;                 // as in PlannedServiceOptions
  bool has_plan_client = false;           // likewise
  bool tells_last_keys = false;
  ServerEnvironment* environment = nullptr;
  std::string spare_directory = {};  // for SpareRings
};

// The most bytes of events that may wait for clients to read them. Beyond this, the client with the
// most waiting bytes is disconnected.
inline constexpr size_t kMostQueuedBytes = size_t{256} << 20;

// The leader's own connection to the state machine, for steps of others.
inline constexpr cmap::ConnectionId kLeader = -1;

// In place of a cs_error_t, these begin a frame that answers no command (see Framed).
enum class Notice : int32_t {
  kChangeOfOtherNodes = -1,  // then EncodePlan of that step (ServedCluster::Host)
  kLine = -2,                // then a line for the user
  kFailure = -3,             // likewise, and the run must end
};

class Server : private ServedCluster::Host {
 public:
  [[nodiscard]] static tl::expected<std::unique_ptr<Server>, std::string> Listen(
      ServerOptions options);
  ~Server() override;
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;

  void Run();

 private:
  struct Client {
    cmap::ConnectionId id = 0;
    std::optional<model::Service> service;  // nothing: CMAP
    int stream = -1;
    pid_t pid = 0;
    Owner owner;
    std::string received;  // part of the set-up request
    // The members below are used once the client is connected.
    std::unique_ptr<Channel> channel;
    std::string directory;
    uintmax_t directory_size = 0;  // beside a guest: of its files, as they were made
    uint32_t max_message = 0;
    size_t unsent_wakeups = 0;  // events whose byte found no space in the stream
  };
  using Clients = std::map<cmap::ConnectionId, std::unique_ptr<Client>>;

  // The source of an epoll event. The upper half of the event's data has the client's id, or the
  // model::Service of a listener.
  enum Source : uint32_t { kListener, kOtherListener, kSignals, kControl, kStream, kRequestSocket };

  explicit Server(ServerOptions options);
  [[nodiscard]] tl::expected<void, std::string> Bind();
  [[nodiscard]] tl::expected<int, std::string> ListenOn(std::string_view name) const;
  [[nodiscard]] tl::expected<void, std::string> ListenForOtherServices();
  void AddToEpoll(int fd, Source source, cmap::ConnectionId id) const;
  void HandleEvent(uint64_t tag, uint32_t events);
  void ReplaceFaultsIfChanged();
  [[nodiscard]] int WaitForEvents(std::span<epoll_event> events) const;

  // How clients come and go (server_connect.cc).
  void Accept(int listener, std::optional<model::Service> service);
  void ReadSetup(Client& client);
  void AnswerSetup(Client& client);
  [[nodiscard]] int WhyRefused(const Client& client);  // 0 or an errno
  [[nodiscard]] bool MayConnect(const Owner& owner) const;
  [[nodiscard]] int Connect(Client& client, std::string& response);  // 0 or an errno
  void Disconnect(Client& client);
  void DisconnectSlowClients();
  [[nodiscard]] size_t DescriptorsLeft() const;

  // Requests.
  void ReadStream(Client& client);
  bool ReadRequests(Client& client);  // returns true if more may be waiting
  // These two return false if the client has gone, or the request is not carried out.
  [[nodiscard]] bool AnswerRequest(Client& client);
  [[nodiscard]] bool AnswerOtherRequest(Client& client);
  [[nodiscard]] bool IsInSyncStep(const Client& client) const;
  void HoldUntilSynced(Client& client);
  void BeginSync(Nanos duration_ns);
  void SetFlowControl(const Client& client) const;
  void FollowSync();
  void ReadSignals();

  // Replies and events (server_sending.cc).
  void Notify(Client& client, const cmap::Notification& notification);
  void LimitQueuedEvents();
  void SendOtherEvent(Endpoint::ClientId id, std::string_view bytes) override;
  void SendWakeups(Client& client);
  void SendPendingMessages();
  Nanos Now() override { return now_ns_; }
  std::optional<uint64_t> SeedOfFaults() override;
  void SendReply(Endpoint::ClientId id, std::string_view bytes) override;
  bool SendEvent(Endpoint::ClientId id, Parts parts, bool again) override;
  void WakeAt(Endpoint::ClientId id, Nanos due_ns) override;
  void Close(Endpoint::ClientId id) override { Disconnect(ClientOf(id)); }
  // The process really ends or stops. The leader restarts or continues it as `state_` says.
  bool Raise(int signal, std::optional<Nanos> undone_after_ns) override;
  [[nodiscard]] Client& ClientOf(Endpoint::ClientId id) {
    return *clients_.at(static_cast<cmap::ConnectionId>(id));
  }

  // Commands of the leader (server_commands.cc).
  void ReadCommands();
  void SendNotice(Notice kind, std::string_view bytes) const;
  void OnChangeOfOtherNodes(const Step& change) override;
  [[nodiscard]] cmap::CsError TakeStep(const Step& step);
  [[nodiscard]] std::string CarryOutCommand(std::string_view command);
  void ReportStepResult(const Step& step, cmap::CsError result);
  [[nodiscard]] std::vector<FirstKey> Keys() const;
  const std::string& EncodedKeys();

  ServerOptions options_;
  SpareRings spare_;
  PersistentCounters own_state_;
  PersistentCounters& state_;
  ServerFaults faults_;
  wire::InjectFn inject_;
  Endpoint endpoint_;
  cmap::Service service_;
  const Plan empty_plan_;
  ServedCluster cluster_;
  int epoll_ = -1;
  int listener_ = -1;
  std::vector<int> other_listeners_;  // by model::Service
  int signals_ = -1;
  size_t most_descriptors_ = 0;
  size_t other_descriptors_ = 0;
  bool ending_ = false;
  Nanos now_ns_ = 0;
  Nanos begun_ns_ = 0;
  Nanos stats_ns_ = 0;  // when the statistics were last checked

  Clients clients_;
  cmap::ConnectionId last_id_ = 0;
  std::deque<cmap::ConnectionId> setting_up_;           // oldest first; some may have gone
  std::set<std::pair<Nanos, cmap::ConnectionId>> due_;  // when something is to be sent
  std::set<cmap::ConnectionId> full_;                   // without space for an event or a byte
  Nanos sync_until_ns_ = 0;                // until then no request is carried out; 0: now
  bool is_cluster_synchronising_ = false;  // as the clients see it
  std::set<cmap::ConnectionId> unsynced_;  // with requests that wait for either
  int retry_ms_ = 1;
  std::vector<cmap::ConnectionId> slow_clients_;  // disconnected when the request is done

  std::string encoded_keys_;  // a cache for EncodedKeys; each change of a key empties it
  std::string request_;
  std::string reply_;
  std::string head_;
  std::string commands_;  // received from the leader, not carried out yet
};

// Prefixes `bytes` with their length in 4 bytes. The leader sends these commands in such frames:
//   'P' + the first step's number, 8 bytes + EncodePlan: carry out its steps and arm its faults;
//       see also kAtOnce
//   'D': return all keys
//   'L': give all keys to the ServerEnvironment
//   'Q' + kAsksForMembers or kAsksIfSettled, 8 bytes
// The answer is a cs_error_t of 4 bytes, then EncodePlan of the keys that were asked for, or the
// text that answers 'Q'.
[[nodiscard]] std::string Framed(std::string_view bytes);
// Takes the first frame off `buffer` and returns its content. Nothing if it is still incomplete.
[[nodiscard]] std::optional<std::string> TakeFrame(std::string& buffer);

}  // namespace cmapsim::server
