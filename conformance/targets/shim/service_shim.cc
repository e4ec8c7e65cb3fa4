#include "conformance/targets/shim/service_shim.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <string_view>

#include "sim/core/real_machine.h"
#include "sim/service/wire/ring.h"

namespace cmapsim {
inline namespace targets {
namespace {

server::Endpoint::ClientId IdOf(qb_ipcs_connection_t* c) {
  return reinterpret_cast<server::Endpoint::ClientId>(c);
}

qb_ipcs_connection_t* ConnectionOf(server::Endpoint::ClientId client) {
  return reinterpret_cast<qb_ipcs_connection_t*>(client);
}

}  // namespace

ServiceOrders* MapServiceOrders() {
  const char* fd_text = std::getenv(kOrdersVariable);
  if (fd_text == nullptr) return nullptr;
  const int fd = std::atoi(fd_text);
  unsetenv(kOrdersVariable);
  void* memory = mmap(nullptr, sizeof(ServiceOrders), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  close(fd);
  return memory == MAP_FAILED ? nullptr : static_cast<ServiceOrders*>(memory);
}

ServiceShim& TheShim() {
  static auto* const of_world = NewWorldShim();
  static auto* const shim = of_world != nullptr ? of_world : new ServiceShim;
  return *shim;
}

// --- Orders

qb_ipcs_service_handlers* ServiceShim::Wrap(const qb_ipcs_service_handlers& handlers) {
  if (orders_ != nullptr) orders_->attached = true;
  own_ = wrapped_ = handlers;
  wrapped_.connection_accept = [](qb_ipcs_connection_t* c, uid_t uid, gid_t gid) {
    return TheShim().Accept(c, uid, gid);
  };
  wrapped_.msg_process = [](qb_ipcs_connection_t* c, void* data, size_t size) {
    return TheShim().Process(c, data, size);
  };
  wrapped_.connection_closed = [](qb_ipcs_connection_t* c) { return TheShim().Closed(c); };
  return &wrapped_;
}

bool ServiceShim::IsClientUnderTest(qb_ipcs_connection_t* c) {
  const uint32_t round =
      orders_ != nullptr ? orders_->round.load(std::memory_order_acquire) : uint32_t{0};
  if (round == 0) return false;
  qb_ipcs_connection_stats stats{};
  if (Qb().stats_get.call(c, &stats, 0) != 0) return false;
  if (stats.client_pid != orders_->client_pid) return false;
  if (round != round_) BeginRound(round);
  return true;
}

void ServiceShim::BeginRound(uint32_t round) {
  round_ = round;
  closing_.clear();
  endpoint_.ForgetAll();
  plan_.seed = orders_->seed;
  plan_.faults.assign(orders_->faults.begin(), orders_->faults.begin() + orders_->fault_count);
  injector_.BeginRun(plan_);
  // After a restart, replay the earlier occurrences, so that faults with a probability continue
  // their sequence of random numbers.
  for (const Fault& fault : plan_.faults) {
    const int64_t reached = fault.one_in > 0 ? orders_->counts.Of(RowOf(fault.kind).counts) : 0;
    for (int64_t i = 1; i <= reached; ++i) {
      static_cast<void>(injector_.Inject(fault.kind, i, 0));
      writer_.Reset();
    }
  }
}

const Fault* ServiceShim::Inject(FaultKind kind, int64_t occurrence, const wire::Changes& changes) {
  const Fault* fault = injector_.Inject(kind, occurrence, 0, changes);
  PublishLines();
  return fault;
}

// Publishes the written lines without their time. The client adds the time.
void ServiceShim::PublishLines() {
  constexpr std::string_view kTime = "0 ";
  std::string_view text = writer_.text();
  uint64_t size = orders_->lines_size;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n') + 1);
    text.remove_prefix(line.size());
    const std::string_view rest = line.substr(kTime.size());
    if (size + rest.size() > ServiceOrders::kLinesMax) break;
    memcpy(orders_->lines.data() + size, rest.data(), rest.size());
    size += rest.size();
  }
  orders_->lines_size.store(size, std::memory_order_release);
  writer_.Reset();
}

// --- Connections and requests

int32_t ServiceShim::Accept(qb_ipcs_connection_t* c, uid_t uid, gid_t gid) {
  if (IsClientUnderTest(c)) {
    // Libqb accepts one connection at a time, so this delay holds up all clients.
    if (const auto delay_ns = endpoint_.Accept(IdOf(c))) {
      if (orders_ != nullptr) orders_->next_due_ns = Now() + *delay_ns;
      SleepReally(*delay_ns);
      PublishNextDueTime();
    }
    if (const int error = endpoint_.Refusal(IdOf(c))) return -error;
  }
  return own_.connection_accept(c, uid, gid);
}

int32_t ServiceShim::Process(qb_ipcs_connection_t* c, void* data, size_t size) {
  if (!IsClientUnderTest(c)) return own_.msg_process(c, data, size);
  if (closing_.contains(c) || !endpoint_.Admit(IdOf(c))) return -ESHUTDOWN;
  int32_t result = 0;
  endpoint_.CarryOut(IdOf(c), wire::Load<int32_t>(static_cast<const char*>(data), 0),
                     [&] { result = own_.msg_process(c, data, size); });
  return result;
}

int32_t ServiceShim::Closed(qb_ipcs_connection_t* c) {
  closing_.erase(c);
  endpoint_.Forget(IdOf(c));
  PublishNextDueTime();
  return own_.connection_closed(c);
}

ssize_t ServiceShim::Reply(qb_ipcs_connection_t* c, std::string bytes) {
  const auto size = static_cast<ssize_t>(bytes.size());
  endpoint_.Reply(IdOf(c), bytes);
  return size;
}

ssize_t ServiceShim::Event(qb_ipcs_connection_t* c, std::string_view bytes, bool /*again*/) {
  endpoint_.Event(IdOf(c), {bytes});
  return static_cast<ssize_t>(bytes.size());
}

// --- Below the endpoint

Nanos ServiceShim::Now() { return RealNow(CLOCK_BOOTTIME); }

bool ServiceShim::Raise(int signal, std::optional<Nanos> undone_after_ns) {
  orders_->undone_after_ns = undone_after_ns.value_or(-1);
  orders_->signal.store(signal, std::memory_order_release);
  raise(signal);
  return true;
}

void ServiceShim::Close(server::Endpoint::ClientId client) {
  orders_->closed = true;
  CloseLater(client);
}

// Closes the connection from the main loop, because libqb still uses it when Process returns.
void ServiceShim::CloseLater(server::Endpoint::ClientId client) {
  closing_.insert(ConnectionOf(client));
  Qb().job_add.call(loop_, QB_LOOP_HIGH, ConnectionOf(client), [](void* to) {
    auto* const c = static_cast<qb_ipcs_connection_t*>(to);
    if (TheShim().closing_.contains(c)) Qb().disconnect.call(c);
  });
}

void ServiceShim::SendReply(server::Endpoint::ClientId client, std::string_view bytes) {
  writing_ = true;
  Qb().response_send.call(ConnectionOf(client), bytes.data(), bytes.size());
  writing_ = false;
}

// Corosync sends a new event by qb_ipcs_event_sendv, and a queued one by qb_ipcs_event_send.
ssize_t ServiceShim::PassEvent(qb_ipcs_connection_t* c, std::string_view bytes, bool again) {
  const iovec part = {const_cast<char*>(bytes.data()), bytes.size()};
  writing_ = true;
  const ssize_t sent = again ? Qb().event_send.call(c, bytes.data(), bytes.size())
                             : Qb().event_sendv.call(c, &part, 1);
  writing_ = false;
  return sent;
}

bool ServiceShim::SendEvent(server::Endpoint::ClientId client, server::Parts parts, bool again) {
  const ssize_t sent = PassEvent(ConnectionOf(client), *parts.begin(), again);  // it is one part
  if (sent == -EAGAIN) WakeAt(client, Now() + kMillisecond);
  return again ? sent >= 0 : sent != -EAGAIN;
}

void ServiceShim::WakeAt(server::Endpoint::ClientId client, Nanos due_ns) {
  PublishNextDueTime();
  wakes_.emplace(due_ns, client);
  if (wakes_.begin()->first == due_ns) SetTimer();
}

void ServiceShim::SetTimer() {
  const Nanos left_ns =
      std::clamp<Nanos>(wakes_.begin()->first - Now(), 0, ServiceOrders::kLongestTimer);
  const auto wake = [](void* number) { TheShim().Wake(reinterpret_cast<uintptr_t>(number)); };
  qb_loop_timer_handle timer = 0;
  Qb().timer_add.call(loop_, QB_LOOP_HIGH, static_cast<uint64_t>(left_ns),
                      reinterpret_cast<void*>(++timers_), wake, &timer);
}

// Only the timer that was set last counts.
void ServiceShim::Wake(uintptr_t timer) {
  if (timer != timers_) return;
  for (const Nanos now_ns = Now(); !wakes_.empty() && wakes_.begin()->first <= now_ns;) {
    endpoint_.Wake(wakes_.extract(wakes_.begin()).mapped());
  }
  PublishNextDueTime();
  // Drop the wakeups once nothing is delayed or queued. Check the queue too, because events that
  // wait for space have no due time, but need another attempt.
  if (!endpoint_.NextDue() && endpoint_.queued_bytes() == 0) wakes_.clear();
  if (!wakes_.empty()) SetTimer();
}

void ServiceShim::PublishNextDueTime() {
  if (orders_ != nullptr) orders_->next_due_ns = endpoint_.NextDue().value_or(0);
}

// --- Rings

// Libqb returns a pointer to the path inside a ring's header, which tells where the header begins
// (docs/corosync/wire.md).
int32_t ServiceShim::Commit(qb_ringbuffer_t* ring, size_t size) {
  constexpr size_t kPathOffset = 12;
  if (writing_ && endpoint_.CorruptsChunk()) {
    corrupt_header_ = Qb().ring_name.call(ring) - kPathOffset;
    corrupt_begin_ = wire::Ring(corrupt_header_, nullptr, 0).Written();
  }
  const int32_t result = Qb().chunk_commit.call(ring, size);
  corrupt_header_ = nullptr;
  return result;
}

void ServiceShim::BeforePost(const sem_t* semaphore) {
  constexpr size_t kWordsOffset = 8;
  constexpr size_t kDataPathOffset = 12 + wire::kPathSize;
  if (corrupt_header_ == nullptr ||
      reinterpret_cast<const char*>(semaphore) != corrupt_header_ + wire::kRingSemaphoreOffset) {
    return;
  }
  const size_t size = size_t{4} * wire::Load<uint32_t>(corrupt_header_, kWordsOffset);
  const int fd = open(corrupt_header_ + kDataPathOffset, O_RDWR | O_CLOEXEC);
  void* data = mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
  close(fd);
  if (data == MAP_FAILED) return;
  wire::Ring(corrupt_header_, data, size).CorruptMark(corrupt_begin_);
  munmap(data, size);
}

}  // namespace targets
}  // namespace cmapsim
