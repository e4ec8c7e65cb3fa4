// The requests of cfg, CPG, quorum and votequorum, from corosync 3.1.5 to 3.2.0.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/service/model/daemon.h"

namespace cmapsim::wire {

struct OtherRequest {
  model::Service service;
  int32_t id;
  std::string_view name;  // without that of its service; "unknown" if corosync has no such request
  bool needs_ring;        // corosync can refuse it with CS_ERR_TRY_AGAIN
  bool is_simulated;

  // A multicast has no reply. It is not counted as a request, and has a fault of its own.
  [[nodiscard]] bool is_multicast() const { return name == "mcast"; }
  // "cpg_join", as in traces.
  [[nodiscard]] std::string FullName() const;
  // Says that the function which sends this request is not simulated.
  [[nodiscard]] std::string Refusal() const;
};

[[nodiscard]] OtherRequest ClassifyRequest(model::Service service, std::string_view message);

}  // namespace cmapsim::wire
