// Functions by which the files of the suite add their properties.
//
//   void AddPendingSituations(std::vector<Property>& out) {
//     AddForEachMode(out, "nothing-tracked", "sentence", {clauses}, &NothingTracked);
//   }
//
// A situation becomes one property for each of the four dispatch modes:
// "dispatch/one/nothing-tracked" and so on.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/generate/script.h"

namespace cmapsim {
inline namespace generate {
namespace suite {

using Clauses = std::vector<std::string>;
// Returns the clauses that judge each callback, and `more`.
[[nodiscard]] Clauses CallbackClauses(Clauses more = {});

// The promise of the dispatch mode that a situation tests.
enum class Promise {
  kDispatch,  // what the mode does
  kNothing,   // what it does if nothing is pending
  kNone,      // none: other clauses judge the situation
};

// The clauses of a situation that depend on the mode.
struct ModeClauses {
  Promise promise = Promise::kDispatch;
  Clauses in_one = {};  // also exercised in ONE
  Clauses in_all = {};  // also exercised in ALL
};

void AddForEachMode(std::vector<Property>& out, std::string_view name, std::string_view sentence,
                    const Clauses& in_each, void (*write)(Script&), const ModeClauses& modes = {});

// Adds properties of one topic.
//
//   const PropertyAdder add(out, "values");
//   add("name", "sentence", {clauses}, &Write);
class PropertyAdder {
 public:
  // `real_time`: false if they need a virtual clock.
  PropertyAdder(std::vector<Property>& out, std::string_view topic, bool real_time = true)
      : out_(out), topic_(topic), real_time_(real_time) {}
  Property& operator()(std::string_view name, std::string_view sentence, Clauses clauses,
                       void (*write)(Script&), bool live = true) const {
    out_.push_back({.name = topic_ + "/" + std::string(name),
                    .clauses = std::move(clauses),
                    .sentence = std::string(sentence),
                    .live = real_time_ && live,
                    .write = write,
                    .in_world = live});
    return out_.back();
  }

 private:
  std::vector<Property>& out_;
  std::string topic_;
  bool real_time_;
};

// The files of the suite define these functions. AllProperties calls them.
void AddBoundaryProperties(std::vector<Property>& out);
void AddPendingSituations(std::vector<Property>& out);
void AddTrackerSituations(std::vector<Property>& out);
void AddCallbackSituations(std::vector<Property>& out);
void AddServiceSituations(std::vector<Property>& out);
void AddDelaySituations(std::vector<Property>& out);
void AddErrorSituations(std::vector<Property>& out);
void AddBacklogSituations(std::vector<Property>& out);
void AddInvalidSituations(std::vector<Property>& out);
void AddLifecycleProperties(std::vector<Property>& out);
void AddHandleProperties(std::vector<Property>& out);
void AddReusedSlotProperties(std::vector<Property>& out);
void AddFullRingProperties(std::vector<Property>& out);
void AddTrackingProperties(std::vector<Property>& out);
void AddValueProperties(std::vector<Property>& out);
void AddPartProperties(std::vector<Property>& out);
void AddTypedProperties(std::vector<Property>& out);
void AddIterationProperties(std::vector<Property>& out);
void AddMapProperties(std::vector<Property>& out);
void AddStatisticsProperties(std::vector<Property>& out);
void AddConnectionProperties(std::vector<Property>& out);
void AddAnythingProperties(std::vector<Property>& out);
void AddThreadProperties(std::vector<Property>& out);
void AddAnswerProperties(std::vector<Property>& out);
void AddFaultProperties(std::vector<Property>& out);
void AddLongProperties(std::vector<Property>& out);
void AddRudeProperties(std::vector<Property>& out);
void AddQuietProperties(std::vector<Property>& out);

// Returns a request of each kind, on a connection to the ordinary map. They change no key that
// begins with "test.", and leave nothing behind.
[[nodiscard]] std::vector<Step> RequestsOfEachKind(int32_t connection);

}  // namespace suite
}  // namespace generate
}  // namespace cmapsim
