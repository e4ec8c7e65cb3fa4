// Writes a plan step by step, and generates what it needs on the way (choices.h).
//
//   void ManyPending(Script& s) {
//     s.ConnectForDispatch();
//     s.TrackAll();
//     s.DispatchSome(s.Changes(2, 40));
//   }
//
// The script keeps track of the keys. So each change that it makes gives exactly one event for a
// tracker of all events on "test.".
#pragma once

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "conformance/generate/choices.h"
#include "conformance/generate/steps.h"
#include "conformance/generate/suite.h"
#include "conformance/spec/dispatch_errors.h"
#include "conformance/spec/part_words.h"

namespace cmapsim {
inline namespace generate {
namespace suite {

// The number of keys that changes choose from, of types, and of sizes for strings and binaries.
inline constexpr uint32_t kKeyCount = 6;
inline constexpr uint32_t kTypeCount = 12;
inline constexpr uint32_t kSizeCount = 8;

// More milliseconds than 32 bits can count.
inline constexpr Nanos kLongestDelay = 50 * kDay;

// A fault that is to be injected into one of the first task's steps, or in the callbacks of that
// step.
struct AimedFault {
  DispatchRow kind = DispatchRow::kSignal;  // kDelay, kSignal, kError or kDeath
  // The fault, without its occurrence. Without a call, an errno goes to one that waits or receives;
  // errno 0 stands for any errno of any call, and malloc for any allocation. Nothing: any fault of
  // the kind.
  std::optional<Fault> fault = {};
  bool at_first = false;  // it is injected at the step's first opportunity
  size_t step = 0;        // its place in the plan
};

// A call of the C library fails with this errno. LibcCall::kCount names no call.
[[nodiscard]] inline AimedFault HostFails(LibcCall call, int number) {
  return {.kind = DispatchRow::kError,
          .fault = Fault{.kind = FaultKind::kHostErrno, .call = call, .number = number}};
}

// Returns the type of value that a generated number selects.
[[nodiscard]] ValueType TypeOf(uint32_t choice);
// Makes a value from generated numbers. `type` is as for TypeOf, and `number` makes values differ.
// `size` selects the length of a string or binary, or whether a number is at a limit of its type.
[[nodiscard]] Value MakeValue(uint32_t type, uint32_t size, uint32_t number);
// Returns the number as a uint8 value.
[[nodiscard]] inline Value Small(uint32_t number) {
  return Value::Integer(ValueType::kUInt8, number);
}
// Returns the step as one of another client if `peer` is set, and else unchanged.
[[nodiscard]] inline Step ByPeerIf(bool peer, Step step) {
  return peer ? ByPeer(std::move(step)) : std::move(step);
}

// One change of a key, as choices. All 0: test.a gets a new uint8.
struct Change {
  uint32_t key = 0;
  uint32_t kind = 0;  // set, delete, inc, dec; set also if the key does not allow the others now
  uint32_t type = 0;
  uint32_t size = 0;
};

// Which changes are generated. A number says how many of the first choices are possible.
struct ChangeBounds {
  uint32_t keys = kKeyCount;
  uint32_t kinds = 6;
  uint32_t sizes = 2;
  int32_t connections = 1;
  std::optional<Actor> by = std::nullopt;  // nothing: another client, or the task itself
};

// The builder of one plan, through which a property generates arguments and adds steps.
class Script : public Choices {
 public:
  // `mode`: that of the dispatches which the property tests, if it tests one.
  explicit Script(const GenerateOptions& options, int32_t mode = 0, Choices choices = Choices());

  [[nodiscard]] const GenerateOptions& options() const { return options_; }
  [[nodiscard]] bool live() const { return options_.live; }
  [[nodiscard]] bool real_time() const { return live() && !options_.in_world; }
  [[nodiscard]] int32_t mode() const { return mode_; }
  // Tells whether a dispatch of this mode waits if nothing is pending.
  [[nodiscard]] bool waits() const { return mode_ == kDispatchOne || mode_ == kDispatchBlocking; }
  // For what is no step: the first keys, the seed, unusual faults.
  [[nodiscard]] Plan& plan() { return plan_; }

  // --- Arguments

  // Each key begins with "test.". The last one has the greatest length of a key.
  const std::string& AnyKey(uint32_t keys = kKeyCount);
  Value AnyValue(uint32_t sizes = kSizeCount);
  // Counts from 0, so that values differ.
  uint32_t NextNumber() { return number_++; }
  // From microseconds to weeks. In real time it is at most a few milliseconds.
  Nanos AnyDelay(Nanos longest = INT64_MAX);
  // One of the first callbacks that so many events give, from 1.
  int64_t AnyCallback(size_t events) { return 1 + int64_t{Below(std::min<size_t>(events, 4))}; }
  // A connection's handle that was never issued. Nothing: that of a slot without a connection.
  std::optional<uint64_t> BadHandle();
  // The same for a tracker or an iterator.
  uint64_t BadNumber();

  // --- Steps. A returned step is valid until the next one is added.

  Step& Add(Step step);
  void AddTimes(size_t times, const Step& step);
  void AddFault(FaultKind kind, int64_t nth, Nanos delay_ns = 0);
  // Aims a fault at the step that was added last (added_faults.h).
  void Inject(AimedFault aim);
  [[nodiscard]] const std::vector<AimedFault>& aims() const { return aims_; }
  // Opens a connection that End dispatches and finalizes. End leaves Add(Initialize()) alone.
  void Connect(int32_t connection = 0);
  void ConnectTo(int32_t map, int32_t connection);
  // Adds a tracker in the next slot.
  Step& Track(std::string_view key, int32_t track, int32_t connection = 0);
  // Tracks all events on "test.". Returns the tracker's slot.
  int32_t TrackAll(int32_t connection = 0);
  [[nodiscard]] int32_t trackers() const { return trackers_; }
  // The latest tracker takes these steps in its nth callback; 0: in each.
  void React(int64_t nth, std::vector<Step> steps);
  // Adds an iterator, so many calls of cmap_iter_next, and its cmap_iter_finalize.
  void Iterate(int32_t iterator, std::optional<std::string> prefix, size_t nexts,
               int32_t connection = 0);
  void Kill() { Add(OfService(ServiceAction::kKill)); }
  // Starts the service after a kill. It has its first keys again.
  void Start();

  // --- Changes of keys

  [[nodiscard]] Step StepFor(const Change& change, int32_t connection = 0);
  [[nodiscard]] Step AnyChange(const ChangeBounds& bounds = {});
  // While an iterator exists, a second deletion of a key crashes corosync 3.1.7. So a property that
  // iterates asks before it deletes, and a yes counts as the deletion. Beside a real daemon, the
  // answer is yes only if the key `stays_deleted`: the property does not set it again.
  [[nodiscard]] bool MayDelete(const std::string& key, bool stays_deleted = false);
  [[nodiscard]] bool WasDeleted(const std::string& key) const { return deleted_.contains(key); }
  // Adds a list of changes, and returns how many.
  size_t Changes(size_t least, size_t most, const ChangeBounds& bounds = {});
  // The same by another client. Each comes some time after the previous later step.
  size_t LaterChanges(size_t least, size_t most);
  void ServiceLater(ServiceAction action, Nanos delay_ns);
  // Sleeps until all later steps have happened.
  void SleepUntilQuiet();

  // --- Dispatches in the script's mode, on connection 0

  // Opens the connection. For BLOCKING, also prepares an ending.
  void ConnectForDispatch();
  // Generates what will end a dispatch BLOCKING: nothing, a kill of the service, or the callback of
  // a separate tracker that finalizes the connection.
  void PrepareEnding();
  // Adds the prepared event or kill, once. Dispatch calls this if needed.
  void AddEnding();
  // Adds `times` dispatches. For BLOCKING, adds its ending and one dispatch.
  void Dispatch(size_t times);
  // Adds up to `most` dispatches, but no more than `events`: so none of ONE waits for ever.
  void DispatchSome(size_t events, uint32_t most = 4);

  // --- Tasks

  // Calls `body`, which adds steps to tasks, and makes these tasks run concurrently: the first one
  // starts the others, takes its own steps, and joins them. How often they take turns is generated.
  void AddConcurrently(const std::function<void()>& body);
  void AddTo(int32_t task, Step step);

  // Ends the plan: dispatches pending events, and finalizes the connections.
  [[nodiscard]] Plan End();

 private:
  enum class Ending : uint8_t { kNever, kFinalizeInCallback, kKill };

  GenerateOptions options_;
  std::vector<AimedFault> aims_;
  int32_t mode_;
  Plan plan_;
  std::map<std::string_view, Value> keys_;
  bool iterates_ = false;
  std::set<std::string> deleted_;  // since the first iterator
  std::vector<int32_t> connections_;
  std::map<int32_t, std::vector<Step>> tasks_;  // but the first
  int32_t trackers_ = 0;
  size_t latest_tracker_ = 0;  // the place of its step
  uint32_t number_ = 0;
  Nanos last_ns_ = 0;  // when the last later step comes
  Ending ending_ = Ending::kNever;
};

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
