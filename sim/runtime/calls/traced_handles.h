// Follows a client's handles through a trace. A HandleId then has the numbers of the trace's names,
// such as 1 for h1.
//
//   HandlesIn(trace).record.StillOpen(HandleKind::kConnection);
//   SentenceOnClosedHandle(trace);    // "Call 5, cmap_get, used connection h1, which ..."
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "sim/runtime/calls/handle_record.h"

namespace cmapsim {
inline namespace runtime {

// A call with a handle that an earlier call has closed.
struct UseOfClosedHandle {
  std::string_view number;  // of the call; a part of the trace
  CallOrigin call;
  HandleRecord::Closed handle;
};

struct TracedHandles {
  HandleRecord record;
  std::optional<UseOfClosedHandle> first_of_connection;  // whatever the call has returned
  // The first that has returned CS_ERR_BAD_HANDLE. After a fork, a handle that one process has
  // closed still works in the other.
  std::optional<UseOfClosedHandle> first_refused;
};
[[nodiscard]] TracedHandles HandlesIn(std::string_view trace);

// "connection h1", for a handle of HandlesIn.
[[nodiscard]] std::string NameInTrace(const HandleId& id);

// A remark for the report of a failure, about TracedHandles::first_refused. Empty if there is none.
[[nodiscard]] std::string SentenceOnClosedHandle(std::string_view trace);

}  // namespace runtime
}  // namespace cmapsim
