// Notes the places in a program's own code from which its calls come, so that a sweep can inject
// each fault at each of them. Calls of the C library and of corosync's libraries are passed over.
//
//   place PROGRAM CALL SITE NTH NTH_OF_FIRST NEXT_REQUEST NEXT_CONNECTION
//
// conformance/programs/runs/outcome.h explains the fields.
#pragma once

#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace preload {

// Records the call site of the call that was just counted, unless `call` has come from it before.
void RecordCallSite(LibcCall call);

}  // namespace preload
}  // namespace cmapsim
