// The operations of plans: what each is, from one table (operations.inc).
//
//   RowOf(Op::kSetUInt8).page      // Page::kSet
//   AsksService(Op::kSetUInt8)     // true: cmap_set_uint8 waits while the service is stopped
//
// Outside the judge, a switch over Op, Page or OpEffect has no `default`. So the compiler names
// each switch that lacks a new row.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "sim/core/value.h"

namespace cmapsim {
inline namespace plan {

// The operation of a plan's step: a function of libcmap, or another action such as `sleep`.
enum class Op : uint8_t {
#define CMAPSIM_OPERATION(enumerator, ...) enumerator,
#define CMAPSIM_TYPED_OPERATION(enumerator, ...) enumerator,
#include "sim/plan/operations.inc"
#undef CMAPSIM_TYPED_OPERATION
#undef CMAPSIM_OPERATION
};

// An operation with its typed variants, which share a manual page: set_uint8 belongs to kSet.
enum class Page : uint8_t {
#define CMAPSIM_OPERATION(enumerator, ...) enumerator,
#define CMAPSIM_TYPED_OPERATION(...)
#include "sim/plan/operations.inc"
#undef CMAPSIM_TYPED_OPERATION
#undef CMAPSIM_OPERATION
};

// What an operation does. A model has one rule for all operations of an effect.
enum class OpEffect : uint8_t {
  kConnects,
  kFinalizes,
  kDescriptor,  // hands out the connection's descriptor
  kDispatches,
  kContext,
  kSets,
  kReads,
  kDeletes,
  kCounts,  // changes an integer by one
  kIterates,
  kTracks,
  kUntracks,
  kPolls,
  kSleeps,
  kOfService,  // kills, stops, continues or starts the service
  kTasks,
  kHandlers,   // installs a handler of signals
  kOfOthers,   // comes to the client from elsewhere: signals, input
  kOfCluster,  // changes the cluster or the service as no client of CMAP can
  kOfProcess,  // what the client's process does beside its use of the library
};

// What an operation waits for from the service.
enum class OpService : uint8_t {
  kNothing,
  kAccept,  // the service accepts its connection
  kAnswer,  // the reply to its request
  kEvents,
};

namespace op_trait {
inline constexpr uint8_t kNoTraits = 0;
inline constexpr uint8_t kOfLibrary = 1;     // a function of the library: "cmap_" and the name
inline constexpr uint8_t kOnConnection = 2;  // takes the handle of a connection
inline constexpr uint8_t kByPeerToo = 4;     // another client of the service may take the step
inline constexpr uint8_t kNeedsCluster = 8;  // the keys of CMAP cannot express the step
inline constexpr uint8_t kOfGroupPeer = 16;  // a process in a CPG group takes the step
}  // namespace op_trait

// The description of one operation: a row of operations.inc.
struct OperationRow {
  std::string_view name;  // in plans and traces
  Page page;
  ValueType type;  // for a typed function; otherwise kUnset
  OpEffect effect;
  OpService service;
  uint8_t traits;
};

// In the order of the enumerators.
inline constexpr auto kOperations = [] {
  using op_trait::kByPeerToo;
  using op_trait::kNeedsCluster;
  using op_trait::kNoTraits;
  using op_trait::kOfGroupPeer;
  using op_trait::kOfLibrary;
  using op_trait::kOnConnection;
  return std::to_array<OperationRow>({
#define CMAPSIM_OPERATION(op, name, effect, service, traits, ...) \
  {name, Page::op, ValueType::kUnset, OpEffect::effect, OpService::service, traits},
#define CMAPSIM_TYPED_OPERATION(op, name, page, type, effect, service, traits, ...) \
  {name, Page::page, ValueType::type, OpEffect::effect, OpService::service, traits},
#include "sim/plan/operations.inc"
#undef CMAPSIM_TYPED_OPERATION
#undef CMAPSIM_OPERATION
  });
}();
[[nodiscard]] constexpr const OperationRow& RowOf(Op op) {
  return kOperations[static_cast<size_t>(op)];
}

[[nodiscard]] constexpr std::string_view OpName(Op op) { return RowOf(op).name; }
// "cmap_set_int8", for an operation of the library.
[[nodiscard]] inline std::string FunctionOf(Op op) { return "cmap_" + std::string(OpName(op)); }
[[nodiscard]] std::optional<Op> ParseOp(std::string_view name);
[[nodiscard]] std::span<const std::string_view> OpNames();

[[nodiscard]] constexpr Page PageOf(Op op) { return RowOf(op).page; }
[[nodiscard]] constexpr OpEffect EffectOf(Op op) { return RowOf(op).effect; }

// The type that a typed setter such as set_uint8 writes; nothing for all other operations.
[[nodiscard]] std::optional<ValueType> TypeSetBy(Op op);
// The type that a typed getter such as get_string reads; nothing for all other operations.
[[nodiscard]] std::optional<ValueType> TypeGotBy(Op op);
// The typed variant of an operation: set_uint8 for Page::kSet and uint8. It must exist.
[[nodiscard]] Op TypedOp(Page page, ValueType type);

[[nodiscard]] constexpr bool IsLibraryCall(Op op) {
  return (RowOf(op).traits & op_trait::kOfLibrary) != 0;
}
// Whether the operation needs a connection. Operations that make one do not.
[[nodiscard]] constexpr bool UsesConnection(Op op) {
  return (RowOf(op).traits & op_trait::kOnConnection) != 0;
}
// Whether another client of the service may take this step (by: peer).
[[nodiscard]] constexpr bool PeerMay(Op op) {
  return (RowOf(op).traits & op_trait::kByPeerToo) != 0;
}
[[nodiscard]] constexpr bool NeedsCluster(Op op) {
  return (RowOf(op).traits & op_trait::kNeedsCluster) != 0;
}
[[nodiscard]] constexpr bool IsOfGroupPeer(Op op) {
  return (RowOf(op).traits & op_trait::kOfGroupPeer) != 0;
}
[[nodiscard]] constexpr bool MakesConnection(Op op) { return EffectOf(op) == OpEffect::kConnects; }

// Whether the call sends a request and returns with the reply. cmap_initialize only connects.
[[nodiscard]] constexpr bool SendsRequest(Op op) { return RowOf(op).service == OpService::kAnswer; }
// Whether the call returns only after the service did something for it.
[[nodiscard]] constexpr bool AsksService(Op op) {
  return SendsRequest(op) || RowOf(op).service == OpService::kAccept;
}
// Whether the call fails if there is no service. So do calls that ask the service, and
// cmap_dispatch.
[[nodiscard]] constexpr bool NeedsService(Op op) {
  return RowOf(op).service != OpService::kNothing;
}

// Whether the call changes the key that it names.
[[nodiscard]] constexpr bool ChangesKey(Op op) {
  const OpEffect effect = EffectOf(op);
  return effect == OpEffect::kSets || effect == OpEffect::kDeletes || effect == OpEffect::kCounts;
}
// Whether the service may take this step (by: service). For the service, no key is read-only.
[[nodiscard]] constexpr bool ServiceMay(Op op) { return PeerMay(op) && ChangesKey(op); }
// Whether the step happens outside the client, whatever `by` says.
[[nodiscard]] constexpr bool HappensOutsideClient(Op op) {
  return EffectOf(op) == OpEffect::kOfService || EffectOf(op) == OpEffect::kOfOthers ||
         EffectOf(op) == OpEffect::kOfCluster;
}

}  // namespace plan
}  // namespace cmapsim
