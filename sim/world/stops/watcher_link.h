// Lets one process watch the worlds that another one runs, over a SOCK_SEQPACKET socket.
//
//   WatcherLink(ends[0]).Ask(request);                   // the watching process, first
//   WatcherLink link(ends[1]);  spec.watcher = &link;    // the running one
//   while (WatcherLink(ends[0]).Attend(on_stop, 20)) {}  // the watching one, now and then
#pragma once

#include <functional>
#include <optional>

#include "sim/world/stops/watcher.h"

namespace cmapsim {
inline namespace world {

class WatcherLink : public WorldWatcher {
 public:
  explicit WatcherLink(int socket) : socket_(socket) {}

  // The request holds for each world.
  void Ask(const StopRequest& request) const;
  // Returns false if no stop has come in that time.
  [[nodiscard]] bool Attend(const std::function<void(WorldStop&)>& on_stop, int timeout_ms) const;

  StopRequest Request() override;
  void OnStop(WorldStop& stop) override;

 private:
  int socket_;
  std::optional<StopRequest> request_;
};

}  // namespace world
}  // namespace cmapsim
