#include "testing/fuzz/search/forks.h"

#include <sys/mman.h>

#include <algorithm>
#include <array>
#include <deque>
#include <map>
#include <vector>

#include "sim/host/calls/carry_out.h"
#include "sim/host/idle/process_calls.h"
#include "testing/fuzz/memory/snapshot.h"
#include "testing/fuzz/search/running_input.h"

// NOLINTNEXTLINE(bugprone-reserved-identifier): pthread_atfork(3) calls it
extern "C" int __register_atfork(void (*prepare)(), void (*parent)(), void (*child)(), void* file);

namespace cmapsim {
inline namespace fuzz {
namespace {

// Identifies a fork by its call site. Its position among all forks would not do, because a fault
// may make the program skip an earlier fork.
struct ForkPlace {
  const void* caller;
  int earlier;  // how often that site has forked before

  auto operator<=>(const ForkPlace&) const = default;
};

// What a run tells ChooseForkSides, in shared memory.
struct MetForks {
  [[nodiscard]] size_t CountBeforeKeyChanges() const { return without_changes.value_or(count); }

  size_t count = 0;
  std::array<ForkPlace, 16> places;       // the first ones at which both sides can continue
  std::array<bool, 16> is_followed = {};  // a call of libcmap has come after that fork
  std::optional<size_t> without_changes;  // the value of `count` after the run without changes
  int as_child = 0;
};

// What a child is taken to do right after the fork, for a program that waits for that.
enum class ChildAction : uint8_t { kExec, kExit };

struct Sides {
  std::map<ForkPlace, ForkSide> at;
  std::map<const void*, ChildAction> of_children;  // by the caller of fork
  size_t settled = 0;  // so many of the first forks are not varied any more
  int as_child = 0;    // how many forks continue as the child, including those of daemon(3)
};

struct Tried {
  Sides sides;
  RunEnding ending;
  MetForks met;
};

struct ForkHandlers {
  void (*prepare)();
  void (*parent)();
  void (*child)();
  bool is_of_input;
};

Sides& g_sides = *new Sides;
constinit bool g_has_dropped_calls = false;
constinit MetForks* g_met = nullptr;
constinit std::vector<ForkHandlers> g_fork_handlers;
// These three variables describe the running input.
std::map<const void*, int>& g_earlier_forks = *new std::map<const void*, int>;
constinit int g_forks_as_child = 0;
// Each fork, with the number of calls of libcmap before it.
constinit std::vector<std::pair<ForkPlace, uint64_t>> g_calls_before;

uint64_t CountCalls() { return RunningInput::Latest()->tested().call_count; }

bool HasExitedWithoutError(const RunEnding& ending) {
  return ending.kind == RunEnding::Kind::kExit && !ending.tested.has_error &&
         !ending.tested.was_stopped;
}

// If no side connects, the user learns most from one that fails or is refused, and least from one
// that just exits.
int InformativenessOfEnding(const RunEnding& ending) {
  return HasExitedWithoutError(ending) ? 0 : ending.tested.was_stopped ? 1 : 2;
}

// Prefers a side that connects, then one that keeps running to one that just exits, and then the
// one with more calls of libcmap. A side that just exits has usually only started the other.
bool IsBetterEnding(const RunEnding& ending, const RunEnding& best) {
  const uint64_t calls = ending.tested.call_count;
  if (ending.tested.has_connected != best.tested.has_connected) return ending.tested.has_connected;
  // The number of calls must not decide here: a child that lists the keys and exits makes more
  // calls than the main loop does.
  if (ending.tested.has_connected) {
    if (ending.tested.was_stopped && HasExitedWithoutError(best)) return true;
    if (best.tested.was_stopped && HasExitedWithoutError(ending)) return false;
  }
  if (calls != best.tested.call_count) return calls > best.tested.call_count;
  if (calls == 0) return InformativenessOfEnding(ending) > InformativenessOfEnding(best);
  return HasExitedWithoutError(best) && ending.tested.was_stopped;
}

Tried RunWithForkSides(const std::function<RunEnding()>& run, const Sides& sides) {
  g_sides = sides;
  *g_met = {};
  const RunEnding ending = run();
  g_sides.as_child = g_met->as_child;
  return {g_sides, ending, *g_met};
}

// Varies the earliest forks first. `others` are the sides to try beside ForkSide::kParent.
void SearchForkSides(const std::function<RunEnding()>& run, std::initializer_list<ForkSide> others,
                     std::optional<Tried>& best) {
  constexpr int kMostRuns = 64;
  std::deque<Sides> untried(1);
  // For each fork, whether the first side that was seen to call libcmap was the child.
  std::map<ForkPlace, bool> calls_as_child;
  for (int runs = 0; runs < kMostRuns && !untried.empty(); ++runs, untried.pop_front()) {
    const Tried tried = RunWithForkSides(run, untried.front());
    if (!best || IsBetterEnding(tried.ending, best->ending)) best = tried;
    for (size_t i = 0; i < tried.met.count; ++i) {
      if (!tried.met.is_followed[i]) continue;
      const auto chosen = tried.sides.at.find(tried.met.places[i]);
      const bool is_child = chosen != tried.sides.at.end() && IsChild(chosen->second);
      if (calls_as_child.try_emplace(tried.met.places[i], is_child).first->second != is_child)
        g_has_dropped_calls = true;
    }
    // Vary only the forks of the run in which no key changes. A fork that happens only after a key
    // has changed starts a helper, such as a hook, so the parent continues there.
    for (size_t i = tried.sides.settled; i < tried.met.CountBeforeKeyChanges(); ++i) {
      for (const ForkSide side : others) {
        Sides& next = untried.emplace_back(Sides{tried.sides.at, {}, i + 1});
        next.at[tried.met.places[i]] = side;
      }
    }
  }
}

// A program that does not call libcmap after a fork may be waiting for the child. So this tries
// whether it gets further if the child calls exec, or exits, at once.
void SearchChildActions(const std::function<RunEnding()>& run, Tried& best) {
  constexpr int kMostRuns = 32;
  std::deque<std::pair<Sides, bool>> untried;  // true: only a key change causes the fork
  const auto vary = [&untried](const Tried& from) {
    std::map<const void*, ChildAction> varied = from.sides.of_children;
    for (size_t i = 0; i < from.met.count; ++i) {
      const ForkPlace& place = from.met.places[i];
      if (from.met.is_followed[i] || from.sides.at.contains(place) ||
          !varied.try_emplace(place.caller).second)
        continue;
      for (const ChildAction action : {ChildAction::kExec, ChildAction::kExit}) {
        untried.emplace_back(from.sides, i >= from.met.CountBeforeKeyChanges());
        untried.back().first.of_children[place.caller] = action;
      }
    }
  };
  vary(best);
  for (int runs = 0; runs < kMostRuns && !untried.empty(); ++runs, untried.pop_front()) {
    const auto& [sides, follows_change] = untried.front();
    const Tried tried = RunWithForkSides(run, sides);
    const TestedByInput& now = tried.ending.tested;
    // More calls alone are no progress, because a program that only restarts its helper repeats its
    // earlier calls. So require a new kind of call, unless a key change has caused the fork.
    const bool is_further = follows_change || (now.calls & ~best.ending.tested.calls).any();
    if (is_further && now.call_count > best.ending.tested.call_count) best = tried;
    vary(tried);
  }
}

bool ChildTakesAction(ChildAction action, const void* caller) {
  const auto found = g_sides.of_children.find(caller);
  return found != g_sides.of_children.end() && found->second == action;
}

ForkSide RecordForkAndPickSide(const void* caller) {
  const HarnessScope harness;
  const ForkPlace place = {caller, g_earlier_forks[caller]++};
  g_calls_before.emplace_back(place, CountCalls());
  if (g_met != nullptr && g_met->count < g_met->places.size() &&
      std::count(g_met->places.begin(), g_met->places.begin() + g_met->count, place) == 0)
    g_met->places[g_met->count++] = place;
  const auto chosen = g_sides.at.find(place);
  if (chosen != g_sides.at.end()) return chosen->second;
  return ChildTakesAction(ChildAction::kExit, caller) ? ForkSide::kParentAlone : ForkSide::kParent;
}

// The handlers that an input registers are kept only here, because the C library would keep them
// for all later inputs.
int RegisterHandlers(void (*prepare)(), void (*parent)(), void (*child)(), void* file) {
  g_fork_handlers.push_back({prepare, parent, child, InClient()});
  return InClient() ? 0 : __register_atfork(prepare, parent, child, file);
}

}  // namespace

RunEnding ChooseForkSides(const std::function<RunEnding()>& run) {
  using enum ForkSide;
  g_met = new (ReserveZeroPages(sizeof(MetForks), MAP_SHARED)) MetForks;
  std::optional<Tried> best;
  g_has_dropped_calls = false;
  SearchForkSides(run, {kChild}, best);
  // If no side has connected, try each side alone: it may wait for the other to exit first.
  if (best->met.count > 0 && !best->ending.tested.has_connected)
    SearchForkSides(run, {kParentAlone, kChild, kChildAlone}, best);
  if (best->ending.tested.has_connected) SearchChildActions(run, *best);
  munmap(std::exchange(g_met, nullptr), sizeof(MetForks));
  g_sides = best->sides;
  return best->ending;
}

bool BothSidesCallLibcmap() { return g_has_dropped_calls; }

bool IsTryingForkSides() { return g_met != nullptr; }

void RecordCallsAfterForks() {
  if (g_met == nullptr) return;
  if (!g_met->without_changes) g_met->without_changes = g_met->count;
  for (const auto& [place, calls] : g_calls_before) {
    for (size_t i = 0; i < g_met->count; ++i) {
      if (g_met->places[i] == place && CountCalls() > calls) g_met->is_followed[i] = true;
    }
  }
}

bool HasNoCallSinceFork() {
  return !g_calls_before.empty() && g_calls_before.back().second == CountCalls();
}

void WrapForkHandlers(const LoadedFile& file) {
  file.Rebind({{"__register_atfork", Address(&RegisterHandlers)}});
}

void ResetForksForInput(VirtualHost& host) {
  std::erase_if(g_fork_handlers, [](const ForkHandlers& each) { return each.is_of_input; });
  g_earlier_forks.clear();
  g_calls_before.clear();
  g_forks_as_child = 0;
  host.processes().ExpectChildren(g_sides.as_child);
}

pid_t Fork(const void* caller, std::optional<ForkSide> side) {
  if (!side) side = RecordForkAndPickSide(caller);
  if (g_met != nullptr && IsChild(*side))
    g_met->as_child = std::max(g_met->as_child, ++g_forks_as_child);
  const size_t count = g_fork_handlers.size();
  const auto call = [](void (*handler)()) { handler != nullptr ? handler() : void(); };
  for (size_t i = count; i-- > 0;) call(g_fork_handlers[i].prepare);
  const pid_t result = ContinueOn(*side);
  const int error = errno;
  if (result > 0 && ChildTakesAction(ChildAction::kExec, caller)) {
    const HarnessScope harness;
    PretendExec(*g_host, result);
  }
  for (size_t i = 0; i < count; ++i)
    call(result == 0 ? g_fork_handlers[i].child : g_fork_handlers[i].parent);
  errno = error;
  return result;
}

}  // namespace fuzz
}  // namespace cmapsim
