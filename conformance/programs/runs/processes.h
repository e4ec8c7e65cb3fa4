// Reads from a trace which programs in a world are clients of corosync, such as a script's tools.
//
//   for (const Client& client : ClientsIn(baseline.run.trace)) {
//     client.name;      // "corosync-cmapctl", for `process` of a fault
//     client.trace;     // as if these processes were the only one
//   }
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/judge/baseline/run_record.h"
#include "sim/plan/fault.h"

namespace cmapsim {
inline namespace programs {

// All processes that run one program, if at least one of them has connected to a service.
struct Client {
  ProgramName name = {};
  bool has_first = false;  // the first process is one of them
  Occurrences counts;
  std::string trace;
};

// Returns the client programs of a run. Empty if no process but the first one is a client.
[[nodiscard]] std::vector<Client> ClientsIn(std::string_view trace);

// Whether this is the name of one of corosync's command-line clients, such as corosync-cmapctl.
[[nodiscard]] bool IsToolOfCorosync(std::string_view program);

// Whether the fault hits a call that starts a process, or makes a pipe for one.
[[nodiscard]] bool HitsStartOfProcess(const Fault& fault);

}  // namespace programs
}  // namespace cmapsim
