#include "sim/host/process/run_summary.h"

#include <bit>
#include <cstddef>
#include <cstdint>

#include "sim/host/machine/virtual_host.h"
#include "sim/host/memory/target_memory.h"
#include "sim/host/service/virtual_service.h"
#include "sim/plan/fault.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace host {
namespace {

void AddCall(TraceWriter& line, size_t call, int64_t count) {
  if (count > 0) line.Field(LibcCallName(static_cast<LibcCall>(call)), count);
}

void AddKind(TraceWriter& line, size_t kind, int64_t count) {
  if (count > 0) line.Field(RowOf(static_cast<FaultKind>(kind)).name, count);
}

void WriteCounts(VirtualHost& host) {
  const Injector& injector = host.injector();
  TraceWriter& counts = *host.lines().Line("counts");
  for (size_t i = 0; i < kLibcCallCount; ++i) {
    AddCall(counts, i, injector.count(static_cast<LibcCall>(i)));
  }
  counts.End();
  if (host.plan().faults.empty()) return;
  TraceWriter& reached = *host.lines().Line("reached");
  for (size_t i = 0; i < kFaultKindCount; ++i) {
    AddKind(reached, i, injector.reached(static_cast<FaultKind>(i)));
  }
  reached.End();
  TraceWriter& injected = *host.lines().Line("struck-at");
  for (size_t i = 0; i < kLibcCallCount; ++i) {
    AddCall(injected, i, injector.count_at_injection(static_cast<LibcCall>(i)));
  }
  for (size_t i = 0; i < kFaultKindCount; ++i) {
    AddKind(injected, i, injector.reached_at_injection(static_cast<FaultKind>(i)));
  }
  injected.End();
}

void WriteLeftovers(VirtualHost& host) {
  int64_t maps = static_cast<int64_t>(host.client_mappings().size());
  int64_t files = 0;
  int64_t empty = 0;
  int64_t damaged = 0;
  int64_t connections = 0;
  for (int i = 0; i < host.service().connection_count(); ++i) {
    const VirtualConnection& c = host.service().connection(i);
    maps += std::popcount(c.mapped);
    files += std::popcount(c.files);
    empty += c.directory && c.files == 0 ? 1 : 0;
    damaged += c.damaged;
    connections += c.stage != VirtualConnection::Stage::kGone && host.service().alive() ? 1 : 0;
  }
  const Arena* arena = TargetArena();
  TraceWriter& line = *host.lines().Line("left");
  line.Field("fds", host.descriptors().open_count())
      .Field("maps", maps)
      .Field("files", files)
      .Field("heap_blocks", arena == nullptr ? 0 : static_cast<int64_t>(arena->live_blocks()))
      .Field("connections", connections);
  // Empty directories and damaged files are rare, so traces leave out a count of 0.
  if (empty > 0) line.Field("empty_folders", empty);
  if (damaged > 0) line.Field("damaged", damaged);
  line.End();
}

}  // namespace

void WriteRunSummary(VirtualHost& host) {
  if (!host.lines().wanted()) return;
  WriteCounts(host);
  WriteLeftovers(host);
}

}  // namespace host
}  // namespace cmapsim
