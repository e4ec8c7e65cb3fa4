#include "testing/fuzz/learning/learning.h"

#include <sys/mman.h>

#include <algorithm>
#include <set>

#include "sim/host/machine/virtual_host.h"
#include "sim/service/cmap/rules.h"
#include "testing/fuzz/engine/refusal.h"
#include "testing/fuzz/inputs/corosync_keys.h"
#include "testing/fuzz/inputs/input.h"
#include "testing/fuzz/memory/snapshot.h"
#include "testing/fuzz/process/fresh_process.h"
#include "testing/fuzz/process/users.h"
#include "testing/fuzz/search/forks.h"
#include "testing/fuzz/search/running_input.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// What the children tell their parent, in shared memory.
struct Lessons {
  struct Key {
    std::array<char, cmap::kMaxKeyName + 1> name;
    ValueType type;
    std::array<char, kLongestOperand + 1> word;  // what the program has compared the value with
  };
  size_t count;
  std::array<Key, kMostGivenKeys + 1> keys;
  uint64_t handled_signals;
  std::optional<Nanos> connected_ns;  // to CMAP, or else to another service
  bool has_connected_to_cmap;
};

constinit Lessons* g_lessons = nullptr;
constinit Lessons::Key* g_last_read = nullptr;
constinit const cmap::Service* g_first_map = nullptr;

// Whether the key is a statistic or one of the initial keys. Any other key was created during a
// learning run, so its type does not tell which type the program expects.
bool IsFirstKey(std::string_view name) {
  return MapOfKey(name) != kIcmap || g_first_map->Peek(name);
}

// Whether the key is a statistic of a link to a node that a learning run has added. It exists only
// with that node, so it is not learnt.
bool IsStatisticOfAddedLink(std::string_view name) {
  const auto has_it = [name](const cmap::Service& service) {
    bool is_found = false;
    service.ForEachKey(kStatsMap,
                       [&](std::string_view each, const auto&) { is_found |= each == name; });
    return is_found;
  };
  return name.starts_with("stats.knet.node") && RunningInput::Current() != nullptr &&
         !has_it(*g_first_map) && has_it(g_host->service().maps());
}

// Returns null if no input can change the key.
Lessons::Key* AddLearntKey(std::string_view name, ValueType type) {
  // Do not learn the statistics of one connection, because they vanish with it. Learn the global
  // count instead: an input's actions on that key make peers connect and disconnect.
  if (name.starts_with("stats.ipcs.service"))
    return AddLearntKey("stats.ipcs.global.active", ValueType::kUInt64);
  if (!cmap::IsKeyName(name) || IsStatisticOfAddedLink(name)) return nullptr;
  const auto known = std::span(g_lessons->keys).first(g_lessons->count);
  const auto at = std::ranges::find(
      known, name, [](const auto& each) { return std::string_view(each.name.data()); });
  if (at == known.end() && known.size() == g_lessons->keys.size()) return nullptr;
  Lessons::Key& key = at != known.end() ? *at : g_lessons->keys[g_lessons->count++];
  name.copy(key.name.data(), name.size());
  if (at == known.end() || key.type == ValueType::kUnset) key.type = type;
  return &key;
}

// Learns each string constant of the program that begins with the prefix as the name of a key. No
// call may show such a key: a callback may only compare it with the name that it gets, and a
// program may read it only if another key has a certain value.
void LearnNamesInCode(std::string_view prefix) {
  static std::set<std::string, std::less<>> searched;
  if (prefix.size() < cmap::kMinKeyName || !searched.emplace(prefix).second) return;
  const std::string begin = '\0' + std::string(prefix);
  for (const LoadedFile& file : LoadedFile::All()) {
    for (const Memory part : IsOwnCode(file) ? file.Constants() : std::vector<Memory>()) {
      const std::string_view all(part.data(), part.size());
      for (size_t at = all.find(begin); at != all.npos; at = all.find(begin, at + 1)) {
        const std::string_view name = cmap::BeforeNul(all.substr(at + 1));
        if (!name.ends_with('.')) LearnKey(name, ValueType::kUnset);
      }
    }
  }
}

// What a learning run first does to the known keys. It then changes the values of some of them.
enum class Teaching : uint8_t {
  kCreateLater,
  kCreateFirst,
  kDeleteFirst,  // a program may read another key in place of a missing one
};

