#include "testing/fuzz/services/event_socket.h"

#include <algorithm>
#include <utility>

#include "sim/host/machine/virtual_host.h"

namespace cmapsim {
inline namespace fuzz {

EventSocket::EventSocket(EventSocket*& owner, std::function<void()> on_close)
    : ServiceSocket(g_host->service(), Kind::kOfOtherService),
      owner_(owner),
      on_close_(std::move(on_close)) {
  owner_ = this;
  connected_ = true;
}

EventSocket::~EventSocket() { g_host->time().WakeAt(kForever, *this); }

void EventSocket::Send(Event event, Nanos delay_ns) {
  constexpr int64_t kCallsOfBusyWait = 100;
  events_.push_back(
      {std::move(event), g_host->Now() + delay_ns, g_host->injector().calls() + kCallsOfBusyWait});
  MarkDueEventsArrived();
}

// One timer for the next event is enough, because each wait checks the socket's readiness first,
// which calls this function again.
void EventSocket::MarkDueEventsArrived() {
  for (; arrived_ < events_.size(); ++arrived_, ++bytes_) {
    const Sent& next = events_[arrived_];
    if (g_host->Now() < next.due_ns && g_host->injector().calls() < next.due_call)
      return g_host->time().WakeAt(next.due_ns, *this);
    g_host->time().WakeAt(g_host->Now(), *this);
  }
}

bool EventSocket::HasEvent() {
  MarkDueEventsArrived();
  return arrived_ > 0;
}

EventSocket::Event EventSocket::TakeEvent() {
  Event event = std::move(events_.front().event);
  events_.pop_front();
  bytes_ = std::min(bytes_, --arrived_);
  g_host->time().Progress();
  return event;
}

void EventSocket::End() {
  shut_ = true;
  Wake(POLLIN | POLLOUT);
}

int EventSocket::BytesToRead() {
  MarkDueEventsArrived();
  return static_cast<int>(bytes_);
}

short EventSocket::Readiness() {
  if (shut_) return POLLIN | POLLOUT | POLLHUP | POLLRDHUP;
  return BytesToRead() > 0 || shut_for_reading_ ? POLLIN | POLLOUT : POLLOUT;
}

ssize_t EventSocket::Read(char* out, size_t size, bool peek) {
  if (BytesToRead() == 0) return shut_ || shut_for_reading_ ? 0 : -EAGAIN;
  size = std::min(size, bytes_);
  std::fill_n(out, size, '\0');
  if (!peek) bytes_ -= size;
  return static_cast<ssize_t>(size);
}

ssize_t EventSocket::Write(std::string_view bytes) { return shut_ ? -EPIPE : std::ssize(bytes); }

}  // namespace fuzz
}  // namespace cmapsim
