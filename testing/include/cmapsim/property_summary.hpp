// Part of cmapsim/rapidcheck.hpp: records where a property's cases run, and counts their faults.
#pragma once

#include <rapidcheck.h>

#include <cmapsim/body.hpp>
#include <functional>
#include <iostream>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <typeinfo>

namespace cmapsim {
namespace internal {

// RapidCheck does not report when a property ends. A property is therefore identified by the type
// of its body and by the current GoogleTest test. It is considered finished when the required
// number of cases has passed, or when another property starts.
class PropertySummary {
 public:
  static PropertySummary& Of(const std::function<void()>& function) {
    static PropertySummary summary;
#ifdef __cpp_rtti
    const void* const body = &function.target_type();
#else
    const void* const body = function ? &summary : nullptr;
#endif
    if (summary.body_ != body || summary.test_ != TheFrameworks().ended_tests) {
      summary.Print();
      summary.has_failed_ = false;
      summary.why_worlds_.clear();
      summary.body_ = body;
      summary.test_ = TheFrameworks().ended_tests;
    }
    return summary;
  }
  ~PropertySummary() { Print(); }

  bool needs_worlds() const { return !why_worlds_.empty(); }

  void Count(rc::detail::CaseResult::Type end, const std::string& trace, const std::string& why_worlds) {
    if (!needs_worlds()) why_worlds_ = why_worlds;
    if (end == rc::detail::CaseResult::Type::Failure) {
      has_failed_ = true;
      Forget();
    }
    if (end != rc::detail::CaseResult::Type::Success) return;
    for (const std::string& name : NamesIn(trace)) ++cases_with_[name];
    if (!needs_worlds()) ++hosted_cases_;
    if (++cases_ == rc::detail::configuration().testParams.maxSuccess) Print();
  }

 private:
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
      std::cerr << "\ncmapsim: faults injected in " << cases_ << (cases_ == 1 ? " case" : " cases")
                << (cases_with_.empty() ? ": none" : " (number of cases per fault):") << "\n";
      for (const auto& one : cases_with_) std::cerr << "  " << one.first << " " << one.second << "\n";
    }
    Forget();
    if (!has_failed_) why_worlds_.clear();  // shrinking stays in worlds
  }

  void Forget() {
    cases_ = hosted_cases_ = 0;
    cases_with_.clear();
  }

  const void* body_ = nullptr;
  int test_ = 0;
  bool has_failed_ = false;  // if so, passing cases may be shrinking attempts
  int cases_ = 0;
  int hosted_cases_ = 0;
  std::string why_worlds_;  // empty: the cases run on the virtual host
  std::map<std::string, int> cases_with_;  // by fault
};

}  // namespace internal
}  // namespace cmapsim
