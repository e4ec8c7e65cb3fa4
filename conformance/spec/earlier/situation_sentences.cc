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

constexpr auto kReworded = std::to_array<Reworded>({
    {"a length that is not its type's", "a length that does not fit the type"},
    {"a fault struck in the call", "a fault was injected into the call"},
    {"another name", "an invalid name of at most 255 characters"},
    {"keys or trackers came or went meanwhile",
     "keys or trackers were added or deleted during the iteration"},
    {"no iterator of the connection", "an iterator that does not belong to the connection"},
    {"what is left", "resources left open after a request for an unknown map"},
    {"a handle never issued", "a handle that was never issued"},
    {"an iterator that is not the connection's",
     "an iterator that does not belong to the connection"},
    {"a buffer of no bytes", "a zero-length buffer"},
    {"a string with a zero within", "a string with an embedded NUL"},
    {"a type without a name", "an unknown value type"},
    {"another name that no key can have", "an invalid name of at most 255 characters"},
    {"over sockets, another request between init and the first next",
     "over sockets, another request before the first cmap_iter_next"},
    {"keys or trackers were added or deleted meanwhile",
     "keys or trackers were added or deleted during the iteration"},
    {"what a cmap_initialize_map of an unknown map leaves",
     "resources left open after a request for an unknown map"},
    {"connections made at once", "connections opened concurrently"},
    {"two requests over one handle at once", "two concurrent requests on one handle"},
    {"an event cut by another dispatch", "an event truncated by a concurrent dispatch"},
    {"a signal's handler", "a signal handler"},
    {"a handler's request within another call",
     "a request from a signal handler during another call"},
    {"too many orders to try", "too many possible orderings to search"},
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

// "cmap_set" of "cmap_set, a finalized handle". If the row has no words, the function is all.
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
