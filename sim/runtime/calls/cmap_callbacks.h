// Wraps the callback of a tracker.
#pragma once

#include <corosync/cmap.h>

#include "sim/runtime/calls/wrapper.h"

namespace cmapsim {
inline namespace runtime {

// Replaces these arguments of cmap_track_add, so that libcmap calls the client through the wrapper.
void WrapNotify(const LibraryCall& call, cmap_notify_fn_t& notify, void*& user_data);

}  // namespace runtime
}  // namespace cmapsim
