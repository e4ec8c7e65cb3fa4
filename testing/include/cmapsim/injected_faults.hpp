// Part of cmapsim/rapidcheck.hpp: counts the faults that were injected in the cases of a property.
#pragma once

#include <rapidcheck.h>

#include <functional>
#include <iostream>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <typeinfo>

namespace cmapsim {
namespace internal {

// RapidCheck does not tell when a property ends. So a property is known by the type of its body,
// and has ended when as many cases have passed as RapidCheck asks for, or when another one begins.
class InjectedFaults {
 public:
  static InjectedFaults& OfProgram() {
    static InjectedFaults counts;
    return counts;
  }
  ~InjectedFaults() { Print(); }

  void Count(const std::function<void()>& function, rc::detail::CaseResult::Type end, const std::string& trace) {
#ifdef __cpp_rtti
    const void* const body = &function.target_type();
#else
    const void* const body = function ? this : nullptr;
#endif
    if (body_ != body) {
      Print();
      body_ = body;
      has_failed_ = false;
    }
    if (end == rc::detail::CaseResult::Type::Failure) {
      has_failed_ = true;
      Forget();
    }
    if (end != rc::detail::CaseResult::Type::Success) return;
    for (const std::string& name : NamesIn(trace)) ++cases_with_[name];
    if (++cases_ == rc::detail::configuration().testParams.maxSuccess) Print();
  }

 private:
  // "5 * 0 host.poll.errno nth=2" gives "host.*.errno".
  static std::set<std::string> NamesIn(const std::string& trace) {
    std::set<std::string> names;
    std::istringstream lines(trace);
    for (std::string time, mark, number, name, line; std::getline(lines, line);) {
      if (line.find('*') == line.npos) continue;
      std::istringstream(line) >> time >> mark >> number >> name;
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
      std::cerr << "cmapsim: faults that were injected, in how many of " << cases_
                << (cases_ == 1 ? " case:" : " cases:") << (cases_with_.empty() ? " none" : "") << "\n";
      for (const auto& one : cases_with_) std::cerr << "  " << one.first << " " << one.second << "\n";
    }
    Forget();
  }

  void Forget() {
    cases_ = 0;
    cases_with_.clear();
  }

  const void* body_ = nullptr;
  bool has_failed_ = false;  // the cases that pass may then be those of shrinking
  int cases_ = 0;
  std::map<std::string, int> cases_with_;  // by fault
};

}  // namespace internal
}  // namespace cmapsim
