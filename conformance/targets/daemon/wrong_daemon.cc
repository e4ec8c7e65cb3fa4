// Breaks a corosync on purpose, for tests. It is preloaded behind the shim, and changes what the
// daemon asks of libqb.
//
//   LD_PRELOAD="$LD_PRELOAD:wrong_daemon.so" WRONG_DAEMON="loop 3" exec corosync "$@"
//
//   exit N, hang N, loop N   does so instead of sending the nth reply, whichever client asked
//   grow N                   likewise, but allocates 100 MiB and then loops
//   refuses_set              answers each cmap_set with an error
//   endless_iteration        never says that an iteration is over
//   no_delete_of_statistic   never tells a tracker that a statistic went
//   counts_twice             doubles each number of 8 bytes that cmap_get returns
//   drops_queue              drops the events that had no space in the ring
//   any_handle_of_slot       takes an old handle for the one that has its slot now
//   event_for_slot           addresses an event to the tracker that has the slot now
//   untrack_drops_queue      empties a connection's queue when one of its trackers is deleted
//   forgets_quiet_client     sends no events to a client whose last request is a minute old
//   skips_after_deletion     lets an iterator skip a key after the one that it stands on is deleted
//   frees_statistics         frees a statistic of a connection even if an iterator stands on it
//   awaits_handshake         serves nobody until a new client has sent its first bytes
//   admits_for_ever          keeps a key that admits a user, when a client deletes it
//   tells_first_of_twins     drops the event of a statistic if it has just sent the same one
//   queues_10000             sends only so many events from the queue of a connection
//   aborts_at_queue          aborts when it first sends an event from its queue
//   aborts_at_shutdown       aborts when it unloads a service
//   hangs_at_shutdown        waits for ever when it unloads a service
//   no_handler_for_sigterm   leaves SIGTERM its default action
//
// With event_after_reply it is right: a timer sends each event a millisecond later.
// So it is with knows_uptime, which ends it unless its clock shows a world's first minutes.
#include <dlfcn.h>
#include <poll.h>
#include <qb/qbhdb.h>
#include <qb/qbipcs.h>
#include <qb/qbloop.h>
#include <qb/qbmap.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <deque>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#define GENUINE(function) \
  static const auto genuine = reinterpret_cast<decltype(&function)>(dlsym(RTLD_NEXT, #function))

namespace {

// Offsets and numbers of docs/corosync/wire.md.
constexpr size_t kErrorAt = 16;
constexpr size_t kTrackerAt = 24;
constexpr size_t kEventKeyAt = 40;
constexpr size_t kEventKindAt = 296;
constexpr size_t kLengthAt = 24;
constexpr size_t kValueAt = 40;
constexpr int32_t kSetReply = 0;
constexpr int32_t kGetReply = 2;
constexpr int32_t kIterNextReply = 5;
constexpr int32_t kTrackDeleteReply = 8;
constexpr int32_t kOk = 1;
constexpr int32_t kNoMemory = 8;
constexpr int32_t kNoSections = 27;
constexpr int32_t kDeleted = 1;
// libqb does not check a handle with this upper half, and takes its slot.
constexpr uint64_t kUnchecked = uint64_t{UINT32_MAX} << 32;

std::string_view Defect() {
  static const char* const how = std::getenv("WRONG_DAEMON");
  return how != nullptr ? how : "";
}

template <typename Number>
Number Load(const std::string& bytes, size_t at) {
  Number number = 0;
  if (at + sizeof number <= bytes.size()) memcpy(&number, bytes.data() + at, sizeof number);
  return number;
}

template <typename Number>
void Store(std::string& bytes, size_t at, Number number) {
  if (at + sizeof number <= bytes.size()) memcpy(bytes.data() + at, &number, sizeof number);
}

struct Client {
  time_t last_request = 0;
  bool drops_queue = false;  // until corosync's queue for it is empty
  int sent_from_queue = 0;
};

Client& ClientOf(qb_ipcs_connection_t* c) {
  static std::map<qb_ipcs_connection_t*, Client> clients;
  return clients[c];
}

time_t MonotonicSeconds() {
  timespec now = {};
  clock_gettime(CLOCK_MONOTONIC, &now);
  return now.tv_sec;
}

std::map<qb_ipcs_connection_t*, std::deque<std::string>> g_late_events;

void SendLateEvents(void* /*data*/);

void SendLater() {
  constexpr uint64_t kMillisecond = 1'000'000;
  GENUINE(qb_loop_timer_add);
  qb_loop_timer_handle timer = 0;
  genuine(nullptr, QB_LOOP_MED, kMillisecond, nullptr, &SendLateEvents, &timer);
}

void SendLateEvents(void* /*data*/) {
  GENUINE(qb_ipcs_event_send);
  for (auto at = g_late_events.begin(); at != g_late_events.end();) {
    auto& [to, events] = *at;
    while (!events.empty() && genuine(to, events[0].data(), events[0].size()) != -EAGAIN)
      events.pop_front();
    at = events.empty() ? g_late_events.erase(at) : std::next(at);
  }
  if (!g_late_events.empty()) SendLater();
}

void QueueLateEvent(qb_ipcs_connection_t* to, const std::string& event) {
  if (g_late_events.empty()) SendLater();
  g_late_events[to].push_back(event);
}

std::map<int32_t, qb_ipcs_connection_closed_fn> g_on_closed;  // by service

// Drops the late events of a closed connection. libqb has closed its descriptors, and another
// connection may get their numbers.
int32_t DropLateEvents(qb_ipcs_connection_t* closed) {
  g_late_events.erase(closed);
  return g_on_closed[qb_ipcs_service_id_get(closed)](closed);
}

// The key on which each iterator stands. Empty: it was deleted.
std::map<qb_map_iter_t*, std::string> g_positions;

void BreakDownAtNthReply() {
  const size_t blank = Defect().find(' ');
  static int left = blank != std::string_view::npos ? std::atoi(&Defect()[blank]) : 0;
  if (--left != 0) return;
  if (Defect().starts_with("exit")) _exit(1);
  if (Defect().starts_with("grow")) static const std::string ballast(100 << 20, 'x');
  volatile bool goes_on = true;
  while (goes_on) {
    if (Defect().starts_with("hang")) pause();
  }
}

}  // namespace

extern "C" qb_ipcs_service_t* qb_ipcs_create(const char* name, int32_t service_id, qb_ipc_type type,
                                             qb_ipcs_service_handlers* handlers) {
  GENUINE(qb_ipcs_create);
  qb_ipcs_service_handlers copy = *handlers;
  g_on_closed[service_id] = std::exchange(copy.connection_closed, &DropLateEvents);
  return genuine(name, service_id, type, &copy);
}

extern "C" ssize_t qb_ipcs_response_send(qb_ipcs_connection_t* c, const void* data, size_t size) {
  GENUINE(qb_ipcs_response_send);
  BreakDownAtNthReply();
  if (Defect() == "knows_uptime" && MonotonicSeconds() / 1000 != 1) _exit(1);
  std::string reply(static_cast<const char*>(data), size);
  const auto id = Load<int32_t>(reply, 0);
  if (Defect() == "forgets_quiet_client") ClientOf(c).last_request = MonotonicSeconds();
  if (Defect() == "untrack_drops_queue" && id == kTrackDeleteReply) ClientOf(c).drops_queue = true;
  if (Defect() == "refuses_set" && id == kSetReply) Store(reply, kErrorAt, kNoMemory);
  if (Defect() == "counts_twice" && id == kGetReply && Load<uint64_t>(reply, kLengthAt) == 8)
    Store(reply, kValueAt, 2 * Load<uint64_t>(reply, kValueAt));
  if (Defect() == "endless_iteration" && id == kIterNextReply &&
      Load<int32_t>(reply, kErrorAt) == kNoSections) {
    Store(reply, kErrorAt, kOk);
  }
  return genuine(c, reply.data(), size);
}

// corosync sends a new event by this function.
extern "C" ssize_t qb_ipcs_event_sendv(qb_ipcs_connection_t* c, const iovec* iov, size_t iov_len) {
  GENUINE(qb_ipcs_event_sendv);
  std::string event;
  for (size_t i = 0; i < iov_len; ++i) {
    event.append(static_cast<const char*>(iov[i].iov_base), iov[i].iov_len);
  }
  if (Defect() == "no_delete_of_statistic" && Load<int32_t>(event, kEventKindAt) == kDeleted &&
      event.compare(kEventKeyAt, strlen("stats."), "stats.") == 0) {
    return std::ssize(event);
  }
  if (Defect() == "event_after_reply") {
    QueueLateEvent(c, event);
    return std::ssize(event);
  }
  if (Defect() == "event_for_slot") {
    Store(event, kTrackerAt, Load<uint64_t>(event, kTrackerAt) | kUnchecked);
  }
  if (Defect() == "forgets_quiet_client" && MonotonicSeconds() - ClientOf(c).last_request >= 60) {
    return std::ssize(event);
  }
  if (Defect() == "untrack_drops_queue") ClientOf(c).drops_queue = false;
  if (Defect() == "tells_first_of_twins" && event.compare(kEventKeyAt, 6, "stats.") == 0) {
    static std::string last;
    const std::string what = event.c_str() + kEventKeyAt + event.substr(kEventKindAt, 1);
    if (std::exchange(last, what) == what) return std::ssize(event);
  }
  const iovec whole = {event.data(), event.size()};
  return genuine(c, &whole, 1);
}

extern "C" void qb_ipcs_destroy(qb_ipcs_service_t* service) {
  GENUINE(qb_ipcs_destroy);
  if (Defect() == "aborts_at_shutdown") abort();
  while (Defect() == "hangs_at_shutdown") pause();
  genuine(service);
}

extern "C" int32_t qb_loop_signal_add(qb_loop_t* loop, qb_loop_priority priority, int32_t signal,
                                      void* data, qb_loop_signal_dispatch_fn dispatch,
                                      qb_loop_signal_handle* handle) {
  GENUINE(qb_loop_signal_add);
  if (signal == SIGTERM && Defect() == "no_handler_for_sigterm") return 0;
  return genuine(loop, priority, signal, data, dispatch, handle);
}

// corosync sends an event from its queue by this function.
extern "C" ssize_t qb_ipcs_event_send(qb_ipcs_connection_t* c, const void* data, size_t size) {
  GENUINE(qb_ipcs_event_send);
  if (Defect() == "aborts_at_queue") abort();
  Client& client = ClientOf(c);
  const bool drops = Defect() == "drops_queue" || client.drops_queue ||
                     (Defect() == "queues_10000" && client.sent_from_queue == 10000);
  const ssize_t sent = drops ? static_cast<ssize_t>(size) : genuine(c, data, size);
  client.sent_from_queue += !drops && sent > 0 ? 1 : 0;
  return sent;
}

extern "C" int32_t qb_hdb_handle_get(qb_hdb* hdb, qb_handle_t handle_in, void** instance) {
  GENUINE(qb_hdb_handle_get);
  const bool was_issued = handle_in >> 32 != 0;
  const bool unchecked = Defect() == "any_handle_of_slot" && was_issued;
  return genuine(hdb, unchecked ? handle_in | kUnchecked : handle_in, instance);
}

extern "C" const char* qb_map_iter_next(qb_map_iter_t* i, void** value) {
  GENUINE(qb_map_iter_next);
  const bool skips =
      Defect() == "skips_after_deletion" && g_positions.contains(i) && g_positions[i].empty();
  const char* const key = skips && genuine(i, value) == nullptr ? nullptr : genuine(i, value);
  if (key != nullptr) g_positions[i] = key;
  if (key == nullptr) g_positions.erase(i);
  return key;
}

extern "C" void qb_map_iter_free(qb_map_iter_t* i) {
  GENUINE(qb_map_iter_free);
  g_positions.erase(i);
  genuine(i);
}

extern "C" int32_t qb_map_rm(qb_map_t* map, const char* key) {
  GENUINE(qb_map_rm);
  if (Defect() == "admits_for_ever" && std::string_view(key).starts_with("uidgid.")) return 1;
  for (auto& [iterator, position] : g_positions) {
    if (position != key) continue;
    position.clear();
    if (Defect() != "frees_statistics" || !std::string_view(key).starts_with("stats.")) continue;
    // Imitates freed memory. A statistic has its name, and then a pointer to its type, which the
    // allocator would overwrite.
    const auto get = reinterpret_cast<decltype(&qb_map_get)>(dlsym(RTLD_NEXT, "qb_map_get"));
    static_cast<uintptr_t*>(get(map, key))[1] = 1;
  }
  return genuine(map, key);
}

extern "C" int accept(int fd, sockaddr* addr, socklen_t* addr_len) {
  GENUINE(accept);
  pollfd client = {genuine(fd, addr, addr_len), POLLIN, 0};
  if (Defect() == "awaits_handshake" && client.fd >= 0) poll(&client, 1, -1);
  return client.fd;
}
