#include "sim/world/init/node_backend.h"

#include "sim/world/init/simulated_nodes.h"

namespace cmapsim {
inline namespace init {
namespace {

NodeBackend* chosen = nullptr;

}  // namespace

NodeBackend& Backend() { return chosen != nullptr ? *chosen : SimulatedBackend(); }

void UseBackend(NodeBackend& backend) { chosen = &backend; }

}  // namespace init
}  // namespace cmapsim
