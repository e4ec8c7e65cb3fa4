// Applies a plan's faults to one message of the service: those of service.reply.* and
// service.event.* that change its bytes or how often it is sent.
//
//   const int copies = BreakReply(inject, seed, request, bytes);     // 0 = dropped, 2 = duplicated
//   for (int i = 0; i < copies; ++i) Send(bytes);
//
// Each kind of fault is looked up once for each message. The faults are applied in the order of the
// fault table: first to header fields, then to the size, then to all bytes. Garbage depends only on
// the plan's seed, the kind of fault and the occurrence. So it does not change when another fault
// is removed from the plan. A fault is not injected if later ones drop or overwrite all that it has
// changed; so several faults of one message count as injected from the last to the first.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "sim/plan/fault.h"

namespace cmapsim::wire {

// Whether a fault that is due would change anything. Empty: it always does.
using Changes = std::function<bool(const Fault&)>;
// Returns the fault of this kind that hits the nth occurrence and `changes` something, or null. The
// call counts as the injection. `changes` may call this function for another kind.
using InjectFn =
    std::function<const Fault*(FaultKind kind, int64_t occurrence, const Changes& changes)>;

// Applies the faults that hit the reply to request number `request`. Returns how often to send it.
// A length is changed only if the reply holds a value.
[[nodiscard]] int BreakReply(const InjectFn& inject, uint64_t seed, int64_t request,
                             std::string& bytes);
// Applies the faults that hit event number `event`. Returns how often to send it.
[[nodiscard]] int BreakEvent(const InjectFn& inject, uint64_t seed, int64_t event,
                             std::string& bytes);

}  // namespace cmapsim::wire
