// Detects a deadlock before cmapsim ends a daemon, which would hide it.
#pragma once

#include <string>

#include "sim/host/tasks/tasks.h"

namespace cmapsim {
inline namespace fuzz {

// Says which threads wait for each other for ever. Empty if there are none.
// With an alarm, its handler may wake threads that all wait.
[[nodiscard]] std::string FindDeadlock(const Tasks& tasks, bool has_alarm);

}  // namespace fuzz
}  // namespace cmapsim
