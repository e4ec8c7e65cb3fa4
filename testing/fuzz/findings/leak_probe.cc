#include "testing/fuzz/findings/leak_probe.h"

#include <algorithm>
#include <bit>
#include <set>

#include "testing/fuzz/findings/exits.h"
#include "testing/fuzz/memory/connection_heap.h"
#include "testing/fuzz/memory/sanitizer.h"
#include "testing/fuzz/memory/snapshot.h"
#include "testing/fuzz/process/fresh_process.h"
#include "testing/fuzz/process/program_heap.h"
#include "testing/fuzz/services/library_calls.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// A count is a leak only if it has grown at each check, after 1, 2, 4 and so on up to this many
// rounds. A cache stops growing earlier, when it is full.
constexpr unsigned kRoundsOfLeak = 256;

// Call this only if each other task waits.
void AddStack(VirtualHost& host, const ClientThread& task, char* main_end,
              std::vector<Memory>& roots) {
  constexpr size_t kSavedRegisters = 2048;  // the task's registers are saved below `waiting`
  const Memory descriptor = DescriptorOf(task.thread);
  char* const begin = &task == &host.tasks().current()
                          ? static_cast<char*>(__builtin_frame_address(0))
                          : MemoryOf(task.waiting).data() - kSavedRegisters;
  const Memory stack = roots.emplace_back(
      begin, task.number == 0 ? main_end : descriptor.data() + descriptor.size());
  for (char* const word : WordsOf(task.fake_stack == nullptr ? Memory() : stack)) {
    std::array<void*, 2> frame;
    if (__asan_addr_is_in_fake_stack(task.fake_stack, word, &frame[0], &frame[1]) != nullptr)
      roots.emplace_back(static_cast<char*>(frame[0]), static_cast<char*>(frame[1]));
  }
}

ProgramHeap::Lost FindLostBlocks(VirtualHost& host, char* main_end) {
  constexpr size_t kMostlyUntouched = size_t{64} << 10;
  __builtin_unwind_init();  // saves all registers on the stack
  std::vector<Memory> roots = {ConnectionHeap::Get().small_blocks(), ExitHandlers(),
                               LeakCheckRoots()};
  const auto add = [&roots](Memory part) { roots.push_back(part); };
  for (const Memory part : FreshProcess::Current()->AllVariables())
    part.size() < kMostlyUntouched ? add(part) : ForEachTouchedPage(part, add);
  for (const auto& [begin, size] : host.client_mappings()) ForEachTouchedPage({begin, size}, add);
  for (const auto& task : host.tasks().all()) {
    add(MemoryOf(&task->result));
    if (task->finished) continue;
    if (task->waiting == nullptr && task.get() != &host.tasks().current()) return {};
    add(MemoryOf(task->values.data(), task->values.size()));
    AddStack(host, *task, main_end, roots);
  }
  return ProgramHeap::Get().FindUnreachableBlocks(std::move(roots));
}

}  // namespace

LeakProbe::LeakProbe(const Plan& plan, const cmap::KeyTable& first_keys, char* stack_end)
    : stack_end_(stack_end) {
  const auto first_value = [&first_keys](const std::string& name) -> std::optional<Value> {
    const auto value = first_keys.Find(name);
    if (!value) return std::nullopt;
    return Value{value->type, std::string(value->bytes)};
  };
  std::set<std::string> written;
  std::set<std::string> edited;
  std::set<int32_t> peers;
  for (const Step& step : plan.steps) {
    if (step.op == Op::kInitialize) peers.insert(step.peer);
    if (step.key && step.map == kIcmap) written.insert(*step.key);
    for (const FirstKey& each : step.keys) edited.insert(each.key);
    edited.insert(step.deleted.begin(), step.deleted.end());
  }
  for (const int32_t peer : peers) {
    Step& leaves = AppendStep(Op::kFinalize, 0, round_);
    leaves.by = Actor::kPeer;
    leaves.peer = peer;
  }
  for (const std::string& name : written) round_.push_back(ChangeStep(name, first_value(name), 0));
  if (!edited.empty()) {
    Step& reload = AppendStep(Op::kReload, 0, round_);
    for (const std::string& name : edited) {
      const auto value = first_value(name);
      value ? reload.keys.push_back({name, *value}) : reload.deleted.push_back(name);
    }
  }
  for (const Step& step : plan.steps) *round_.emplace_back(step).after_ns += kSecond;
}

bool LeakProbe::NeedsAnotherRound(VirtualHost& host) {
  const unsigned done = rounds_++;
  if (!std::has_single_bit(done)) return true;
  const ProgramHeap::Lost lost =
      grows_[kBlocks] ? FindLostBlocks(host, stack_end_) : ProgramHeap::Lost();
  const auto open = [](HandleKind kind) { return HandlesOfInput().StillOpen(kind).size(); };
  const std::array<size_t, kKinds> now = {open(HandleKind::kConnection),
                                          open(HandleKind::kIterator), open(HandleKind::kTracker),
                                          lost.count};
  for (size_t kind = 0; kind < kKinds; ++kind) {
    grows_[kind] = grows_[kind] && now[kind] > last_[kind];
  }
  if (done == 1) first_ = now;
  last_ = now;
  newest_block_ = lost.newest;
  return done < kRoundsOfLeak && std::ranges::count(grows_, true) > 0;
}

std::string LeakProbe::Finding() const {
  constexpr std::array<std::string_view, kKinds> kNames = {"open connections", "open iterators",
                                                           "trackers", "unreachable memory blocks"};
  const auto kind = static_cast<size_t>(std::ranges::find(grows_, true) - grows_.begin());
  if (kind == kKinds) return {};
  if (kind == kBlocks) __asan_describe_address(newest_block_);
  const std::optional<OpenHandle> leaked = LeakedHandle();
  return "leak: the number of " + std::string(kNames[kind]) + " grew from " +
         std::to_string(first_[kind]) + " to " + std::to_string(last_[kind]) +
         " while cmapsim repeated the input's steps " + std::to_string(kRoundsOfLeak) + " times" +
         (leaked ? "; they were opened by " + std::string(leaked->opener.function) : "");
}

std::optional<OpenHandle> LeakProbe::LeakedHandle() const {
  if (grows_[kConnections]) return HandlesOfInput().MostFrequentlyOpened(HandleKind::kConnection);
  if (grows_[kIterators]) return HandlesOfInput().MostFrequentlyOpened(HandleKind::kIterator);
  if (grows_[kTrackers]) return HandlesOfInput().MostFrequentlyOpened(HandleKind::kTracker);
  return std::nullopt;
}

Frames LeakProbe::Origin() const {
  if (const auto leaked = LeakedHandle()) return Frames().Add(leaked->opener.instruction());
  Frames frames;
  int thread = 0;
  frames.count = __asan_get_alloc_stack(newest_block_, frames.instructions.data(),
                                        frames.instructions.size(), &thread);
  return frames;
}

}  // namespace fuzz
}  // namespace cmapsim
