// Reports calls of a program that the virtual host does not have. The command gets each report at
// once, so a crash loses nothing.
//
//   TellCallsTo(*shared);      // once
//   TellCall("getitimer");     // a line of SharedState::told_calls; each is there once
//   TellCall("connect cfg");   // to a service of corosync that is not simulated
//
// Before TellCallsTo nothing is reported. There is no lock, because one task runs at a time.
#pragma once

#include <string_view>

#include "sim/client/worker_protocol.h"

namespace cmapsim::inline program {

void TellCallsTo(SharedState& shared);
void TellCall(std::string_view call);

}  // namespace cmapsim::program
