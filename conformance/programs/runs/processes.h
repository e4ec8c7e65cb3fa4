// The programs that the processes of a world have run, as a trace tells them.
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

// All processes that run one program, of which one has connected to a service.
struct Client {
  ProgramName name = {};
  bool has_first = false;  // the first process is one of them
  Occurrences counts;
  std::string trace;
};

// Empty if no other process than the first one is a client.
[[nodiscard]] std::vector<Client> ClientsIn(std::string_view trace);

// Whether the fault hits a call that starts a process, or makes a pipe for one.
[[nodiscard]] bool HitsStart(const Fault& fault);

}  // namespace programs
}  // namespace cmapsim
