// The service as a program and its real children have it: the children find a service of their own
// that shares the program's map (sim/wire/map_link.h).
//
//   map.LinkTo(memory);
//   while (map.TakeChange()) ...       // what the children have set and deleted
#pragma once

#include <sys/types.h>

#include <optional>

#include "sim/host/machine/program.h"
#include "sim/host/machine/virtual_host.h"
#include "sim/host/service/virtual_service.h"
#include "sim/wire/map_link.h"

namespace cmapsim::inline program {

class SharedMap final : public ProgramService {
 public:
  explicit SharedMap(VirtualHost& host) : host_(host), service_(host.service()) {}

  void LinkTo(wire::MapLinkMemory* memory) {
    link_.emplace(memory, wire::MapLink::Side::kProgram, service_.map());
  }
  // Whether real processes have changed something that the program has not seen yet.
  [[nodiscard]] bool HasNews() const {
    return link_ && service_.alive() && !service_.stopped() && link_->HasNews();
  }
  // Whether the program is connected, and so would notice such a change.
  [[nodiscard]] bool HasClients() const { return link_ && service_.connection_count() > 0; }
  // One of the processes that serve the real ones, or 0.
  [[nodiscard]] pid_t leader() const { return link_ ? link_->leader() : 0; }
  // Carries out the next change by the children. Returns false if there is none.
  bool TakeChange();
  void TakeChanges() {
    while (TakeChange()) {
    }
  }

  void OnState(bool is_new) override;
  void BeforeRequest() override { TakeChanges(); }
  // Tells the command if the program tracks keys, but never reads what it is told of them. Call it
  // also for a connection that is open at the program's end.
  void OnClose(const VirtualConnection& c) override;

 private:
  VirtualHost& host_;
  VirtualService& service_;
  std::optional<wire::MapLink> link_;
};

}  // namespace cmapsim::program
