#include "sim/cluster/init/real/load_watch.h"

#include <algorithm>
#include <utility>

#include "sim/cluster/plan/cluster_scenario.h"
#include "sim/cluster/trace/events.h"
#include "sim/core/process/files.h"
#include "sim/core/process/proc.h"

namespace cmapsim {
inline namespace init {
namespace {

// The time on a processor, and the time of waiting for one. Zeros: Linux does not count them.
std::pair<Nanos, Nanos> TimesOf(const std::string& thread) {
  const std::vector<int64_t> numbers = NumbersIn(FirstLineOf(thread + "/schedstat"));
  if (numbers.size() < 2) return {};
  return {numbers[0], numbers[1]};
}

}  // namespace

Nanos LoadWatch::Delay(const std::vector<pid_t>& processes, Nanos now) {
  const Nanos elapsed = last_tick_ == 0 ? 0 : now - last_tick_;
  last_tick_ = now;
  // Count a late tick as a delay too, because it reveals a pause of the whole machine.
  Nanos longest = elapsed - kClusterTick;
  std::map<std::string, Waits> waits;
  for (const pid_t process : processes) {
    for (const std::string& thread : ThreadsOf(process)) {
      const Waits before = waits_[thread];
      const Nanos total = TimesOf(thread).second;
      const Nanos waited = total - before.total;
      // Many short waits count as a delay too: add up by how much they exceed half of the elapsed
      // time. Cap the sum at `kNotableDelay`, because they do not make corosync lose its token.
      const Nanos sum = std::clamp<Nanos>(before.sum + waited - elapsed / 2, 0, kNotableDelay);
      waits[thread] = {total, sum};
      longest = std::max({longest, waited, sum});
    }
  }
  waits_ = std::move(waits);
  return longest;
}

Nanos LoadWatch::Spinning(pid_t process) {
  const Sleeps now = {FieldOf(ProcOf(process) + "/status", "voluntary_ctxt_switches:"),
                      TimesOf(ProcOf(process)).first};
  Sleeps& last = sleeps_[process];
  if (last.count != now.count) last = now;
  return now.processor_time - last.processor_time;
}

}  // namespace init
}  // namespace cmapsim
