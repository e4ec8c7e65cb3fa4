// Situations: the circumstances in which a clause was judged. Each has an id, which expectations
// and scripts name, and a sentence for people. The table is situations.inc.
//
//   Situation s = SituationId::kOnlyDeletedTrackers;
//   s.Id()        // "deleted_tracker.only"
//   s.Sentence()  // "all pending events belong to deleted trackers"
//   Situation t(SituationId::kFinalizedHandle, "cmap_set");
//   t.Id()        // "handle.finalized(cmap_set)"
//   t.Sentence()  // "the handle has been finalized (cmap_set)"
//   auto read = ParseSituation("handle.finalised");  // the error names the nearest known id
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/error_or.h"

namespace cmapsim {
inline namespace spec {

// A constant for each situation of situations.inc.
enum class SituationId : uint8_t {
#define CMAPSIM_SITUATION(constant, id, parameter, clauses, sentence) constant,
#define CMAPSIM_DEPARTURE CMAPSIM_SITUATION
#include "conformance/spec/situations.inc"
#undef CMAPSIM_DEPARTURE
#undef CMAPSIM_SITUATION
};

// The kinds of parameters. An id may have one behind it, in parentheses.
enum class SituationParameter : uint8_t {
  kNone,
  kFunction,       // a function with a manual page: "cmap_set"
  kMaybeFunction,  // a function like that, or no parameter
  kMode,           // a dispatch type as plans write it: "ONE_NONBLOCKING"
  kPlan,           // a plan of fixtures/plans/errors, without its extension
  // A dispatch type, "pending" or "nothing", a call, its number within the dispatch, and an errno:
  // "ONE.pending.recv.1.EINTR".
  kDispatchCell,
  // A call of the C library and its errno, "recv.EINTR"; or no parameter.
  kFailedCall,
};

// The definition of one situation in situations.inc.
struct SituationRow {
  SituationId situation;
  std::string_view id;
  SituationParameter parameter;
  std::string_view clauses;  // globs, with spaces between them
  std::string_view sentence;
  bool of_departures;  // the judge names it only for departures

  // Tells whether its id may stand without a parameter.
  [[nodiscard]] constexpr bool MayBeBare() const {
    return parameter == SituationParameter::kNone ||
           parameter == SituationParameter::kMaybeFunction ||
           parameter == SituationParameter::kFailedCall;
  }
};

// Returns the placeholder for this kind of parameter in messages: "FUNCTION", "MODE"; or nothing.
[[nodiscard]] std::string_view ParameterForm(SituationParameter parameter);

// Returns all rows of situations.inc, in its order.
[[nodiscard]] std::span<const SituationRow> SituationTable();
// Null if no situation has this id.
[[nodiscard]] const SituationRow* FindSituationRow(std::string_view id);

// A situation's id, with its parameter if it has one.
class Situation {
 public:
  // NOLINTNEXTLINE(google-explicit-constructor): the constants are situations.
  Situation(SituationId id = SituationId::kUsual) : id_(id) {}
  // `parameter` must be of the kind that the table says.
  Situation(SituationId id, std::string parameter) : id_(id), parameter_(std::move(parameter)) {}

  [[nodiscard]] bool IsUsual() const { return id_ == SituationId::kUsual; }
  // Tells whether it stands for a fault: a failed call of the C library, or a kind such as signals.
  [[nodiscard]] bool IsFault() const;
  [[nodiscard]] SituationId id() const { return id_; }
  [[nodiscard]] const std::string& parameter() const { return parameter_; }
  [[nodiscard]] const SituationRow& row() const;
  [[nodiscard]] std::string Id() const;
  [[nodiscard]] std::string Sentence() const;

  bool operator==(const Situation&) const = default;

 private:
  SituationId id_;
  std::string parameter_;
};

// Reads what Id() writes. The error says what is wrong and the nearest known id.
[[nodiscard]] ErrorOr<Situation> ParseSituation(std::string_view text);

// Every id, without parameters.
[[nodiscard]] std::vector<std::string_view> SituationIds();

}  // namespace spec
}  // namespace cmapsim
