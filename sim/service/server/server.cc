#include "sim/service/server/server.h"

#include <fcntl.h>
#include <sched.h>
#include <signal.h>
#include <sys/epoll.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "sim/core/process/files.h"
#include "sim/core/real_machine.h"
#include "sim/service/cmap/cluster/cluster.h"
#include "sim/service/cmap/peer_step.h"
#include "sim/service/wire/answer.h"
#include "sim/service/wire/messages.h"
#include "sim/service/wire/setup.h"

namespace cmapsim::server {
namespace {

// The most requests of one client that are carried out in a row.
constexpr int kRequestsInARow = 64;

// Takes the real-time priority that corosync takes, if that is allowed. Otherwise clients would
// wait long for answers on a busy machine.
void RunInRealTime() {
  const sched_param priority = {.sched_priority = sched_get_priority_max(SCHED_RR)};
  static_cast<void>(sched_setscheduler(0, SCHED_RR | SCHED_RESET_ON_FORK, &priority));
}

// Leaves space on the heap for a connection. If it had to grow after a snapshot, each run would
// pay for new pages, which took a twentieth of a sweep in a profile.
void ReserveHeap() {
  constexpr size_t kCapacity =
      // Stay below the sizes at which malloc uses mmap, or returns memory to Linux.
      96 << 10;
  void* volatile scratch = std::malloc(kCapacity);
  std::free(scratch);
}

// Raises the limit as far as allowed and returns it.
size_t RaiseDescriptorLimit() {
  rlimit limit = {};
  getrlimit(RLIMIT_NOFILE, &limit);
  limit.rlim_cur = limit.rlim_max;
  setrlimit(RLIMIT_NOFILE, &limit);
  getrlimit(RLIMIT_NOFILE, &limit);
  return limit.rlim_cur;
}

}  // namespace

tl::expected<std::unique_ptr<Server>, std::string> Server::Listen(ServerOptions options) {
  std::unique_ptr<Server> server(new Server(std::move(options)));
  if (auto bound = server->Bind(); !bound) return tl::unexpected(std::move(bound.error()));
  return server;
}

Server::Server(ServerOptions options)
    : options_(std::move(options)),
      spare_(options_.transport == Transport::kShm ? options_.spare_directory : "", options_.name),
      state_(options_.state != nullptr ? *options_.state : own_state_),
      faults_(options_.faults, options_.seed, state_),
      inject_([this](FaultKind kind, int64_t nth, const wire::Changes& changes) {
        if (options_.environment != nullptr) options_.environment->OnPoint(kind, nth);
        return faults_.Inject(kind, nth, changes);
      }),
      endpoint_(*this, inject_, state_.counts),
      service_(*options_.first_keys),
      cluster_(*this, endpoint_, service_, options_.plan != nullptr ? *options_.plan : empty_plan_,
               {options_.others, state_.cluster}) {
  service_.SetNotify([this](cmap::ConnectionId to, const cmap::Notification& notification) {
    const auto client = clients_.find(to);
    if (client != clients_.end()) Notify(*client->second, notification);
  });
  service_.SetWatch([this](std::string_view key, const cmap::ValueView* value) {
    encoded_keys_.clear();
    cluster_.OnKeyChanged(key, value);
  });
  cmap::StartAfter(service_, options_.reloads);
  if (options_.plan != nullptr) cmap::SetFirstStatistics(service_, *options_.plan);
  cluster_.BeginProcess(options_.downtime_ns, options_.reloads);
  // In a world the plan's peer is there before the program, as on the virtual host.
  if (options_.environment != nullptr) {
    service_.Connect(kLeader, options_.transport, cmap::kVirtualPeer);
  }
}

Server::~Server() {
  while (!clients_.empty()) Disconnect(*clients_.begin()->second);
  for (const int fd : {listener_, signals_, epoll_}) {
    if (fd >= 0) close(fd);
  }
  for (const int fd : other_listeners_) close(fd);
}

tl::expected<int, std::string> Server::ListenOn(std::string_view name) const {
  const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  const auto failed = [&](const char* what) {
    const int error = errno;
    if (fd >= 0) close(fd);
    if (error != EADDRINUSE) {
      return tl::unexpected("cannot serve " + std::string(name) + ": " + what + ": " +
                            std::strerror(error));
    }
    return tl::unexpected(
        "the name " + std::string(name) +
        " is already in use in this network namespace, perhaps by a real corosync; pass a command "
        "after -- to run it in a private namespace, or use another --name");
  };
  if (epoll_ < 0 || fd < 0) return failed("socket");
  const sockaddr_un address = AbstractAddress(std::string(name));
  if (name.empty() || name.size() >= sizeof address.sun_path - 1) {
    errno = ENAMETOOLONG;
    return failed("invalid name");
  }
  if (bind(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0)
    return failed("bind");
  if (listen(fd, SOMAXCONN) != 0) return failed("listen");
  return fd;
}

// The number of a client's stream is part of its files' names, and so of stored traces. Therefore
// these listeners leave the low numbers free.
tl::expected<void, std::string> Server::ListenForOtherServices() {
  const auto first = static_cast<int>(std::min<size_t>(most_descriptors_ / 2, 500));
  for (const std::string_view name : model::kServiceNames) {
    const auto low = ListenOn(name);
    if (!low) return tl::unexpected(low.error());
    const int fd = fcntl(*low, F_DUPFD_CLOEXEC, first);
    close(*low);
    if (fd < 0) return tl::unexpected("cannot serve " + std::string(name) + ": no free descriptor");
    AddToEpoll(fd, kOtherListener, static_cast<cmap::ConnectionId>(other_listeners_.size()));
    other_listeners_.push_back(fd);
  }
  return {};
}

tl::expected<void, std::string> Server::Bind() {
  most_descriptors_ = RaiseDescriptorLimit();
  epoll_ = epoll_create1(EPOLL_CLOEXEC);
  const auto listener = ListenOn(options_.name);
  if (!listener) return tl::unexpected(listener.error());
  listener_ = *listener;
  sigset_t ends;
  sigemptyset(&ends);
  for (const int signal : {SIGTERM, SIGINT, SIGHUP}) sigaddset(&ends, signal);
  sigprocmask(SIG_BLOCK, &ends, nullptr);
  signals_ = signalfd(-1, &ends, SFD_CLOEXEC | SFD_NONBLOCK);
  AddToEpoll(listener_, kListener, 0);
  AddToEpoll(signals_, kSignals, 0);
  if (options_.control >= 0) AddToEpoll(options_.control, kControl, 0);
  if (ServerEnvironment* const environment = options_.environment) {
    faults_.OnInjection(
        [environment](size_t fault, int64_t nth) { environment->OnInjection(fault, nth); });
  }
  // Count the descriptors that belong to no client: the inherited ones and those opened above.
  other_descriptors_ = static_cast<size_t>(signals_) + 1;
  if (!options_.serves_others) return {};
  other_descriptors_ += std::size(model::kServiceNames);
  return ListenForOtherServices();
}

void Server::AddToEpoll(int fd, Source source, cmap::ConnectionId id) const {
  epoll_event event = {};
  event.events = EPOLLIN;
  event.data.u64 = static_cast<uint64_t>(id) << 32 | source;
  epoll_ctl(epoll_, EPOLL_CTL_ADD, fd, &event);
}

void Server::Run() {
  RunInRealTime();
  std::array<epoll_event, 64> events;
  begun_ns_ = stats_ns_ = RealNow();
  if (options_.has_guest) stats_ns_ -= stats_ns_ % cmap::kStatsPeriod;
  // Without steps, only clients change keys. So report the keys when the first (usually the only)
  // client disconnects. Asking for them later would cost a world five process switches.
  const bool tells_keys =
      options_.tells_last_keys && !options_.has_guest && options_.plan->steps.empty();
  // Fills the cache before a snapshot is taken, for all runs that change no key.
  if (tells_keys) EncodedKeys();
  ReserveHeap();
  while (!ending_) {
    const int count = WaitForEvents(events);
    const bool had_clients = !clients_.empty();
    if (tells_keys) options_.environment->OnKeysHold(false);
    now_ns_ = RealNow();
    ReplaceFaultsIfChanged();
    // A plan's client gets the statistics that grow with the uptime only if the plan sets
    // `clock.reading`. Otherwise their endless changes would prevent the run from ending.
    if (!options_.has_plan_client || options_.plan->clock_reading_ns.value_or(0) > 0) {
      service_.SetUptime(now_ns_ - begun_ns_);
    }
    if (options_.has_guest && now_ns_ - stats_ns_ >= cmap::kStatsPeriod) {
      stats_ns_ = now_ns_ - now_ns_ % cmap::kStatsPeriod;
      if (service_.StatsUpdateDue()) service_.UpdateStats();
    }
    // A request may depend on a timer that is due, such as the end of a ring's synchronisation.
    cluster_.RunDueTimers();
    for (int i = 0; i < count; ++i) {
      const epoll_event& event = events[static_cast<size_t>(i)];
      HandleEvent(event.data.u64, event.events);
    }
    FollowSync();
    SendPendingMessages();
    if (now_ns_ - stats_ns_ >= cmap::kStatsPeriod) {
      stats_ns_ = now_ns_;
      if (service_.StatsUpdateDue()) service_.UpdateStats();
    }
    DisconnectSlowClients();
    if (tells_keys && had_clients && clients_.empty() && last_id_ == 1 && !cluster_.NextDue()) {
      options_.environment->OnLastKeys(EncodedKeys());
      options_.environment->OnKeysHold(true);
    }
  }
}

void Server::ReplaceFaultsIfChanged() {
  const auto* const faults = options_.environment ? options_.environment->NewFaults() : nullptr;
  if (faults == nullptr) return;
  options_.faults.clear();
  for (const Fault& fault : *faults) options_.faults.push_back({fault});
  faults_.OnFaultsReplaced();
}

// Beside a guest the service has the timing of the virtual host. So it waits to the nanosecond,
// and retries queued events after each call of the client, not after a timeout.
int Server::WaitForEvents(std::span<epoll_event> events) const {
  if (options_.has_guest) options_.environment->OnBacklog(!full_.empty());
  Nanos next_ns =
      full_.empty() || options_.has_guest ? INT64_MAX : now_ns_ + retry_ms_ * kMillisecond;
  if (!due_.empty()) next_ns = std::min(next_ns, due_.begin()->first);
  if (sync_until_ns_ != 0) next_ns = std::min(next_ns, sync_until_ns_);
  next_ns = std::min(next_ns, cluster_.NextDue().value_or(INT64_MAX));
  if (service_.StatsUpdateDue()) next_ns = std::min(next_ns, stats_ns_ + cmap::kStatsPeriod);
  const auto most = static_cast<int>(events.size());
  if (next_ns == INT64_MAX) return epoll_wait(epoll_, events.data(), most, -1);
  const Nanos wait_ns = std::max(next_ns, now_ns_) - now_ns_;
  if (!options_.has_guest && (!cluster_.has_started() || options_.environment == nullptr)) {
    const auto wait_ms = static_cast<int>((wait_ns + kMillisecond - 1) / kMillisecond);
    return epoll_wait(epoll_, events.data(), most, wait_ms);
  }
  const timespec wait = ToTimespec(wait_ns);
  // Old kernels lack epoll_pwait2, but this server runs in a world, which always provides it.
  return static_cast<int>(
      syscall(SYS_epoll_pwait2, epoll_, events.data(), most, &wait, nullptr, 0));
}

void Server::HandleEvent(uint64_t tag, uint32_t events) {
  const auto source = static_cast<Source>(tag & 0xffffffff);
  if (source == kListener) return Accept(listener_, std::nullopt);
  if (source == kOtherListener)
    return Accept(other_listeners_[tag >> 32], static_cast<model::Service>(tag >> 32));
  if (source == kControl) return ReadCommands();
  if (source == kSignals) return ReadSignals();
  const auto found = clients_.find(static_cast<cmap::ConnectionId>(tag >> 32));
  if (found == clients_.end()) return;  // an earlier event has disconnected it
  Client& client = *found->second;
  if (source == kRequestSocket) return void(ReadRequests(client));
  if ((events & (EPOLLHUP | EPOLLERR)) != 0) return Disconnect(client);
  if (client.channel == nullptr) return ReadSetup(client);
  ReadStream(client);
}

void Server::ReadSignals() {
  signalfd_siginfo signal = {};
  while (read(signals_, &signal, sizeof signal) == sizeof signal) ending_ = true;
}

// Over shared memory a client sends a byte here for each request. The bytes only wake the server;
// their number is not used.
void Server::ReadStream(Client& client) {
  // Like corosync, answer first and read the byte while the client wakes up. Skip this if a fault
  // may be injected: if the service dies with an unread byte, its client gets a different error.
  if (client.channel->wakes_by_stream() && faults_.empty() && options_.environment == nullptr) {
    const cmap::ConnectionId id = client.id;
    ReadRequests(client);
    if (!clients_.contains(id)) return;
  }
  std::array<char, kRequestsInARow> bytes;
  const ssize_t size = recv(client.stream, bytes.data(), bytes.size(), MSG_DONTWAIT);
  if (size == 0 || (size < 0 && errno != EAGAIN && errno != EINTR)) return Disconnect(client);
  if (client.channel->wakes_by_stream()) ReadRequests(client);
}

void Server::HoldUntilSynced(Client& client) {
  unsynced_.insert(client.id);
  const int requests = client.channel->request_fd();
  if (requests >= 0) epoll_ctl(epoll_, EPOLL_CTL_DEL, requests, nullptr);
}

// As in corosync, votequorum answers during a synchronisation.
bool Server::IsInSyncStep(const Client& client) const {
  return now_ns_ < sync_until_ns_ && client.service != model::Service::kVotequorum;
}

void Server::SetFlowControl(const Client& client) const {
  if (client.channel == nullptr) return;
  const bool is_held = IsInSyncStep(client) ||
                       (is_cluster_synchronising_ && client.service != model::Service::kVotequorum);
  client.channel->SetFlowControl(is_held ? wire::kReadsNoRequests : 0);
}

void Server::BeginSync(Nanos duration_ns) {
  sync_until_ns_ = std::max(sync_until_ns_, now_ns_ + duration_ns);
  for (const auto& [id, client] : clients_) SetFlowControl(*client);
}

// Updates the flow control, and reads the requests that no longer have to wait.
void Server::FollowSync() {
  const bool step_ends = sync_until_ns_ != 0 && now_ns_ >= sync_until_ns_;
  if (step_ends) sync_until_ns_ = 0;
  const bool is_synchronising = cluster_.IsSynchronising();
  if (std::exchange(is_cluster_synchronising_, is_synchronising) != is_synchronising || step_ends) {
    for (const auto& [id, client] : clients_) SetFlowControl(*client);
  }
  bool has_read = false;
  for (const cmap::ConnectionId id : std::set(unsynced_)) {
    const auto found = clients_.find(id);
    if (found == clients_.end() || IsInSyncStep(*found->second) ||
        cluster_.Holds(found->second->service))
      continue;
    unsynced_.erase(id);
    const int requests = found->second->channel->request_fd();
    if (requests >= 0) AddToEpoll(requests, kRequestSocket, id);
    // Over shared memory, the bytes that announced these requests have been read.
    for (bool has_more = true; has_more && clients_.contains(id);)
      has_more = ReadRequests(*found->second);
    has_read = true;
  }
  if (has_read) FollowSync();  // a poll of the quorum device may have ended the synchronisation
}

bool Server::AnswerOtherRequest(Client& client) {
  const wire::OtherRequest request = wire::ClassifyRequest(*client.service, request_);
  if (!request.is_simulated) {
    if (options_.environment != nullptr) options_.environment->OnUnsimulated(request.Refusal());
    SendNotice(Notice::kFailure, request.Refusal());
    return true;
  }
  if (!request.is_multicast()) {
    if (!endpoint_.Admit(client.id)) return false;
    if (options_.environment != nullptr)
      options_.environment->OnRequest(client.id - 1, request, endpoint_.request());
  }
  cluster_.CarryOut(client.id, request, request_);
  return true;
}

bool Server::AnswerRequest(Client& client) {
  const wire::Request request = wire::ParseRequest(request_);
  if (request.id == wire::kDisconnect) {
    Disconnect(client);
    return false;
  }
  if (client.service) return AnswerOtherRequest(client);
  if (!endpoint_.Admit(client.id)) return false;
  if (options_.environment != nullptr) {
    options_.environment->OnRequest(client.id - 1, request, endpoint_.request());
  }
  endpoint_.CarryOut(client.id, request.id, [&] {
    const size_t largest = client.channel->largest_message();
    if (wire::Answer(service_, client.id, request, largest, reply_))
      endpoint_.Reply(client.id, reply_);
  });
  return true;
}

bool Server::ReadRequests(Client& client) {
  int count = 0;
  for (; count < kRequestsInARow; ++count) {
    if (IsInSyncStep(client) || cluster_.Holds(client.service)) {
      HoldUntilSynced(client);
      return false;
    }
    const Received received = client.channel->Receive(request_);
    if (received == Received::kNothing) break;
    if (received == Received::kNonsense) Disconnect(client);
    if (received == Received::kNonsense || !AnswerRequest(client)) return false;
    // If the socket has more requests, epoll reports it again. Trying recv until it fails would
    // cost one system call more for each request.
    if (client.channel->request_fd() >= 0) break;
  }
  if (!client.channel->broken()) return count == kRequestsInARow;
  Disconnect(client);
  return false;
}

}  // namespace cmapsim::server
