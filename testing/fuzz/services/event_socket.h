// The descriptor of a connection to cfg, CPG, quorum or votequorum, with the events that wait for a
// dispatch. As in libqb, it is a stream socket that has one byte for each event.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>

#include "sim/core/time.h"
#include "sim/host/service/client_ends.h"

namespace cmapsim {
inline namespace fuzz {

class EventSocket final : public ServiceSocket {
 public:
  using Event = std::function<void()>;  // calls a callback of the program

  // `owner` points to this socket until it is closed.
  EventSocket(EventSocket*& owner, std::function<void()> on_close);
  ~EventSocket() override;

  // Events arrive in their order, each after its delay. Virtual time stands still while a program
  // waits busily, so an event also arrives once the program has made many calls.
  void Send(Event event, Nanos delay_ns);
  [[nodiscard]] bool HasEvent();
  [[nodiscard]] Event TakeEvent();
  // The service has died.
  void End();
  [[nodiscard]] bool ended() const { return shut_; }

  short Readiness() override;
  ssize_t Read(char* out, size_t size, bool peek) override;
  ssize_t Write(std::string_view bytes) override;
  int BytesToRead() override;
  void OnClose() override {
    owner_ = nullptr;
    on_close_();
  }

 private:
  struct Sent {
    Event event;
    Nanos due_ns;
    int64_t due_call;
  };
  void MarkDueEventsArrived();

  EventSocket*& owner_;
  std::function<void()> on_close_;
  std::deque<Sent> events_;
  size_t arrived_ = 0;  // how many of `events_` have arrived
  size_t bytes_ = 0;    // unread bytes; fewer than `arrived_` if the program has read some
};

}  // namespace fuzz
}  // namespace cmapsim
