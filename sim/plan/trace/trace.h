// A trace: what happened in a run, one line per event, oldest first.
//
// A line is "<virtual time in ns> <mark> <rest>". Marks and what follows them:
//
//   >  <step> <operation> <argument>=<value>...  client code is about to make the call of this step
//   <  <step> <result> <output>=<value>...       the call came back
//   !  <step> <argument>=<value>...              a callback began
//   ~  <step>                                    that callback returned
//                                                (a signal handler: ! <step> signal=<name>, then ~;
//                                                <step> is that of the sigaction)
//   @  <step> <operation> <result>               a step of the peer or the service was carried out
//   *  <fault> <name> nth=<occurrence>...        a fault of the plan (counted from 0) was injected
//   =  <ending> <detail>                         how the run ended; the last line
//   |  <call> ...                                host level: interposed calls, faults, scheduling
//
// Lines of the first four kinds end with task=<number> if the task is not the first one.
//
// A result is CS_OK, the name of an error, or the number of an error without a name. The step of a
// callback is the track_add whose user_data it got, or ?. Lines marked | are the host level. All
// others are the API level, which is the same in simulated and live runs apart from time. Handles
// (h1, h2, ...), tracker handles (k1, ...), iterator handles (i1, ...) and descriptors (fd1, ...)
// are numbered in the order in which they first appear. So no address, random number or process id
// reaches a trace.
//
//   0 > 3 dispatch connection=0 mode=ONE
//   0 ! 1 handle=h1 track=k1 event=ADD key=test.a new=uint8:1 old=unset
//   0 ~ 1
//   0 < 3 CS_OK
//   0 = finished
//
// Outputs: initialize handle=; fd_get fd=; track_add track=; get type= len= and, if a buffer was
// given, value=; iter_init iter=; iter_next key= type= len=; context_get context=; poll ready=
// (none, or some of in, err, hup and nval joined by commas). A callback's event is ADD, DELETE,
// MODIFY or a number. AppendTraceValue writes new= and old=: "unset" if type, len and data are all
// 0, "unset!data" if only data is not 0. AppendTraceKey writes keys; a null pointer is NULL. A word
// without "=" in the place of a field (the result of @) is a field without a name.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/time.h"
#include "sim/plan/trace/ending.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace trace {

// How much a trace records: only the API level, or the host level (lines marked |) too.
enum class TraceLevel : uint8_t { kApi, kHost };

// One line, taken apart. Views point into the text that was parsed.
struct TraceEvent {
  Nanos at_ns = 0;
  char mark = 0;
  int32_t step = -1;  // -1: "?" or no step; for *: the index of the fault
  // The operation (>, @), the result (<), the fault's name (*), the ending (=); empty for ! and ~.
  std::string_view word;
  // For = one field without a name that holds the rest of the line, if any.
  std::vector<TraceField> fields;

  // The value of a field, or empty.
  [[nodiscard]] std::string_view Field(std::string_view name) const;
};

// The events of a trace, without the host level. Returns nothing if a line is not a trace line.
[[nodiscard]] std::optional<std::vector<TraceEvent>> ParseTrace(std::string_view trace);

// The indices of the faults that were never injected, of a plan with `faults` faults. If the text
// is not a trace, these are all of them.
[[nodiscard]] std::vector<size_t> NeverInjected(std::string_view trace, size_t faults);

// Removes the lines of the host level and writes every time as "-". Simulated and live runs are
// compared in this form.
[[nodiscard]] std::string ApiTraceWithoutTime(std::string_view trace);

// Leaves out the lines of the host level and indents the rest by two spaces, for people to read. A
// longer trace is cut after `most_lines`, and "..." follows.
[[nodiscard]] std::string IndentedApiTrace(std::string_view trace, size_t most_lines = SIZE_MAX);

// SHA-256 of the whole text, 64 hexadecimal digits.
[[nodiscard]] std::string TraceDigest(std::string_view trace);

// Appends a key as traces show it: escaped as in text.h, so without spaces. NULL stands for a null
// pointer; the key "NULL" becomes \x4eULL.
inline constexpr std::string_view kTraceNull = "NULL";
void AppendTraceKey(std::string_view key, std::string& out);
// Undoes AppendTraceKey. Returns nothing for NULL and for text that it does not write.
[[nodiscard]] std::optional<std::string> ParseTraceKey(std::string_view text);

// CS_OK and so on (corosync/corotypes.h); the decimal number if the error has no name.
[[nodiscard]] std::string CsErrorName(int64_t error);
[[nodiscard]] std::optional<int> ParseCsError(std::string_view name);

}  // namespace trace
}  // namespace cmapsim
