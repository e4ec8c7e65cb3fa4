// Which callbacks the client has registered in any input of a command, and which of them have run.
#pragma once

#include <cstdint>
#include <string_view>

namespace cmapsim {
inline namespace fuzz {

// `role` is the name in corosync's header, such as "cpg_deliver_fn". A null function is ignored.
void RecordCallbackRegistered(std::string_view role, const void* function);
// This allocates nothing, so it can be called as the client.
void RecordCallbackReached(const void* function);

enum class CallbackNames : uint8_t {
  kOffsets,  // nothing is allocated, so a signal's handler can print them
  kSource,
};
// Prints a note for each callback that no input has reached.
void PrintUnreachedCallbacks(CallbackNames names);

}  // namespace fuzz
}  // namespace cmapsim
