// What the network does by itself, between the calls of programs.
#include <algorithm>
#include <utility>

#include "sim/world/kernel/network.h"
#include "sim/world/kernel/network/bytes.h"
#include "sim/world/kernel/network/links.h"
#include "sim/world/kernel/network/socket_table.h"
#include "sim/world/kernel/network/tcp.h"
#include "sim/world/kernel/network/udp.h"

namespace cmapsim {
inline namespace kernel {

void NoteClosedDescriptors(int node) {
  if (TheNetwork().socket_top == 0) return;
  TheNetwork().nodes[static_cast<size_t>(node)].has_closed = true;
  TheNetwork().changed = true;
}

void AttendToNetwork() {
  // An exec resets this variable and may close descriptors, so check for that at the first call.
  static bool has_begun = false;
  if (!std::exchange(has_begun, true)) NoteClosedDescriptors(Me().node);
  if (!TheNetwork().changed) return;
  TheNetwork().changed = false;
  for (int node = 0; node < TheNodes().count; ++node) {
    NodeOnNetwork& state = TheNetwork().nodes[static_cast<size_t>(node)];
    if (std::exchange(state.lost_power, false)) {
      FreeSocketsOfNode(node);
      DatagramsInFlight().RemoveTo(node, [](Datagram& datagram) { Clear(datagram.bytes); });
    }
    if (std::exchange(state.has_closed, false) && !CloseUnusedOf(node)) NoteClosedDescriptors(node);
  }
  for (NetworkSocket& socket : UsedSockets()) Advance(socket);
}

Nanos NextNetworkEventTime() { return std::min(DatagramsInFlight().next_due(), NextTcpTimer()); }

void DeliverDueNetworkEvents() {
  while (DatagramsInFlight().next_due() <= TheClock().now) {
    Datagram datagram = DatagramsInFlight().Take();
    Arrive(datagram.node, datagram.head, datagram.bytes);
    Clear(datagram.bytes);
  }
  FireTcpTimers();
}

}  // namespace kernel
}  // namespace cmapsim
