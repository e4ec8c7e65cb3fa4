// Faults: the table of what a plan can break, and one fault as a plan states it.
//
// A fault is named layer.operation.effect. The operation can be a call of the C library, such as
// `poll`. One of three fields says which occurrences of the operation the fault hits: `nth`
// (from 1 over the whole run; 0 = every one), `from` (that one and all after it), or `one_in` (each
// one with a chance of 1 in that number, generated from the plan's seed). Occurrences are counted
// in the order in which the run reaches them.
//
//   faults:
//     - {fault: host.poll.errno, errno: EINTR, nth: 2}     # the second poll is interrupted
//     - {fault: host.send.errno, errno: EAGAIN, from: 3}
//     - {fault: host.malloc.errno, errno: ENOMEM, one_in: 20}
//     - {fault: host.recv.short, size: 3, nth: 1}
//     - {fault: host.socket.errno, errno: EMFILE, process: corosync-cmapctl}
//     - {fault: host.signal, signal: SIGUSR1, call: poll, nth: 2}
//     - {fault: service.reply.delay, nth: 2, delay: 24h}   # the second reply comes a day late
//     - {fault: service.reply.error, error: CS_ERR_BUSY, nth: 1}
//     - {fault: service.process.kill, nth: 3}              # the service dies at the third request
//     - {fault: libcmap.call.error, function: cmap_get_uint32, key: 'totem.*', error: CS_ERR_BUSY}
//
// To add a fault, add its row to fault_table.inc and the one place in the code that injects it.
// Generators, sweeps and judges choose faults by their rows.
#pragma once

#include <array>
#include <cstdint>
#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "sim/core/time.h"
#include "sim/plan/host_calls.h"
#include "sim/plan/operations.h"

