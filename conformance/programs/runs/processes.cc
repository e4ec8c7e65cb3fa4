#include "conformance/programs/runs/processes.h"

#include "sim/plan/host_calls.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Keeps the lines of the API level, and the calls of these processes without their name.
std::string TraceOfProgram(std::string_view trace, std::string_view name, bool has_first) {
  std::string own;
  while (!trace.empty()) {
    TraceLine line = TakeLine(trace);
    const bool of_other = line.mark == '|' && line.Word(0) == "in";
    if (of_other && line.Word(1) == name) {
      TakeWord(line.rest);
      TakeWord(line.rest);
      own.append(line.time).append(" | ").append(line.rest) += '\n';
    } else if (!of_other && (line.mark != '|' || has_first || !ParseLibcCall(line.Word(0)))) {
      own.append(line.text) += '\n';
    }
  }
  return own;
}

}  // namespace

// "| program NAME first client socket=1 ..."
std::vector<Client> ClientsIn(std::string_view trace) {
  std::vector<Client> clients;
  for (std::string_view rest = trace; !rest.empty();) {
    const TraceLine line = TakeLine(rest);
    if (line.mark != '|' || line.Word(0) != "program" || line.Word(3) != "client") continue;
    Client& client = clients.emplace_back();
    line.Word(1).copy(client.name.data(), client.name.size() - 1);
    client.has_first = line.Word(2) == "first";
    ReadOccurrences(line.rest, client.counts);
    client.trace = TraceOfProgram(trace, line.Word(1), client.has_first);
  }
  return clients;
}

bool IsToolOfCorosync(std::string_view program) {
  return program == "corosync-cmapctl" || program == "corosync-quorumtool" ||
         program == "corosync-cfgtool" || program == "corosync-cpgtool";
}

bool HitsStartOfProcess(const Fault& fault) {
  using enum LibcCall;
  return fault.kind != FaultKind::kHostSignal && (fault.call == pipe || fault.call == pipe2 ||
                                                  fault.call == fork || fault.call == posix_spawn);
}

}  // namespace programs
}  // namespace cmapsim
