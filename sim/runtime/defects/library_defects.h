// The known defects of libcmap, libqb and GLib that a correct client can trigger. None of them is
// reported against the client: tests and fuzzers avoid them, and `run`, `sweep` and `fuzz` name the
// library. docs/corosync/findings-libqb.md describes those of libqb.
//
//   if (const LibraryDefect* defect = CrashTriggeredBy(fault)) ...   // in the call that it hits
//   RowOf(DefectId::kWakeUpSpins).text
//
// The effects of each failed call on libcmap's own functions are recorded by sweeps of the library,
// in fixtures/expectations/corosync_sweep.yaml.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <span>
#include <string_view>

#include "sim/plan/fault.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace runtime {

// In the order of the table's rows.
enum class DefectId : uint8_t {
  kLoopUnchecked,
  kLockUnchecked,
  kContextAborts,
  kCancellableAborts,
  kNoHandleTable,
  kShiftedReplies,
  kWakeUpSpins,
  kSilentSocket,
  kClosesStandardInput,
  kClosesTwice,
  kHandleRace,
  kEmptyBufferOverflows,
  kUnterminatedString,
};

// What the client experiences.
enum class DefectEffect : uint8_t {
  kCrash,
  kSpin,
  kCutOff,  // it gets nothing from the service any more
  kLeak,
  kFalseReply,
};

struct LibraryDefect {
  DefectId id;
  std::string_view library;   // the beginning of the file's name
  std::string_view function;  // the beginning of the exported name; empty: there is none
  std::initializer_list<LibcCall> calls;  // an error of one of these in `function` triggers it
  DefectEffect effect;
  std::string_view text;

  // Whether the calling thread is inside `function`.
  [[nodiscard]] bool IsOnStack() const;
};

[[nodiscard]] std::span<const LibraryDefect> LibraryDefects();
[[nodiscard]] const LibraryDefect& RowOf(DefectId id);

// Returns the defect with which a library crashes if the calling thread's present call gets this
// fault, or null. It reads the stack only for an errno of a call that some row lists.
[[nodiscard]] const LibraryDefect* CrashTriggeredBy(const Fault& fault);

}  // namespace runtime
}  // namespace cmapsim
