// A plan: everything that a run depends on, as one value.
//
// A plan is a text (YAML) that a person can read, mail, edit and keep in a repository; yaml/
// reads and writes it. Running it gives a trace; the same plan with the same target gives the same
// trace, byte for byte.
//
//   cmapsim: 1
//   seed: 42
//   transport: shm
//   steps:
//     - {op: initialize, connection: 0}
//     - {op: track_add, connection: 0, tracker: 0, key: test., track: [add, modify, prefix]}
//     - {op: set, by: peer, after: 24h, key: test.a, value: uint8:1}
//     - {op: dispatch, connection: 0, mode: ONE}
//     - {op: finalize, connection: 0}
//
// The plan numbers its connections, trackers and iterators; these numbers are called slots. A step
// that names a slot uses the last handle that the slot got.
//
// `by: peer` means that another client of the same service takes the step. It does so at once. With
// `after` it does so that long after the client reached the step, while the client goes on. The
// same holds for steps that kill, stop, continue or start the service, for signals to the client,
// and for its standard input. It also holds for steps that only a daemon can take: `by: service`
// changes any key, and other steps reload the configuration, change the members of the cluster, or
// synchronise it.
//
// `steps` are the steps of the first task. A plan may have more tasks. A `start` step starts each:
//
//   steps:
//     - {op: initialize, connection: 0}
//     - {op: start, task: 1}
//     - {op: set, connection: 0, key: test.a, value: uint8:1}
//     - {op: join, task: 1}
//   tasks:
//     - {task: 1, steps: [{op: dispatch, connection: 0, mode: BLOCKING}]}
//   schedule: {one_in: 4, switches: [{at: 17, task: 1}]}
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/time.h"
#include "sim/core/value.h"
#include "sim/plan/corosync/releases.h"
#include "sim/plan/fault.h"
#include "sim/plan/operations.h"

