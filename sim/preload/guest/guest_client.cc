#include "sim/preload/guest/guest_client.h"

#include <fcntl.h>
#include <sys/mman.h>

#include <algorithm>
#include <string>

#include "sim/injection/counted/real_calls.h"
#include "sim/injection/counted/world_client.h"
#include "sim/preload/guest/service_requests.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace preload {

void SleepInWorld(Nanos duration_ns) {
  const Nanos until_ns =
      TheClock().now + std::clamp<Nanos>(duration_ns, 0, kNever - 1 - TheClock().now);
  ExpectWait(until_ns - TheClock().now);
  // Sleep even if the duration is 0, because other threads and processes run only at a system call.
  do {
    const Nanos left_ns = until_ns - TheClock().now;
    const timespec left = ToTimespec(left_ns);
    Real().nanosleep(&left, nullptr);
  } while (TheClock().now < until_ns);
}

int64_t OccurredInWorld(const Fault& fault) {
  if (RowOf(fault.kind).OfLibcmap()) return 0;  // its own count begins when it is added
  const ProgramState& state = TheProgram();
  const auto* const end = state.named.begin() + state.programs;
  const auto* const named = std::find_if(
      state.named.begin(), end, [&](const NamedProgram& one) { return one.name == fault.process; });
  const bool of_first = fault.process[0] == '\0';
  if (!of_first && named == end) return 0;
  Injector counter(g_world_client->trace);
  counter.SetCounts(of_first ? state.counts : named->counts);
  return counter.Occurred(fault);
}

void NoteLeft(std::optional<int64_t> heap_blocks) {
  const ServiceLeftovers left = CountServiceLeftovers();
  // Check what is really still open, because a raw close(2) or munmap(2) bypasses the counting.
  const auto& counted = g_world_client->counted_fds;
  for (int fd = 0; TheProgram().open_fds > 0 && fd < std::ssize(counted); ++fd) {
    if (IsCounted(fd) && Real().fcntl(fd, F_GETFD) < 0) SetUncounted(fd);
  }
  std::string fields = "fds=" + std::to_string(TheProgram().open_fds);
  const auto add = [&fields](const char* name, int64_t count) {
    fields.append(" ").append(name).append("=").append(std::to_string(count));
  };
  add("maps", std::ranges::count_if(g_world_client->mappings, [&](const auto& one) {
        unsigned char is_resident = 0;
        return (heap_blocks || one.second.has_file) &&
               mincore(reinterpret_cast<void*>(one.first), 1, &is_resident) == 0;
      }));
  add("files", left.files);
  add("heap_blocks", heap_blocks.value_or(0));
  add("connections", left.connections);
  // Empty directories and damaged files are rare, so traces leave out a count of 0.
  if (left.empty_directories > 0) add("empty_folders", left.empty_directories);
  if (left.damaged > 0) add("damaged", left.damaged);
  fields.copy(TheAdopted().left.data(), TheAdopted().left.size() - 1);
}

}  // namespace preload
}  // namespace cmapsim
