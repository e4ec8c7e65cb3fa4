// Reads expectations: known behaviours of one implementation, each with its reason and evidence.
//
//   auto e = LoadExpectations(text, "corosync.yaml");
//   const Expectation* x = e->Find("cmap_dispatch.one", SituationId::kOnlyDeletedTrackers);
//   x->Accepts("CS_ERR_BAD_HANDLE, 0 callbacks")
//
// A file:
//   target: corosync            # words for reports
//   compatible: yes             # no: the target does not claim to behave as corosync
//   version: 3.1.7              # optional: the build under test is of this version
//   libqb: 2.0.6                # optional: the version of its libqb
//   revision: 2                 # optional: that of corosync's file, of which this is a copy
//   lacks: [cmap_inc]           # optional: the functions that the library does not have
//   expectations:
//     - clause: cmap_dispatch.one
//       situation: deleted_tracker.only    # an id of situations.inc; optional: the usual one
//       accept: ["CS_ERR_BAD_HANDLE, 0 callbacks"]   # outcomes genuine releases have shown
//       versions: 3.0.0..3.1.10   # optional: those known to show it; a version, a range, or a list
//       libqb: 1.0.3..2.0.10    # optional: the versions of libqb, if the cause is there
//       mended: 3.2.0           # optional: the first version without it, or "libqb 2.1.0"
//       since: libqb 2.0.9      # optional: the first version of libqb with it
//       of: service             # optional: the service causes it, with any library
//       reason: why it departs, in a sentence
//       effect: what a caller gets, in a sentence   # optional: shown below the table
//       patch: libcmap-empty-buffer   # optional: the correction of tools/dev/corrections
//       added: 2                # optional: copies of earlier revisions inherit the entry
//       evidence: fixtures/plans/...yaml
//       shows: [shm, live shm]  # optional: where the evidence showed it
//     - clause: "*.returns"     # globs, for an entry that names a fault
//       situation: errno.in_request   # optional beside `calls`; or a kind, such as fault.signal
//       calls: [send, recv]     # of the C library
//       errnos: [EINTR]         # optional: without it, every errno
//       caller: libqb           # optional: only the calls that this library makes, or libcmap
//       accept: [wrong result]  # what that does to the connection (conformance/judge/aftermath.h)
//       in: [cmap_get]          # optional: only in calls of the functions of these pages
//       after: [cmap_track_add] # optional: only once one of these has happened on the connection
//
// The effect depends on the version of the build under test:
//   `versions` (and `libqb`, if there is one) has it: a conforming outcome that is not accepted is
//     an unexpected pass. A shipped entry passes it, because a distribution may have the fix.
//   `mended`, a later version, or one before `since`: the departure is a failure
//   any other version, or unknown: accepted outcomes and conforming ones both pass
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "conformance/spec/situations.h"
#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace spec {

// The versions of the build under test. Empty: unknown.
struct TestedVersions {
  std::string corosync = {};
  std::string libqb = {};
};

// Returns an outcome as expectations name it. The memory layout decides which signal ends undefined
// behaviour, so "crash SIGSEGV", "crash SIGBUS" and their like are all "crash".
[[nodiscard]] std::string_view ExpectedForm(std::string_view outcome);

// What `after` may name besides functions.
inline constexpr std::string_view kWrongResult = "wrong result";

// The library that has made a call of the C library. kLibcmap is all tested code but libqb.
enum class CallingLibrary : uint8_t { kLibqb, kLibcmap };
[[nodiscard]] constexpr std::string_view LibraryName(CallingLibrary library) {
  return library == CallingLibrary::kLibqb ? "libqb" : "libcmap";
}
class FieldReader;
// Reads the field `caller` of an entry, if it has one.
[[nodiscard]] std::optional<CallingLibrary> ReadCaller(FieldReader& fields);

