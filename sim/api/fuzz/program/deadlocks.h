// Detects a deadlock before cmapsim ends a daemon, which would hide it.
#pragma once

#include <string>

#include "sim/host/machine/virtual_host.h"

namespace cmapsim {
inline namespace fuzz {

// Says which threads wait for each other for ever. Empty if there are none.
// If all wait, the handler of an alarm or of one of these signals may still wake them.
[[nodiscard]] std::string FindDeadlock(VirtualHost& host, uint64_t awaited_signals);

}  // namespace fuzz
}  // namespace cmapsim
