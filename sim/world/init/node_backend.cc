#include "sim/world/init/node_backend.h"

#include "sim/plan/client/worker_protocol.h"
#include "sim/world/init/simulated_nodes.h"

namespace cmapsim {
inline namespace init {
namespace {

NodeBackend* chosen = nullptr;

}  // namespace

NodeBackend& Backend() { return chosen != nullptr ? *chosen : SimulatedBackend(); }

void UseBackend(NodeBackend& backend) { chosen = &backend; }

void AppendToTrace(std::string_view line) {
  char* const trace = reinterpret_cast<char*>(kWorldAddress) + kTraceAt;
  auto& size = reinterpret_cast<SharedState*>(trace)->trace_size;
  if (size + kLongestEvent > kTraceTextCapacity) return;
  size += line.copy(trace + kTraceTextOffset + size, kLongestEvent);
}

}  // namespace init
}  // namespace cmapsim
