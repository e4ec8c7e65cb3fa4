#include "sim/api/fuzz/search/forks.h"

#include <sys/mman.h>

#include <algorithm>
#include <array>
#include <deque>
#include <map>
#include <vector>

#include "sim/host/idle/process_calls.h"

// NOLINTNEXTLINE(bugprone-reserved-identifier): pthread_atfork(3) calls it
extern "C" int __register_atfork(void (*prepare)(), void (*parent)(), void (*child)(), void* file);

namespace cmapsim {
inline namespace fuzz {
namespace {

// A fault may make a program skip a fork, so the order of all forks would not name one.
struct ForkPlace {
  const void* caller;
  int earlier;  // calls from there

  auto operator<=>(const ForkPlace&) const = default;
};

// What a run tells ChooseSides, in shared memory.
struct MetForks {
  size_t count = 0;
  std::array<ForkPlace, 16> places;  // the first ones at which both sides can continue
  int as_child = 0;
};

struct Sides {
  std::map<ForkPlace, ForkSide> at;
  size_t settled = 0;  // so many of the first forks are not varied any more
  int as_child = 0;    // with the calls of daemon(3)
};

struct ForkHandlers {
  void (*prepare)();
  void (*parent)();
  void (*child)();
  bool is_of_input;
};

Sides& g_sides = *new Sides;
constinit MetForks* g_met = nullptr;
constinit std::vector<ForkHandlers> g_fork_handlers;
// Of the running input.
std::map<const void*, int>& g_earlier_forks = *new std::map<const void*, int>;
constinit int g_forks_as_child = 0;

bool HasExitedWell(const RunEnding& ending) {
  return ending.kind == RunEnding::Kind::kExit && !ending.tested.has_error &&
         !ending.tested.was_stopped;
}

// If no side connects, the user learns most from one that fails or is refused, and least from one
// that just exits.
int WorthOfEnding(const RunEnding& ending) {
  return HasExitedWell(ending) ? 0 : ending.tested.was_stopped ? 1 : 2;
}

// Of two sides with equal calls, one that just exits has only started the other.
bool IsBetter(const RunEnding& ending, const RunEnding& best) {
  const uint64_t calls = ending.tested.call_count;
  if (ending.tested.has_connected != best.tested.has_connected) return ending.tested.has_connected;
  if (calls != best.tested.call_count) return calls > best.tested.call_count;
  if (calls == 0) return WorthOfEnding(ending) > WorthOfEnding(best);
  return HasExitedWell(best) && ending.tested.was_stopped;
}

// Varies the earliest forks first. `others` are the sides to try beside ForkSide::kParent.
void Search(const std::function<RunEnding()>& run, std::initializer_list<ForkSide> others,
            std::optional<std::pair<Sides, RunEnding>>& best) {
  constexpr int kMostRuns = 64;
  std::deque<Sides> untried(1);
  for (int runs = 0; runs < kMostRuns && !untried.empty(); ++runs, untried.pop_front()) {
    g_sides = untried.front();
    *g_met = {};
    const RunEnding ending = run();
    g_sides.as_child = g_met->as_child;
    if (!best || IsBetter(ending, best->second)) best.emplace(g_sides, ending);
    for (size_t i = g_sides.settled; i < g_met->count; ++i) {
      for (const ForkSide side : others) {
        Sides& next = untried.emplace_back(Sides{g_sides.at, i + 1});
        next.at[g_met->places[i]] = side;
      }
    }
  }
}

ForkSide SideAt(const void* caller) {
  const HarnessScope harness;
  const ForkPlace place = {caller, g_earlier_forks[caller]++};
  if (g_met != nullptr && g_met->count < g_met->places.size() &&
      std::count(g_met->places.begin(), g_met->places.begin() + g_met->count, place) == 0)
    g_met->places[g_met->count++] = place;
  const auto chosen = g_sides.at.find(place);
  return chosen == g_sides.at.end() ? ForkSide::kParent : chosen->second;
}

// The C library would keep the handlers of each input.
int RegisterHandlers(void (*prepare)(), void (*parent)(), void (*child)(), void* file) {
  g_fork_handlers.push_back({prepare, parent, child, InClient()});
  return InClient() ? 0 : __register_atfork(prepare, parent, child, file);
}

}  // namespace

RunEnding ChooseSides(const std::function<RunEnding()>& run) {
  using enum ForkSide;
  g_met = new (Reserve(sizeof(MetForks), MAP_SHARED)) MetForks;
  std::optional<std::pair<Sides, RunEnding>> best;
  Search(run, {kChild}, best);
  // One side may wait for the end of the other before it connects.
  if (HasMetFork() && !best->second.tested.has_connected)
    Search(run, {kParentAlone, kChild, kChildAlone}, best);
  munmap(std::exchange(g_met, nullptr), sizeof(MetForks));
  g_sides = best->first;
  return best->second;
}

bool HasMetFork() { return g_met->count > 0; }

void WrapForkHandlers(const LoadedFile& file) {
  file.Rebind({{"__register_atfork", Address(&RegisterHandlers)}});
}

void BeginForks(VirtualHost& host) {
  std::erase_if(g_fork_handlers, [](const ForkHandlers& each) { return each.is_of_input; });
  g_earlier_forks.clear();
  g_forks_as_child = 0;
  host.processes().ExpectChildren(g_sides.as_child);
}

pid_t Fork(const void* caller, std::optional<ForkSide> side) {
  if (!side) side = SideAt(caller);
  if (g_met != nullptr && IsChild(*side))
    g_met->as_child = std::max(g_met->as_child, ++g_forks_as_child);
  const size_t count = g_fork_handlers.size();
  const auto call = [](void (*handler)()) { handler != nullptr ? handler() : void(); };
  for (size_t i = count; i-- > 0;) call(g_fork_handlers[i].prepare);
  const pid_t result = ContinueOn(*side);
  const int error = errno;
  for (size_t i = 0; i < count; ++i)
    call(result == 0 ? g_fork_handlers[i].child : g_fork_handlers[i].parent);
  errno = error;
  return result;
}

}  // namespace fuzz
}  // namespace cmapsim
