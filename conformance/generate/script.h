// Writes a plan step by step, and keeps track of the keys. So each change that it adds gives
// exactly one event for a tracker of all events on "test.".
//
//   Script script(options);
//   script.Begin(mode, Ending::kFinalizeInCallback);
//   script.Track("test.", kTrackAll | kTrackPrefix);
//   for (const Change& change : changes) script.Apply(change);
//   script.Dispatch(mode, 2);
//   return script.End();   // dispatches pending events, and finalizes the connections
//
// A dispatch BLOCKING needs a step that ends it: its Ending.
#pragma once

#include <algorithm>
#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "conformance/generate/numbers.h"
#include "conformance/generate/steps.h"
#include "conformance/generate/suite.h"

namespace cmapsim::inline generate::suite {

// The keys from which changes choose. Each begins with "test.". The last one has the greatest
// length of a key.
inline constexpr uint32_t kKeyCount = 6;
[[nodiscard]] const std::string& KeyName(uint32_t choice);

// The number of types, and the number of sizes for strings and binaries.
inline constexpr uint32_t kTypeCount = 12;
inline constexpr uint32_t kSizeCount = 8;
[[nodiscard]] ValueType TypeOf(uint32_t choice);
// `number` makes values differ. Choice of size: for integers, the number itself or a limit of the
// type; for strings and binaries, the number of bytes.
[[nodiscard]] Value MakeValue(uint32_t type, uint32_t size, uint32_t number);

// One change of a key. All 0: another client sets test.a to a new uint8.
struct Change {
  uint32_t key = 0;
  uint32_t kind = 0;  // set, delete, inc, dec; set also if the key does not allow the others now
  uint32_t type = 0;
  uint32_t size = 0;
  uint32_t by = 0;     // 0: another client; else the task itself
  uint32_t delay = 0;  // for ApplyLater
};

// Changes draws changes with small values, LargeChanges with all types and sizes, and LateChanges
// with delays and by another client.
[[nodiscard]] Draw<std::vector<Change>> Changes(size_t min, size_t max);
[[nodiscard]] Draw<std::vector<Change>> LargeChanges(size_t min, size_t max);
[[nodiscard]] Draw<std::vector<Change>> LateChanges(size_t min, size_t max);

// Delays are from microseconds to days. In real time they are at most a few milliseconds.
inline constexpr uint32_t kDelayCount = 10;
[[nodiscard]] Nanos DelayOf(uint32_t choice, const GenerateOptions& options);

// What ends a dispatch BLOCKING.
enum class Ending : uint8_t {
  kNever,               // nothing ends it
  kFinalizeInCallback,  // the callback of a separate tracker finalizes the connection
  kKill,                // the service is killed
};
inline constexpr uint32_t kEndingChoices = 8;
// In live runs a kill costs a daemon, and an endless wait lasts until its time limit. So both are
// rarer there.
[[nodiscard]] Ending EndingOf(uint32_t choice, const GenerateOptions& options);

// Tells whether a dispatch of this mode waits if nothing is pending.
[[nodiscard]] constexpr bool Waits(int32_t mode) {
  return mode == kDispatchOne || mode == kDispatchBlocking;
}

// Returns a number of dispatches ONE that will not wait for ever: one and `more`, but at most
// `events`.
[[nodiscard]] constexpr uint32_t UpTo(uint32_t more, size_t events) {
  return std::min(1 + more, static_cast<uint32_t>(events));
}

// Returns the step with a handle that was never issued: that of a slot without a connection, a
// small or large number, or one made from `low` and `high`.
inline constexpr uint32_t kBadHandleChoices = 8;
[[nodiscard]] Step WithBadHandle(Step step, uint32_t choice, uint32_t low, uint32_t high);

class Script {
 public:
  explicit Script(const GenerateOptions& options);

  [[nodiscard]] const GenerateOptions& options() const { return options_; }
  Step& Add(Step step);
  void AddFault(FaultKind kind, int64_t nth, Nanos delay_ns = 0);

  // Opens connection 0, and adds the steps that the ending of its dispatches needs.
  void Begin(int32_t mode, Ending ending);
  void Connect(int32_t connection);
  void ConnectTo(int32_t map, int32_t connection);
  // Replaces the first keys of a fresh corosync.
  void FirstKeys(std::vector<FirstKey> keys) { plan_.keys = std::move(keys); }
  // Adds a tracker in the next slot. You can add reactions to the returned step until you add the
  // next step.
  Step& Track(std::string_view key, int32_t track, int32_t connection = 0);
  [[nodiscard]] int32_t trackers() const { return trackers_; }

  // Returns the step that makes this change, for a reaction. The task itself takes the step.
  [[nodiscard]] Step StepFor(const Change& change, int32_t connection = 0);
  void Apply(const Change& change, int32_t connection = 0);
  // Another client makes the change, after the previous later step and the change's delay.
  void ApplyLater(const Change& change);
  void ServiceLater(ServiceAction action, Nanos delay_ns);
  // Sleeps until all later steps have happened.
  void SleepUntilQuiet();

  // Adds the event or the kill that ends a dispatch BLOCKING, once. Dispatch calls this if needed.
  void AddEnding();
  // Adds `times` dispatches. For BLOCKING, adds the step that ends it and one dispatch.
  void Dispatch(int32_t mode, uint32_t times);

  // Ends the plan: dispatches pending events, and finalizes all connections.
  [[nodiscard]] Plan End();
  // Ends the plan without more steps.
  [[nodiscard]] Plan Done();

 private:
  GenerateOptions options_;
  Plan plan_;
  std::map<std::string_view, Value> keys_;
  std::vector<int32_t> connections_;
  int32_t trackers_ = 0;
  uint32_t number_ = 0;
  Nanos last_ns_ = 0;  // when the last later step comes
  Ending ending_ = Ending::kNever;
};

[[nodiscard]] rc::Gen<Plan> PlansOfRows(std::vector<std::shared_ptr<const Shape>> shapes,
                                        std::function<Plan(const std::vector<Rows>&)> write);

// Returns a generator of plans. `write` makes a plan from the numbers that `draws` gives.
template <typename Write, typename... Ts>
[[nodiscard]] rc::Gen<Plan> Plans(Write write, const Draw<Ts>&... draws) {
  return PlansOfRows({draws.shape...}, [write, draws...](const std::vector<Rows>& rows) {
    return [&]<size_t... I>(std::index_sequence<I...>) { return write(draws.read(rows[I])...); }
    (std::index_sequence_for<Ts...>());
  });
}

// Returns a generator of plans that `write` adds to a script. The plan is what `write` returns, or
// else the script's End().
template <typename Write, typename... Ts>
[[nodiscard]] rc::Gen<Plan> Plans(const GenerateOptions& options, Write write,
                                  const Draw<Ts>&... draws) {
  const auto write_script = [options, write](const Ts&... drawn) -> Plan {
    Script script(options);
    if constexpr (std::is_void_v<std::invoke_result_t<const Write&, Script&, const Ts&...>>) {
      write(script, drawn...);
      return script.End();
    } else {
      return write(script, drawn...);
    }
  };
  return Plans(write_script, draws...);
}

}  // namespace cmapsim::generate::suite