namespace cmapsim {
inline namespace plan {

// How libqb carries messages: in shared memory or over sockets.
enum class Transport : uint8_t { kShm = 0, kSocket = 1 };
[[nodiscard]] std::string_view TransportName(Transport transport);

// Dispatch types by their numbers in corosync/corotypes.h; a plan may name any number.
inline constexpr int32_t kDispatchOne = 1;
inline constexpr int32_t kDispatchAll = 2;
inline constexpr int32_t kDispatchBlocking = 3;
inline constexpr int32_t kDispatchOneNonblocking = 4;
// "ONE", "ALL", "BLOCKING", "ONE_NONBLOCKING": the names from kDispatchOne on.
[[nodiscard]] std::span<const std::string_view> DispatchModeNames();
// The name, or the number if the mode has no name.
[[nodiscard]] std::string DispatchModeName(int32_t mode);

// Track mask bits by their numbers in corosync/cmap.h.
inline constexpr int32_t kTrackDelete = 1;
inline constexpr int32_t kTrackModify = 2;
inline constexpr int32_t kTrackAdd = 4;
inline constexpr int32_t kTrackPrefix = 8;

// Who takes a step (`by`): the client under test, another client, or the service itself.
enum class Actor : uint8_t { kClient = 0, kPeer = 1, kService = 2 };
// What a `service` step does to the service's process.
enum class ServiceAction : uint8_t { kKill = 0, kStop = 1, kContinue = 2, kStart = 3 };
[[nodiscard]] std::string_view ServiceActionName(ServiceAction action);
[[nodiscard]] std::span<const std::string_view> ServiceActionNames();

// The service's maps, by their numbers in corosync/cmap.h; a client may ask for any number.
inline constexpr int32_t kIcmap = 0;
inline constexpr int32_t kStatsMap = 1;
// The map of a key if the plan does not name the map. Keys of statistics begin with "stats.".
[[nodiscard]] inline int32_t MapOfKey(std::string_view key) {
  return key.starts_with("stats.") ? kStatsMap : kIcmap;
}

// Limits of plans that are read from text, because a plan can come from anywhere.
inline constexpr size_t kMaxPlanTextSize = 8 << 20;
inline constexpr size_t kMaxPlanValuesSize = 64 << 20;  // all values together, with "*N" expanded
inline constexpr int32_t kMaxSteps = 100'000;           // reactions included
inline constexpr int kMaxReactionDepth = 4;             // reactions in reactions
inline constexpr int32_t kMaxSlot = 1023;
inline constexpr int32_t kMaxTask = 64;
inline constexpr int32_t kMaxPeer = 10'000;
inline constexpr uint32_t kMaxId = UINT32_MAX - 1;  // of a user or a group
inline constexpr size_t kMaxProcessName = 15;       // the kernel keeps no more
inline constexpr size_t kMaxAddress = 200;
inline constexpr uint32_t kMaxClusterNodes = 64;
inline constexpr size_t kMaxGroupName = 128;  // CPG_MAX_NAME_LENGTH
inline constexpr size_t kMaxMessageSize = 4 << 20;
inline constexpr size_t kMaxKeySize = 4096;
inline constexpr uint32_t kMaxBufferSize = 16 << 20;
inline constexpr Nanos kMaxClockReading = kSecond;

inline constexpr Nanos kDefaultHorizon = kHour;
// After the step `open_files`, no descriptor below this one is free. An fd_set ends at 1023.
inline constexpr int kFirstFreeDescriptor = 1500;

struct Step;

// The ids of the nodes in each partition of a cluster.
using Partitions = std::vector<std::vector<uint32_t>>;

// An initial key, which the service has when it starts, or a key that a reload sets.
struct FirstKey {
  std::string key;
  Value value;
  bool read_only = false;
  int32_t map = kIcmap;  // or kStatsMap
  bool operator==(const FirstKey&) const = default;
};

// What a tracker's callback or a signal's handler does when it runs: the steps of the first
// reaction whose `nth` fits.
struct Reaction {
  int64_t nth = 0;  // this tracker's nth callback, or the handler's nth run, from 1; 0: every one
  std::vector<Step> steps;

  bool operator==(const Reaction&) const;
};

// One step of a plan: an operation, who takes it, and its arguments.
struct Step {
  Op op = Op::kSleep;
  Actor by = Actor::kClient;
  // Only for steps of others (IsOtherStep). Nothing = at once, and done before the next step
  // begins. A duration = that long after the client reached the step, while the client goes on.
  std::optional<Nanos> after_ns;

  int32_t connection = 0;                // slot
  std::optional<uint64_t> raw_handle;    // instead of the slot's handle: this number
  int32_t tracker = 0;                   // slot
  std::optional<uint64_t> raw_track;     // instead of the tracker slot's handle
  int32_t iterator = 0;                  // slot
  std::optional<uint64_t> raw_iterator;  // instead of the iterator slot's handle

  // Key, or prefix for iter_init. Nothing = NULL is passed.
  std::optional<std::string> key;
  // set: the value. Nothing = NULL is passed as the value, with length 0 and type uint8. Typed
  // setters take only a value of their type (FitsTypedSetter). For them, nothing = NULL for
  // set_string, and zero for numbers.
  std::optional<Value> value;
  // Get: size of the buffer in bytes, up to 16 MiB. Nothing = NULL as the value. iter_next: the
  // client then gets the returned key into such a buffer. Nothing = it does not.
  std::optional<uint32_t> buffer_size;
  // Get: what *value_len holds before the call. Nothing = the buffer's size.
  std::optional<uint64_t> value_len;
  bool null_value_len = false;  // get, iter_next: NULL as value_len
  bool null_type = false;       // get, iter_next: NULL as type

  int32_t track = 0;            // track_add: the mask
  bool null_notify = false;     // track_add: NULL as notify_fn
  bool null_output = false;     // NULL as the place where a handle would be returned
  int32_t mode = kDispatchOne;  // dispatch: the number passed; initialize_map: the map
  uint64_t context = 0;         // context_set
  Nanos duration_ns = 0;  // sleep: how long; poll: how long at most, in whole ms, -1 = for ever
  ServiceAction action = ServiceAction::kKill;
  std::vector<Reaction> on_callback;  // track_add; sigaction: what the handler does

  int32_t task = 0;      // start, join: from 1
  int32_t signal = 0;    // sigaction, signal: its number on Linux
  bool restart = false;  // sigaction: with SA_RESTART
  bool orderly = false;  // service, kill: a library's real service gets SIGTERM, not SIGKILL

  // initialize: the effective ids with which the client connects. If both are 0, it keeps its own.
  uint32_t user = 0;
  uint32_t group = 0;

  // For steps of others.
  int32_t peer = 0;      // by: peer, or a process in a CPG group: which one
  int32_t map = kIcmap;  // by: service: the map that it changes
  // initialize: the name of the peer's process; member: the node's address. Empty = not given.
  std::string name;
  uint32_t node = 0;           // member, reset, join_group: its id
  bool joined = true;          // member: false = it left
  std::vector<FirstKey> keys;  // reload: new and changed keys of the configuration
  // reload: keys that are deleted. "nodelist.node.1." deletes all keys that begin with it.
  std::vector<std::string> deleted;
  Partitions partitions;  // cut
  std::string bytes;      // join_group: the group's name; say: the message

  bool optional = false;  // `run` does not fail if the step is never taken

  // Position in the plan, in the order of reading, from 0; set by NumberSteps. Traces name steps by
  // it.
  int32_t id = 0;

  bool operator==(const Step&) const;
};

// A further thread of the client, with its steps.
struct Task {
  int32_t task = 1;  // its number, from 1; unique in the plan
  std::vector<Step> steps;
  bool operator==(const Task&) const;
};

// A switch to `task` before the interposed call number `at`, counted from 1 over all tasks. If the
// task cannot run then, nothing happens.
struct Switch {
  // As `at`: a thread of a program runs before its pthread_create returns.
  static constexpr int64_t kAtCreation = 0;

  int64_t at = 1;
  int32_t task = 0;
  bool operator==(const Switch&) const = default;
};

// Which task runs if several can. By default a task runs until it waits. Then the task with the
// lowest number gets the turn, of those that can run.
struct Schedule {
  // Before each interposed call another task gets the turn with a chance of 1 in `one_in`,
  // generated from the plan's seed. 0: never.
  int64_t one_in = 0;
  std::vector<Switch> switches;
  // The next task also gets the turn before and after each memcpy(3) of a library.
  bool at_copies = false;
  bool operator==(const Schedule&) const = default;
};

// The cluster in which a program runs. Without `nodes` and `config`, it is that of the command
// line.
struct PlannedCluster {
  uint32_t nodes = 0;       // their ids count from 1
  std::string config;       // the text of a corosync.conf
  uint32_t local_node = 0;  // the id of the program's node; 0: the first in the nodelist
  bool operator==(const PlannedCluster&) const = default;
};

inline constexpr std::string_view kWhyNoVotequorum =
    "corosync refused a connection to votequorum, because its configuration has no quorum "
    "provider; set `quorum.provider` to corosync_votequorum";

struct Plan {
  uint64_t seed = 0;
  Transport transport = Transport::kShm;
  // What the simulated service is like. A real daemon stays what it is.
  CorosyncRelease corosync = kUsualRelease;
  PlannedCluster cluster;
  // The initial keys. Nothing = those of a fresh single-node corosync. Statistics in this list are
  // added to the fresh statistics.
  std::optional<std::vector<FirstKey>> keys;
  // Keys that are added to the fresh initial keys, or replace some of them. Only without `keys`.
  std::vector<FirstKey> added_keys;
  // The names of fresh initial keys that the service lacks. Only without `keys`.
  std::vector<std::string> removed_keys;
  std::vector<Fault> faults;
  std::vector<Step> steps;
  std::vector<Task> tasks;
  Schedule schedule;
  // A run that only waits ends as a stall, this much virtual time after the last event. 0 = not
  // given: kDefaultHorizon holds.
  Nanos horizon_ns = 0;
  // How far each reading of a clock moves virtual time, from 0 to kMaxClockReading. Nothing = not
  // given: then it is 0 for plans with steps of the client, and 1 µs for programs.
  std::optional<Nanos> clock_reading_ns;
  // The clock of a real service jumps over a library's long waits. Otherwise it stops during them.
  // A plan with jumps runs with a separate daemon.
  bool clock_jumps = false;
  // The trace says what the library's calls change in the process (client/process_state.h).
  bool watch_process = false;
  // A search or a fuzzer made the plan. A program that runs with it writes to an overlay, and need
  // not reach its faults and steps. It does not affect the trace.
  bool generated = false;

  bool operator==(const Plan&) const;
};

// Whether the step happens outside the client: a step of a peer or of the service, a signal, or
// input.
[[nodiscard]] bool IsOtherStep(const Step& step);

// Whether only the simulated service can run the plan. Some steps are impossible on a real daemon,
// such as `by: service`. Others cannot be judged there, such as peers that come and go.
[[nodiscard]] bool IsOnlySimulated(const Plan& plan);
[[nodiscard]] bool IsOnlySimulated(const Step& step);

// The first part of the plan that needs more of a cluster than its keys, such as "step 2 (cut)".
// Empty: there is none.
[[nodiscard]] std::string PartThatNeedsCluster(const Plan& plan);
// The ids in the step's fields `node` and `nodes`.
[[nodiscard]] std::vector<uint32_t> NodesNamedBy(const Step& step);
[[nodiscard]] inline bool StartsNode(const Step& step) {
  return step.op == Op::kReset || (step.op == Op::kMember && step.joined);
}
[[nodiscard]] inline bool ChangesMembership(const Step& step) {
  return step.op == Op::kMember || step.op == Op::kReset || step.op == Op::kCut ||
         step.op == Op::kHeal;
}
// Explains why these are no valid partitions. Empty: they are valid.
[[nodiscard]] std::string ProblemOfPartitions(const Partitions& partitions);

// As a first key, it has a real corosync started with the transport udpu, and so without knet.
[[nodiscard]] const FirstKey& KeyOfUdpu();
[[nodiscard]] bool UsesKnet(const Plan& plan);

// What errno holds when the client calls the library. The seed decides, and the seed 0 gives 0.
[[nodiscard]] int ErrnoBeforeCalls(const Plan& plan);

// Whether a typed setter for `type` can pass this value. A string must not contain zero bytes.
[[nodiscard]] bool FitsTypedSetter(ValueType type, const Value& value);

// A step of the service that sets a key. Without a value, it deletes the key.
[[nodiscard]] Step ChangeStep(const std::string& key, std::optional<Value> value,
                              std::optional<Nanos> after_ns);

// Gives each step its id. Whoever parses or makes a plan calls this last.
void NumberSteps(Plan& plan);

// All steps in the order of their ids, reactions included, the first task's before the others'.
// Valid until the plan changes.
[[nodiscard]] std::vector<const Step*> StepsById(const Plan& plan);

}  // namespace plan
}  // namespace cmapsim
