// Encodes the events of cfg, CPG, quorum and votequorum.
#pragma once

#include <string>
#include <vector>

#include "sim/service/model/events.h"

namespace cmapsim::wire {

// Returns one message, or the fragments of a peer's long message. `is_model_v1`: the client of
// quorum has chosen that model.
[[nodiscard]] std::vector<std::string> EncodeEvent(const model::Event& event, bool is_model_v1);

}  // namespace cmapsim::wire
