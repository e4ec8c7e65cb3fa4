// Functions by which the files of the suite add their properties.
//
//   void AddPendingSituations(std::vector<Property>& out) {
//     AddForEachMode<&NothingTracked>(out, {.name = "nothing-tracked", .sentence = "..."});
//   }
//
// A situation is a function of the dispatch mode; it becomes one property for each of the four:
// "dispatch/one/nothing-tracked" and so on.
#pragma once

#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "conformance/generate/suite.h"

namespace cmapsim::inline generate::suite {

// "one", "all", "blocking", "one-nonblocking".
[[nodiscard]] std::string_view ModeWord(int32_t mode);

using Clauses = std::vector<std::string>;
// Returns the clauses that judge each callback, and `more`.
[[nodiscard]] Clauses CallbackClauses(Clauses more = {});

// The promise of the dispatch mode that a situation tests.
enum class Promise {
  kDispatch,  // what the mode does
  kNothing,   // what it does if nothing is pending
  kNone,      // none: other clauses judge the situation
};

struct DispatchSituation {
  std::string_view name;
  std::string_view sentence;
  Clauses clauses = {};  // exercised in every mode
  Promise promise = Promise::kDispatch;
  bool live = true;
  Clauses in_one = {};  // also exercised in ONE
  Clauses in_all = {};  // also exercised in ALL
};

[[nodiscard]] Property MakeProperty(int32_t mode, const DispatchSituation& situation,
                                    rc::Gen<Plan> (*generate)(const GenerateOptions&));

// Adds properties of one topic.
//
//   const Adder add(out, "values");
//   add("name", "sentence", {clauses}, &Generate);
class Adder {
 public:
  // `real_time`: false if they need a virtual clock.
  Adder(std::vector<Property>& out, std::string_view topic, bool real_time = true)
      : out_(out), topic_(topic), real_time_(real_time) {}
  Property& operator()(std::string_view name, std::string_view sentence, Clauses clauses,
                       rc::Gen<Plan> (*generate)(const GenerateOptions&), bool live = true) const {
    out_.push_back({.name = topic_ + "/" + std::string(name),
                    .clauses = std::move(clauses),
                    .sentence = std::string(sentence),
                    .live = real_time_ && live,
                    .generate = generate,
                    .in_world = live});
    return out_.back();
  }

 private:
  std::vector<Property>& out_;
  std::string topic_;
  bool real_time_;
};

template <auto kSituation, int32_t kMode>
[[nodiscard]] rc::Gen<Plan> InMode(const GenerateOptions& options) {
  return kSituation(kMode, options);
}

template <auto kSituation>
void AddForEachMode(std::vector<Property>& out, const DispatchSituation& situation) {
  const auto add = [&]<int32_t kMode>(std::integral_constant<int32_t, kMode>) {
    out.push_back(MakeProperty(kMode, situation, &InMode<kSituation, kMode>));
  };
  add(std::integral_constant<int32_t, kDispatchOne>());
  add(std::integral_constant<int32_t, kDispatchAll>());
  add(std::integral_constant<int32_t, kDispatchBlocking>());
  add(std::integral_constant<int32_t, kDispatchOneNonblocking>());
}

// Each file of the suite defines one function. The report has this order.
void AddPendingSituations(std::vector<Property>& out);
void AddTrackerSituations(std::vector<Property>& out);
void AddCallbackSituations(std::vector<Property>& out);
void AddServiceSituations(std::vector<Property>& out);
void AddDelaySituations(std::vector<Property>& out);
void AddBacklogSituations(std::vector<Property>& out);
void AddInvalidSituations(std::vector<Property>& out);
void AddLifecycleProperties(std::vector<Property>& out);
void AddHandleProperties(std::vector<Property>& out);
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
void AddFaultProperties(std::vector<Property>& out);

}  // namespace cmapsim::generate::suite