// One entry of the file: outcomes that are accepted for a clause in a situation, and why.
struct Expectation {
  std::string clause;
  Situation situation;
  // Of an entry for several failed calls of the C library. Its situation has no parameter, and the
  // usual one stands for all functions.
  std::vector<std::string> calls = {};
  std::vector<std::string> errnos = {};       // empty: all
  std::optional<CallingLibrary> caller = {};  // nothing: any
  // Of such an entry: the functions in which it accepts an outcome, and what must have happened
  // since the failed call. Empty: any.
  std::vector<std::string> in = {};
  std::vector<std::string> after = {};
  std::vector<std::string> accept;  // each in its ExpectedForm
  std::vector<std::string> versions;
  std::vector<std::string> libqb = {};
  std::string mended = {};
  std::string mended_libqb = {};
  std::string since_libqb = {};
  std::string reason;
  std::string effect = {};
  std::string patch = {};
  int64_t added = 0;  // the revision of corosync's file that brought the entry; 0: the first
  std::string evidence;
  // "shm", "socket": simulated, over that transport. "live shm", "live socket": with a real daemon.
  std::vector<std::string> shows;
  bool concerns_service = false;
  bool is_shipped = false;    // it is from CorosyncExpectations(), and not from a user's file
  bool is_inherited = false;  // the target's own file does not have it
  int line = 0;               // the line of the file where it begins
  [[nodiscard]] bool NamesFault() const { return !calls.empty() || situation.IsFault(); }
  // Tells whether it lets a function crash or exit with valid arguments, and without any fault.
  [[nodiscard]] bool ExcusesEveryCrash() const;
  [[nodiscard]] bool Covers(std::string_view judged, const Situation& met) const;
  [[nodiscard]] bool CoversCallsOf(CallingLibrary library) const {
    return !caller || caller == library;
  }
  [[nodiscard]] bool Accepts(std::string_view outcome) const;
  // Tells whether such a build is known to show the departure.
  [[nodiscard]] bool IsRequiredOf(const TestedVersions& build) const;
  // Tells whether the departure is mended in such a build, or not yet there.
  [[nodiscard]] bool IsAbsentFrom(const TestedVersions& build) const;
};

// A whole file of expectations: the entries, and what it says about the target.
struct Expectations {
  std::string target;
  bool compatible = true;
  std::string version;
  std::string libqb;
  std::vector<std::string> lacks;
  int64_t revision = 0;

  void Add(Expectation expectation);
  // Returns a copy in which each entry `is_shipped`.
  [[nodiscard]] Expectations Shipped() const;
  // Also accepts what corosync's service is known to do with any library. Corosync's own file
  // stays as it is, so that a departure that it no longer lists fails.
  void InheritFromService();
  // Lets a copy of an earlier revision of corosync's file inherit the entries added since.
  // A file from before failed calls were judged has no entry with `calls`. It also inherits
  // corosync's first such entry, and all after it.
  void InheritLaterEntries();
  [[nodiscard]] const std::vector<Expectation>& list() const { return list_; }
  // Null: there is no expectation. This must be fast, because each observation needs it.
  // Several entries may cover a failed call. Then it is one that accepts the outcome, if any does.
  [[nodiscard]] const Expectation* Find(std::string_view clause, const Situation& situation,
                                        std::string_view outcome = {}) const;
  [[nodiscard]] bool Accepts(std::string_view clause, const Situation& situation,
                             std::string_view outcome) const;

 private:
  std::vector<Expectation> list_;
  std::unordered_map<size_t, std::vector<size_t>> by_clause_;  // by its hash: indexes into list_
};

// Parses a file. An error names the file, line and column. Clauses must exist in the register.
[[nodiscard]] ErrorOr<Expectations> LoadExpectations(std::string_view text,
                                                     std::string_view file_name);
// The known behaviour of corosync 3.1 (fixtures/expectations/corosync.yaml, compiled in).
[[nodiscard]] const Expectations& CorosyncExpectations();
// The text of fixtures/expectations/corosync.yaml, as it is compiled in.
[[nodiscard]] std::string_view CorosyncExpectationsText();

}  // namespace spec
}  // namespace cmapsim
