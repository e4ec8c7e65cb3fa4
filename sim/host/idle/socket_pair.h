// The two ends of socketpair(2).
#pragma once

#include <deque>
#include <memory>
#include <string>
#include <utility>

#include "sim/host/service/client_ends.h"

namespace cmapsim {
inline namespace host {

class PairedSocket final : public ServiceSocket {
 public:
  static constexpr Kind kKind = Kind::kPairedSocket;
  using Pair = std::pair<std::unique_ptr<PairedSocket>, std::unique_ptr<PairedSocket>>;
  [[nodiscard]] static Pair MakePair(VirtualService& service, int type, ucred maker);
  PairedSocket(VirtualService& service, int its_type, ucred maker);

  short Readiness() override;
  ssize_t Read(char* out, size_t size, bool peek) override;
  // Takes the whole message, unless the other end has a full buffer already.
  ssize_t Write(std::string_view bytes) override;
  bool CanWrite() override;
  int BytesToRead() override;
  int Shutdown(int how) override;
  void OnClose() override;
  ucred Peer() override { return maker_; }

 private:
  void EndInput();

  const ucred maker_;
  PairedSocket* other_ = nullptr;  // null once that is closed
  std::deque<std::string> incoming_;
  size_t queued_ = 0;  // what these messages take of the writer's buffer
  bool has_input_ended_ = false;
  bool has_output_ended_ = false;
};

}  // namespace host
}  // namespace cmapsim
