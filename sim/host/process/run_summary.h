// Writes what a run did and left behind, as the last lines of its host level. Sweeps use these
// lines.
//
//   WriteRunSummary(host);
//
//   0 | counts malloc=12 poll=3 recv=2         every interposed call of client code, by name
//   0 | reached service.reply.delay=4  the service's fault points, if it has faults
//   0 | struck-at malloc=7 poll=1              those two counts at the last injection of a fault
//   0 | left fds=0 maps=0 files=0 heap_blocks=0 connections=0
//
// The last line counts what the client has not freed: descriptors, mappings, files of its
// connections, blocks of memory, and connections that the service still holds.
#pragma once

namespace cmapsim {
inline namespace host {

class VirtualHost;

void WriteRunSummary(VirtualHost& host);

}  // namespace host
}  // namespace cmapsim
