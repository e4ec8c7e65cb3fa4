// Wraps the callbacks of libcpg, libquorum, libvotequorum and libcfg.
#pragma once

#include <corosync/cfg.h>
#include <corosync/cpg.h>
#include <corosync/quorum.h>
#include <corosync/votequorum.h>

#include "sim/runtime/calls/wrapper.h"

namespace cmapsim {
inline namespace runtime {

// Each of these replaces the last argument of a function that opens a connection, so that the
// library calls the client through the wrapper.
void WrapCallbacks(LibraryCall& call, cpg_callbacks_t*& callbacks);
void WrapCallbacks(LibraryCall& call, cpg_model_t model, cpg_model_data_t*& callbacks);
void WrapCallbacks(LibraryCall& call, quorum_callbacks_t*& callbacks);
void WrapCallbacks(LibraryCall& call, quorum_model_t model, quorum_model_data_t*& callbacks);
void WrapCallbacks(LibraryCall& call, votequorum_callbacks_t*& callbacks);
void WrapCallbacks(LibraryCall& call, const corosync_cfg_callbacks_t*& callbacks);

}  // namespace runtime
}  // namespace cmapsim
