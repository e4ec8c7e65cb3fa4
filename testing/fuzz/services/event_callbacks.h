// Turns an event of the model into the call of a program's callback, as corosync's libraries do.
#pragma once

#include "sim/service/model/events.h"
#include "testing/fuzz/services/connections.h"

namespace cmapsim {
inline namespace fuzz {

[[nodiscard]] EventSocket::Event CallbackFor(const ServiceConnection& to, model::Event event);

// Set this while a peer's message is sent. It is called before the program gets that message.
inline void (*g_on_message_of_peer)() = nullptr;

}  // namespace fuzz
}  // namespace cmapsim
