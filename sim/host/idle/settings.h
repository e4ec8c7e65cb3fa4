// The priorities and resource limits that a program sets on the idle machine. It reads them back
// until the input ends, but they have no effect, because they would hit the fuzzer too.
#pragma once

#include <optional>

#include "sim/host/calls/harmless_calls.h"

namespace cmapsim {
inline namespace host {

void ForgetSettings();
// Returns nothing if the call is about no setting, or reads one that Linux must supply.
[[nodiscard]] std::optional<long> ServeSettingCall(VirtualHost& host, const RealSystemCall& call);

}  // namespace host
}  // namespace cmapsim
