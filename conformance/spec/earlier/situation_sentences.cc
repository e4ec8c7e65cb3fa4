#include "conformance/spec/earlier/situation_sentences.h"

#include <array>
#include <string>
#include <utility>

#include "conformance/spec/embedded.h"

namespace cmapsim {
inline namespace spec {

extern const EmbeddedTexts kErrorPlanTexts;

namespace {

struct Reworded {
  std::string_view before;
  std::string_view today;
};

// The first matching row is used, so "changes, with ..." must come before "with ...".
constexpr auto kReworded = std::to_array<Reworded>({
    {"a length that is not its type's", "the value's length does not match its type"},
    {"a fault struck in the call", "a fault was injected into the call"},
    {"another name", "the key name is invalid but not too long"},
    {"keys or trackers came or went meanwhile",
     "keys or trackers were added or deleted during the iteration"},
    {"no iterator of the connection", "the iterator does not belong to the connection"},
    {"what is left", "the run ends after the client has requested an unknown map"},
    {"a handle never issued", "the handle was never issued"},
    {"an iterator that is not the connection's", "the iterator does not belong to the connection"},
    {"a buffer of no bytes", "the buffer has length 0"},
    {"a string with a zero within", "the string contains an embedded NUL"},
    {"a type without a name", "the value has an unknown type"},
    {"another name that no key can have", "the key name is invalid but not too long"},
    {"over sockets, another request between init and the first next",
     "a client that uses the socket transport sends a request between cmap_iter_init and the first "
     "cmap_iter_next"},
    {"keys or trackers were added or deleted meanwhile",
     "keys or trackers were added or deleted during the iteration"},
    {"what a cmap_initialize_map of an unknown map leaves",
     "the run ends after the client has requested an unknown map"},
    {"connections made at once", "connections are opened concurrently"},
    {"two requests over one handle at once", "two requests are made concurrently on one handle"},
    {"an event cut by another dispatch", "a concurrent dispatch causes an event to be truncated"},
    {"a signal's handler", "a signal handler has run"},
    {"a handler's request within another call",
     "a signal handler makes a request during another call"},
    {"too many orders to try", "the calls have too many possible orderings to check"},
    {"changes, with CMAP_TRACK_PREFIX",
     "a key changes after the tracker was added with CMAP_TRACK_PREFIX"},
    {"changes, without CMAP_TRACK_PREFIX",
     "a key changes after the tracker was added without CMAP_TRACK_PREFIX"},
    {"with CMAP_TRACK_PREFIX", "the tracker is added with CMAP_TRACK_PREFIX"},
    {"without CMAP_TRACK_PREFIX", "the tracker is added without CMAP_TRACK_PREFIX"},
    {"cmap_get_*", "the function is a typed getter (cmap_get_*)"},
    {"a finalized handle", "the handle has been finalized"},
    {"a handle that was never issued", "the handle was never issued"},
    {"a handle whose upper half is all ones", "the upper 32 bits of the handle are all ones"},
    {"a finalized iterator", "the iterator has been finalized"},
    {"an iterator that does not belong to the connection",
     "the iterator does not belong to the connection"},
    {"the service is gone, over sockets",
     "the service is gone and the connection uses the socket transport"},
    {"events waiting when the service died", "events were pending when the service died"},
    {"only events of deleted trackers pending", "all pending events belong to deleted trackers"},
    {"an event of a deleted tracker pending before others",
     "a deleted tracker's event is queued ahead of other events"},
    {"an event of a deleted tracker pending", "a deleted tracker's event is pending"},
    {"an invalid dispatch type", "the dispatch type is invalid"},
    {"new_value", "the callback's new_value is unset"},
    {"old_value", "the callback's old_value is unset"},
    {"modifications of a prefix",
     "the client tries to track modifications by prefix in the statistics map"},
    {"a zero-length buffer", "the buffer has length 0"},
    {"a buffer of a mebibyte or more", "the buffer is 1 MiB or larger"},
    {"cmap_get, a buffer without its length", "cmap_get is called with a buffer but no length"},
    {"a value of about a mebibyte or more", "the value is about 1 MiB or larger"},
    {"a very long value", "the value is very long"},
    {"a string with an embedded NUL", "the string contains an embedded NUL"},
    {"an unknown value type", "the value has an unknown type"},
    {"a length that does not fit the type", "the value's length does not match its type"},
    {"a name that is too long", "the key name is too long"},
    {"an invalid name of at most 255 characters", "the key name is invalid but not too long"},
    {"over sockets, another request before the first cmap_iter_next",
     "a client that uses the socket transport sends a request between cmap_iter_init and the first "
     "cmap_iter_next"},
    {"after a name of more than 255 characters",
     "the client has passed a name that is longer than 255 characters"},
    {"after a cmap_initialize_map that failed", "an earlier call to cmap_initialize_map failed"},
    {"resources left open after a request for an unknown map",
     "the run ends after the client has requested an unknown map"},
    {"several tasks", "the client has several threads"},
    {"connections opened concurrently", "connections are opened concurrently"},
    {"two concurrent requests on one handle", "two requests are made concurrently on one handle"},
    {"an event truncated by a concurrent dispatch",
     "a concurrent dispatch causes an event to be truncated"},
    {"a signal handler", "a signal handler has run"},
    {"a request from a signal handler during another call",
     "a signal handler makes a request during another call"},
    {"after a fault", "a fault was injected earlier in the run"},
    {"after a request that was cut off", "an earlier request failed before its reply was read"},
    {"too many possible orderings to search",
     "the calls have too many possible orderings to check"},
    // Plans of fixtures/plans/errors.
    {"A signal interrupts the sending of the request, or of the byte that wakes the service up.",
     "A signal interrupts the sending of the request, or of the byte that wakes the service."},
    {"A signal interrupts recv.", "recv fails with the forged errno EINTR, without a signal."},
    {"In the map of statistics a prefix can only be tracked for additions and deletions together.",
     "In the statistics map, a tracker of a prefix needs both ADD and DELETE."},
    {"It is called while cmap_initialize has not connected yet, by whoever knows the handle.",
     "A signal handler calls it while cmap_initialize is still connecting."},
    {"No function is given.", "The callback is NULL."},
    {"No key is given.", "The key is NULL."},
    {"No place is given for the handle.", "The pointer for the handle is NULL."},
    {"Nothing can be counted down in the map of statistics.", "Statistics cannot be decremented."},
    {"Nothing can be counted up in the map of statistics.", "Statistics cannot be incremented."},
    {"Nothing can be deleted from the map of statistics.", "Statistics cannot be deleted."},
    {"Nothing can be set in the map of statistics.", "Statistics cannot be set."},
    {"The daemon does not have the service.", "The daemon does not offer CMAP."},
    {"The daemon does not take connections yet.", "The daemon does not accept connections yet."},
    {"The daemon refuses the connection so.", "The daemon refuses the connection with this error."},
    {"The kernel has no memory to send the request, or to wake the service up.",
     "The kernel has no memory to send the request, or the byte that wakes the service."},
    {"The service answers so.", "The service answers the request with this error."},
    {"The service answers so: it is overloaded.",
     "The service is overloaded, and answers with this error."},
    {"The service dies of the request.", "The service dies when it reads the request."},
    {"The service has no memory for it.", "The service has no memory for the request."},
    {"There is no room to send the request, or to wake the service up.",
     "There is no room to send the request, or the byte that wakes the service."},
    {"There is no such key.", "The key does not exist."},
    {"What lies in the ring of notifications is no chunk.",
     "The ring of notifications has a damaged chunk."},
    {"What lies in the ring of replies is no chunk.", "The ring of replies has a damaged chunk."},
    {"poll fails so, which the kernel never lets it do.",
     "poll fails with an errno that the kernel never gives it."},
    {"poll is allowed fewer descriptors than it is given.",
     "poll gets more descriptors than the process may have."},
});

// A function may stand before the words: "cmap_iter_next, no iterator of the connection".
std::string CurrentWordingOf(std::string_view sentence) {
  for (const Reworded& row : kReworded) {
    if (!sentence.ends_with(row.before)) continue;
    const std::string_view function = sentence.substr(0, sentence.size() - row.before.size());
    if (function.empty() || function.ends_with(", ")) {
      return std::string(function) + std::string(row.today);
    }
  }
  return std::string(sentence);
}

// Tells whether the file "cmap_set.CS_ERR_TRY_AGAIN.overload.yaml" shows the clause
// "cmap_set.errors.CS_ERR_TRY_AGAIN".
bool IsPlanOfClause(std::string_view file, std::string_view clause) {
  constexpr std::string_view kErrors = ".errors.";
  const size_t at = clause.find(kErrors);
  if (at == std::string_view::npos) return false;
  return file.starts_with(std::string(clause.substr(0, at + 1)) +
                          std::string(clause.substr(at + kErrors.size())) + ".");
}

// "ONE, an event pending, recv number 1 fails with EINTR" is "ONE.pending.recv.1.EINTR".
std::string CellOf(std::string_view sentence) {
  std::string cell(sentence);
  for (const Reworded& part : {Reworded{", an event pending, ", ".pending."},
                               {", nothing pending, ", ".nothing."},
                               {" number ", "."},
                               {" fails with ", "."}}) {
    const size_t at = cell.find(part.before);
    if (at != std::string::npos) cell.replace(at, part.before.size(), part.today);
  }
  return cell;
}

// "cmap_set" of "cmap_set, SENTENCE". If the row has no words, the function is all.
std::string_view FunctionOf(const SituationRow& row, std::string_view sentence) {
  if (row.sentence.empty()) return sentence;
  const std::string behind = ", " + std::string(row.sentence);
  return sentence.ends_with(behind) ? sentence.substr(0, sentence.size() - behind.size()) : "";
}

// What stands in parentheses after the row's ids for this sentence. "": nothing does.
std::vector<std::string> ParametersIn(const SituationRow& row, std::string_view clause,
                                      const std::string& sentence) {
  const std::string_view function = FunctionOf(row, sentence);
  std::vector<std::string> plans;
  switch (row.parameter) {
    case SituationParameter::kNone:
    case SituationParameter::kFunction:
    case SituationParameter::kMaybeFunction:
      if (!function.empty()) return {std::string(function)};
      return sentence == row.sentence ? std::vector<std::string>{""} : std::vector<std::string>();
    case SituationParameter::kMode:
      return {sentence};
    case SituationParameter::kPlan:
      for (const EmbeddedText& plan : kErrorPlanTexts) {
        if (!IsPlanOfClause(plan.name, clause) || FirstComment(plan.text) != sentence) continue;
        plans.emplace_back(plan.name.substr(0, plan.name.rfind('.')));
      }
      return plans;
    case SituationParameter::kDispatchCell:
      return {CellOf(sentence)};
    case SituationParameter::kFailedCall:  // these have always had ids
      break;
  }
  return {};
}

}  // namespace

std::vector<Situation> SituationsOf(std::string_view clause, std::string_view sentence) {
  const std::string text = CurrentWordingOf(sentence);
  std::vector<Situation> found;
  for (const SituationRow& row : SituationTable()) {
    for (const std::string& parameter : ParametersIn(row, clause, text)) {
      std::string id(row.id);
      if (!parameter.empty()) id += "(" + parameter + ")";
      if (auto situation = ParseSituation(id)) found.push_back(std::move(*situation));
    }
  }
  return found;
}

}  // namespace spec
}  // namespace cmapsim