namespace cmapsim {
inline namespace plan {

// One enumerator for each row of fault_table.inc.
enum class FaultKind : uint8_t {
#define CMAPSIM_FAULT(enumerator, ...) enumerator,
#include "sim/plan/fault_table.inc"
#undef CMAPSIM_FAULT
};

inline constexpr size_t kFaultKindCount = 0
#define CMAPSIM_FAULT(enumerator, ...) +1
#include "sim/plan/fault_table.inc"
#undef CMAPSIM_FAULT
    ;

// The fields of a fault that do not say when it is injected. One row per field: enumerator, name.
// clang-format off
#define CMAPSIM_FAULT_FIELDS(X)  \
  X(kFunction, "function")       \
  X(kKey,      "key")            \
  X(kErrno,    "errno")          \
  X(kError,    "error")          \
  X(kRevents,  "revents")        \
  X(kSize,     "size")           \
  X(kNumber,   "number")         \
  X(kSignal,   "signal")         \
  X(kJump,     "jump")           \
  X(kDelay,    "delay")          \
  X(kCall,     "call")           \
  X(kFor,      "for")
// clang-format on

// A parameter of a fault in a plan's text, such as `errno` or `delay`.
enum class FaultField : uint8_t {
#define CMAPSIM_X(enumerator, name) enumerator,
  CMAPSIM_FAULT_FIELDS(CMAPSIM_X)
#undef CMAPSIM_X
};
[[nodiscard]] std::span<const std::string_view> FaultFieldNames();

using FaultFieldSet = uint16_t;
// The set that contains only this field.
[[nodiscard]] constexpr FaultFieldSet Bit(FaultField field) {
  return static_cast<FaultFieldSet>(1U << static_cast<unsigned>(field));
}

// Whether a fault that takes this field may leave it out.
[[nodiscard]] constexpr bool IsOptional(FaultField field) {
  return field == FaultField::kCall || field == FaultField::kFor || field == FaultField::kKey;
}

// A refusal that lasts ends after so many connections at the latest. A client that spins would
// otherwise make millions.
inline constexpr int64_t kMostRefusals = 1000;

// The effect of a fault, as the code that judges a run must allow for it.
enum class FaultMeaning : uint8_t {
  kFails,         // a call of the client fails or does less: several outcomes are right
  kDelays,        // only takes time
  kDelaysEvents,  // takes time, and pending events may not have arrived
  kAnswers,       // the service answers with an error: the function must return it
  kCuts,          // the connection is gone
  kKills,         // the service is gone, with its connections
  kRestarts,      // the service dies and comes back: no rule for the rest of the run
  kStops,         // the service stops
  kPauses,        // the service stops, and goes on later
  kLies,          // no correct service does this: no rule for the rest of the run
};

// The kind of occurrence that a fault's `nth` counts. kReadings are readings of a clock.
enum class FaultCounts : uint8_t {
  kCalls,
  kReadings,
  kRequests,
  kEvents,
  kConnections,
  kChunks,
  kMulticasts,
  kLibcmapCalls  // those that match the fault's `function` and `key`: each fault has its own count
};

// The description of one kind of fault: a row of fault_table.inc.
struct FaultRow {
  FaultKind kind;
  std::string_view name;  // with "*" for the name of a call
  FaultMeaning meaning;
  FaultCounts counts;
  FaultFieldSet fields;  // all are required, unless IsOptional
  std::string_view sentence;

  // The values of `errno` or `error`, for a fault of the service. Sweeps and checks need no list
  // for `error`, because they inject every code.
  using Values = std::initializer_list<int>;
  Values swept = {};     // by sweeps
  Values checked = {};   // by the generators of `check`
  Values fair = {};      // those that a client must survive (fairness/fair_faults.h)
  Values reported = {};  // errnos that a library must not hide behind CS_ERR_LIBRARY

  // False: no client must survive the fault, although it is not a lie.
  bool may_be_fair = true;
  // Its share of the faults that a user's property generates.
  int weight = 500;

  [[nodiscard]] bool Takes(FaultField field) const { return (fields & Bit(field)) != 0; }
  // Whether the fault is injected on the client's side. Such a fault can also be injected beside a
  // real service.
  [[nodiscard]] bool OfHost() const {
    return counts == FaultCounts::kCalls || counts == FaultCounts::kReadings || OfLibcmap();
  }
  // Whether the fault hits a program's call of libcmap, or of another library of corosync. Only
  // users write such faults: no search generates them.
  [[nodiscard]] bool OfLibcmap() const { return counts == FaultCounts::kLibcmapCalls; }
  // Whether a client never meets this fault if service and kernel are correct.
  [[nodiscard]] bool Lies() const { return meaning == FaultMeaning::kLies; }
  // Whether the fault only delays one occurrence of this kind.
  [[nodiscard]] bool Delays(FaultCounts what) const {
    return meaning == FaultMeaning::kDelays && counts == what;
  }
  // Whether the service answers with the value of this field.
  [[nodiscard]] bool AnswersWith(FaultField field) const {
    return meaning == FaultMeaning::kAnswers && Takes(field);
  }
  // Whether the name contains the name of a call.
  [[nodiscard]] bool OfCall() const { return name.find('*') != name.npos; }
};
[[nodiscard]] std::span<const FaultRow> FaultTable();
[[nodiscard]] inline const FaultRow& RowOf(FaultKind kind) {
  return FaultTable()[static_cast<size_t>(kind)];
}
[[nodiscard]] inline FaultMeaning MeaningOf(FaultKind kind) { return RowOf(kind).meaning; }

// The name of a program's file, without its directory, and zeros after it. It is no string, because
// faults also stand in memory that processes share.
using ProgramName = std::array<char, 32>;
// Whether a ProgramName may contain this character.
[[nodiscard]] constexpr bool FitsProgramName(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') ||
         std::string_view("._+-").find(c) != std::string_view::npos;
}

// A function of one of corosync's libraries: an index into the table of library_functions.h.
enum class LibraryFunction : uint8_t {};

// A glob for the names of keys (sim/core/match/glob.h), and zeros after it.
using KeyPattern = std::array<char, 256>;

// One fault of a plan: its kind, when it is injected, and its parameters.
struct Fault {
  FaultKind kind = FaultKind::kServiceReplyDelay;
  // The call, for rows that are OfCall, and for host.signal with `call`.
  LibcCall call = LibcCall::kCount;

  // When it is injected: `nth` holds unless `from` or `one_in` is not 0.
  int64_t nth = 1;
  int64_t from = 0;
  int64_t one_in = 0;

  int32_t number = 0;  // errno, cs_error_t, revents (bits of poll(2)) or signal
  int64_t size = 0;    // bytes, or the false number of a message
  Nanos delay_ns = 0;  // or how long it lasts, or how far a clock jumps, which may be negative

  // For a fault of the host: it counts the calls of all processes that run this program. Empty: it
  // counts those of the client, or of the process that the command starts; a fault of libcmap then
  // counts the calls of all processes.
  ProgramName process = {};

  bool optional = false;  // a run or a test does not fail if the fault is never injected

  // For rows that are OfLibcmap: the calls that count. An empty `key` matches all of them.
  LibraryFunction function = {};
  KeyPattern key = {};

  bool operator==(const Fault&) const = default;
};

// Whether the fault is injected at this occurrence, counted from 1. Ignores `one_in`.
[[nodiscard]] inline bool InjectsAt(const Fault& fault, int64_t occurrence) {
  if (fault.from > 0) return occurrence >= fault.from;
  return fault.nth == 0 || fault.nth == occurrence;
}

// The fault's name in plans, such as "host.poll.errno".
[[nodiscard]] std::string FaultName(const Fault& fault);
// Sets the kind and call of `fault` from its name. Returns false if no fault has this name, or if
// the call cannot be broken in this way.
[[nodiscard]] bool ParseFaultName(std::string_view name, Fault& fault);
// The names of all faults. A row with "*" has one name for each call that it can break.
[[nodiscard]] std::span<const std::string_view> FaultNames();
// The row of a name such as "host.*.errno" or "host.poll.errno"; null if there is none.
[[nodiscard]] const FaultRow* FindFaultRow(std::string_view name);

}  // namespace plan
}  // namespace cmapsim
