// Collects the signs that a search has not reached all of the client's code. A search with such a
// sign is partial.
#pragma once

#include <sys/socket.h>

#include <string>
#include <vector>

#include "testing/fuzz/search/run_ending.h"

namespace cmapsim {
inline namespace fuzz {

// Adds an input of the search to the evidence.
void RecordReachOfInput(const TestedByInput& input);
// connect(2). It records each peer that the idle machine refuses in the run without faults.
int ConnectAndRecordRefusal(int fd, const sockaddr* address, socklen_t size);

// One sentence for each sign, from the evidence of all processes.
[[nodiscard]] std::vector<std::string> SignsOfMissedCode();

}  // namespace fuzz
}  // namespace cmapsim