std::string InputOfLearningRun(const FuzzTarget& target, Teaching how) {
  std::string begin;
  std::string changes;
  for (const auto& [name, type, word] : std::span(g_lessons->keys).first(target.keys.size())) {
    const std::string_view key = name.data();
    // Change only the first node's keys, because changing another node's key may add a node, with
    // yet more keys to learn.
    if (key.starts_with("nodelist.node.") && !key.starts_with("nodelist.node.0.")) continue;
    const bool is_text = type == ValueType::kString;
    if (how == Teaching::kDeleteFirst && IsFirstKey(key)) {
      begin += ActionThatChanges(key, std::nullopt, /*is_first=*/true);
      continue;
    }
    const char* const value = word[0] != '\0' ? word.data() : is_text ? "1" : "\1";
    if (word[0] != '\0' || !IsFirstKey(key))
      begin += ActionThatChanges(key, value, how != Teaching::kCreateLater);
    changes += ActionThatChanges(key, is_text ? "2" : "\2", /*is_first=*/false);
  }
  return begin + changes;
}

// Inputs send only signals that the program handles, because any other would just end it. Each
// index has a fixed signal, and the first handled one stands in for those that are not handled. So
// a stored input keeps its meaning for the handled signals if the program later handles more.
void ChooseSignals(FuzzTarget& target) {
  constexpr std::array kSent = {SIGHUP, SIGUSR1, SIGUSR2, SIGWINCH,
                                SIGHUP, SIGUSR1, SIGINT,  SIGTERM};
  const auto is_handled = [](int signal) {
    return (g_lessons->handled_signals & SignalBit(signal)) != 0;
  };
  const auto* const first = std::ranges::find_if(kSent, is_handled);
  if (first == kSent.end()) {
    target.faults &= ~unsigned{CMAPSIM_SIGNALS};
    return;
  }
  std::ranges::replace_copy_if(kSent, target.signals.begin(), std::not_fn(is_handled), *first);
}

void ResetLessons(FuzzTarget& target) {
  std::ranges::fill(std::span(g_lessons->keys).first(g_lessons->count), Lessons::Key{});
  g_lessons->count = g_lessons->handled_signals = 0;
  g_lessons->connected_ns.reset();
  g_lessons->has_connected_to_cmap = false;
  for (const FirstKey& given : target.first.added_keys) AddLearntKey(given.key, given.value.type);
  target.keys.clear();
  target.begin_ns = 0;
}

void CopyLearntKeysTo(FuzzTarget& target) {
  if (g_lessons->count > kMostGivenKeys)
    Refuse("the program uses more than 10,000 keys, which is the fuzzer's limit");
  target.keys.clear();
  for (const auto& [name, type, word] : std::span(g_lessons->keys).first(g_lessons->count))
    target.keys.push_back(
        {.key = name.data(), .value = {type, word.data()}, .map = MapOfKey(name.data())});
  target.begin_ns = g_lessons->connected_ns.value_or(0) / kSecond * kSecond;
}

// Starts learning anew with a run without changes, in which the program has a long time to connect.
RunEnding RestartLearning(FuzzTarget& target, const LearningRun& run) {
  constexpr Nanos kToConnect = 120 * kSecond;
  ResetLessons(target);
  const Nanos quiet_ns = std::exchange(target.quiet_ns, kToConnect);
  const RunEnding ending = run("");
  target.quiet_ns = quiet_ns;
  CopyLearntKeysTo(target);
  return ending;
}

// Runs the program without and with changes of keys, and adds up the calls. The second run is
// needed because a program may fork only when a key changes, and a side that has inherited its
// connection may call libcmap only then.
RunEnding RunWithAndWithoutKeyChanges(FuzzTarget& target, const LearningRun& run) {
  RunEnding ending = RestartLearning(target, run);
  if (!ending.tested.has_connected) return ending;
  const TestedByInput with_changes = run(InputOfLearningRun(target, Teaching::kCreateLater)).tested;
  ending.tested.call_count += with_changes.call_count;
  ending.tested.calls |= with_changes.calls;
  return ending;
}

}  // namespace

