// Part of cmapsim/rapidcheck.hpp: records where a property's cases run, counts their faults and
// exits, and finds a property whose cases have tested nothing.
#pragma once

#include <rapidcheck.h>
#include <unwind.h>

#include <cmapsim/body.hpp>
#include <functional>
#include <iostream>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <typeinfo>
#include <algorithm>
#include <vector>

namespace cmapsim {
namespace internal {

// The function in which RapidCheck runs the cases of a property until one fails.
void SearchProperty() __asm__(
    "_ZN2rc6detail14searchPropertyERKNS_3GenINS0_15CaseDescriptionEEERKNS0_10TestParamsERNS0_"
    "12TestListenerE") __attribute__((weak));

// False while RapidCheck shrinks or reproduces a case.
inline bool IsSearching() {
  bool is_found = false;
  const auto visit = [](_Unwind_Context* frame, void* found) {
    if (_Unwind_GetRegionStart(frame) != reinterpret_cast<_Unwind_Ptr>(&SearchProperty))
      return _URC_NO_REASON;
    *static_cast<bool*>(found) = true;
    return _URC_END_OF_STACK;
  };
  _Unwind_Backtrace(visit, &is_found);
  return is_found;
}

// RapidCheck does not report when a property ends. It is considered finished when the required
// number of cases has passed, or when another property starts. That is so if the type of the body
// or the current GoogleTest test changes, or if a search follows the shrinking of a case.
class PropertySummary {
 public:
  static PropertySummary& Of(const std::function<void()>& function) {
    static PropertySummary summary;
#ifdef __cpp_rtti
    const void* const body = &function.target_type();
#else
    const void* const body = function ? &summary : nullptr;
#endif
    const bool was_searching = summary.is_searching_;
    summary.is_searching_ = IsSearching();
    if (summary.body_ != body || summary.test_ != TheFrameworks().ended_tests ||
        (summary.is_searching_ && !was_searching)) {
      summary.Print();
      summary.has_failed_ = summary.has_hung_ = false;
      summary.why_worlds_.clear();
      summary.problem_.clear();
      summary.body_ = body;
      summary.test_ = TheFrameworks().ended_tests;
    }
    return summary;
  }
  ~PropertySummary() { Print(); }

  // The function that runs the next case.
  decltype(&cmapsim_run) runner() const {
    if (has_hung_) return &cmapsim_run_case_after_hang;
    return needs_worlds() ? &cmapsim_run_case_in_world : &cmapsim_run_case;
  }

  // Counts the case that has just run. Returns why the property as a whole fails, if it does.
  std::string Count(rc::detail::CaseResult::Type end, const Result& result) {
    if (!needs_worlds()) why_worlds_ = Noted(CMAPSIM_NOTE_WORLD);
    if (end == rc::detail::CaseResult::Type::Failure) {
      has_hung_ = has_hung_ || result.ending == "hang";
      Fail();
    }
    if (end != rc::detail::CaseResult::Type::Success) return {};
    const bool has_exited = !result.skipped && result.ending.compare(0, 5, "exit ") == 0;
    const std::vector<std::string> unreached = UnreachedFaults();
    // RapidCheck shrinks a failed case and runs it again, so a case like it must fail too.
    if (!problem_.empty()) {
      const bool is_alike = unreached_.empty() ? has_exited : Has(unreached, unreached_[0]);
      return is_alike ? problem_ : "";
    }

    for (const std::string& name : NamesIn(result.trace)) ++cases_with_[name];
    if (!needs_worlds()) ++hosted_cases_;
    if (has_exited) ++exits_;
    if (cases_ == 0) unreached_ = unreached;
    const auto is_reached = [&](const std::string& fault) { return !Has(unreached, fault); };
    unreached_.erase(std::remove_if(unreached_.begin(), unreached_.end(), is_reached),
                     unreached_.end());
    if (++cases_ < rc::detail::configuration().testParams.maxSuccess) return {};
    if (!has_failed_ && cases_ >= kFewestJudged) problem_ = WhatWasNotTested();
    problem_.empty() ? Print() : Fail();
    return problem_;
  }

 private:
  static constexpr int kFewestJudged = 20;  // fewer cases may miss a fault by chance

  bool needs_worlds() const { return !why_worlds_.empty(); }

  static bool Has(const std::vector<std::string>& all, const std::string& one) {
    return std::find(all.begin(), all.end(), one) != all.end();
  }

  static std::vector<std::string> UnreachedFaults() {
    std::vector<std::string> faults;
    std::istringstream note(Noted(CMAPSIM_NOTE_UNREACHED));
    for (std::string fault; std::getline(note, fault, '\0');) faults.push_back(fault);
    return faults;
  }

  std::string WhatWasNotTested() const {
    const std::string all = "All " + std::to_string(cases_) + " cases of the property ";
    if (!unreached_.empty()) {
      return all + "requested the fault " + unreached_[0].substr(0, unreached_[0].find('\n')) +
             ", but it was never injected. If that is intended, call AllowUnreachedFaults().";
    }
    return exits_ == cases_ ? all + "exited, so none reached the end of the test body." : "";
  }

  // "5 * 0 host.poll.errno nth=2" gives "host.*.errno".
  static std::set<std::string> NamesIn(const std::string& trace) {
    std::set<std::string> names;
    for (size_t at = trace.find('*'); at != trace.npos; at = trace.find('*', at + 1)) {
      const size_t begin = trace.rfind('\n', at) + 1;
      std::string time, mark, number, name;
      std::istringstream(trace.substr(begin, trace.find('\n', at) - begin)) >> time >> mark >> number >> name;
      if (mark.size() != 1 || mark.front() != '*') continue;
      const size_t call = name.find('.') + 1;
      const size_t last = name.rfind('.');
      const bool has_call = name.compare(0, call, "host.") == 0 && last > call && name != "host.clock.jump";
      names.insert(has_call ? name.replace(call, last - call, "*") : name);
    }
    return names;
  }

  void Print() {
    if (cases_ == rc::detail::configuration().testParams.maxSuccess || (cases_ > 0 && !has_failed_)) {
      std::cerr << "cmapsim: cases on the virtual host: " << hosted_cases_;
      if (needs_worlds()) std::cerr << "; in worlds: " << cases_ - hosted_cases_ << ", because " << why_worlds_;
      if (exits_ > 0) std::cerr << "\ncmapsim: cases that ended with an allowed exit: " << exits_;
      std::cerr << "\ncmapsim: faults injected in " << cases_ << (cases_ == 1 ? " case" : " cases")
                << (cases_with_.empty() ? ": none" : " (number of cases per fault):") << "\n";
      for (const auto& one : cases_with_) std::cerr << "  " << one.first << " " << one.second << "\n";
    }
    Forget();
    if (!has_failed_) why_worlds_.clear();  // shrinking stays in worlds
  }

  void Fail() {
    has_failed_ = true;
    Forget();
  }

  void Forget() {
    cases_ = hosted_cases_ = exits_ = 0;
    cases_with_.clear();
  }

  const void* body_ = nullptr;
  int test_ = 0;
  bool is_searching_ = false;
  bool has_failed_ = false;  // if so, passing cases may be shrinking attempts
  bool has_hung_ = false;
  int cases_ = 0;
  int exits_ = 0;
  int hosted_cases_ = 0;
  std::string why_worlds_;  // empty: the cases run on the virtual host
  std::map<std::string, int> cases_with_;  // by fault
  std::vector<std::string> unreached_;  // by all cases so far
  std::string problem_;  // from WhatWasNotTested
};

}  // namespace internal
}  // namespace cmapsim