void Learn(FuzzTarget& target, const LearningRun& explore, const LearningRun& run) {
  constexpr int kMostRuns = 6;
  const cmap::KeyTable first_keys = cmap::FirstKeysOf(FirstPlanOf(target));
  const cmap::Service first_map(first_keys);
  g_first_map = &first_map;
  g_lessons = new (ReserveZeroPages(sizeof(Lessons), MAP_SHARED)) Lessons;
  const auto try_sides = [&] { return RunWithAndWithoutKeyChanges(target, explore); };
  LearnUser([&] { return ChooseForkSides(try_sides).tested.has_connected; });
  RestartLearning(target, run);
  for (int runs = 1; runs < kMostRuns; ++runs) {
    const size_t before = target.keys.size();
    run(InputOfLearningRun(target, runs > 1 ? Teaching::kCreateFirst : Teaching::kCreateLater));
    if (runs == 2) run(InputOfLearningRun(target, Teaching::kDeleteFirst));
    CopyLearntKeysTo(target);
    if (runs > 2 && target.keys.size() == before) break;
  }
  // Learn a nodeid too: link statistics change with the nodes, and copying that key adds a node.
  const auto is_of_knet = [](const FirstKey& each) { return each.key.starts_with("stats.knet."); };
  if (std::ranges::any_of(target.keys, is_of_knet)) {
    AddLearntKey("nodelist.node.0.nodeid", ValueType::kUInt32);
    CopyLearntKeysTo(target);
  }
  target.connects = g_lessons->connected_ns.has_value();
  ChooseSignals(target);
  g_first_map = nullptr;
  munmap(std::exchange(g_lessons, nullptr), sizeof(Lessons));
}

void LearnKey(std::string_view name, ValueType type) {
  if (g_lessons == nullptr) return;
  if (const auto first = g_first_map->Peek(name)) type = first->type;
  if (MapOfKey(name) == kStatsMap) {
    g_host->service().maps().ForEachKey(kStatsMap,
                                        [&](std::string_view each, const cmap::ValueView& value) {
                                          if (each == name) type = value.type;
                                        });
  }
  LearnNamesInCode(name.substr(0, name.find('.') + 1));
  Lessons::Key* const key = AddLearntKey(name, type);
  g_last_read = g_host->service().maps().Peek(name) ? key : nullptr;
}

void LearnWord(std::string_view word) {
  Lessons::Key* const key = std::exchange(g_last_read, nullptr);
  if (key != nullptr && key->type == ValueType::kString && key->word[0] == '\0')
    word.copy(key->word.data(), kLongestOperand);
}

void LearnPrefix(std::string_view prefix) {
  static std::set<std::string, std::less<>> learnt;
  if (g_lessons == nullptr || !learnt.emplace(prefix).second) return;
  size_t count = 0;
  g_host->service().maps().ForEachKey(MapOfKey(prefix),
                                      [&](std::string_view name, const cmap::ValueView& value) {
                                        if (!name.starts_with(prefix)) return;
                                        ++count;
                                        if (IsFirstKey(name)) AddLearntKey(name, value.type);
                                      });
  for (const FirstKey& usual : CommonConfigurationKeys()) {
    if (usual.key.starts_with(prefix)) AddLearntKey(usual.key, usual.value.type);
  }
  LearnNamesInCode(prefix);
  // Inputs derive new key names from known ones, so invent a first name for a prefix that has no
  // keys.
  if (count == 0) AddLearntKey(std::string(prefix) + "0", ValueType::kUnset);
}

// A blocked signal counts as handled: the program reads it with sigwait(3) or from a signalfd.
void LearnSignals() {
  if (g_lessons == nullptr) return;
  g_lessons->handled_signals |= g_host->tasks().first().blocked_signals;
  for (int signal = 1; signal <= kSignalMax; ++signal) {
    const auto handler = g_host->signals().action(signal).sa_handler;
    if (handler != SIG_DFL && handler != SIG_IGN) g_lessons->handled_signals |= SignalBit(signal);
  }
}

void LearnConnection(ClientLibrary library) {
  if (g_lessons == nullptr || g_lessons->has_connected_to_cmap) return;
  g_lessons->has_connected_to_cmap = library == ClientLibrary::kCmap;
  if (g_lessons->has_connected_to_cmap || !g_lessons->connected_ns)
    g_lessons->connected_ns = g_host->Now();
}

}  // namespace fuzz
}  // namespace cmapsim
