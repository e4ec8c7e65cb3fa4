// Part of cmapsim/test.hpp: injects faults into calls of corosync's libraries.
//
//   cmapsim::OnCall(cmap_dispatch).Fail(CS_ERR_NO_MEMORY);
//   cmapsim::OnCall(cmap_get_uint32).ForKey("nodelist.*").Nth(2).Fail(CS_ERR_TRY_AGAIN);
//   cmapsim::OnCall(cpg_join).Delay(2s);
//   cmapsim::OnCall(cmap_dispatch).Always().Signal(SIGHUP);
//
// See cmapsim_fail_call in cmapsim/test.h for the detailed rules.
#pragma once

#include <cmapsim/test.h>

#include <chrono>
#include <cstdint>
#include <string>

namespace cmapsim {

// Selects calls of a function. End the statement with Fail, Delay or Signal to set up the fault.
// `Result` is cs_error_t.
template <typename Result>
class CallsOf {
 public:
  explicit CallsOf(const char* function) : function_(function) {}

  // Counts only the calls whose key or prefix matches this shell pattern.
  __attribute__((warn_unused_result)) CallsOf ForKey(const std::string& pattern) const {
    CallsOf calls = *this;
    calls.has_key_ = true;
    calls.key_ = pattern;
    return calls;
  }
  // Selects the nth matching call from now on, instead of the next one.
  __attribute__((warn_unused_result)) CallsOf Nth(int64_t nth) const {
    if (nth < 1) cmapsim_fail("", 0, "OnCall: Nth counts from 1; use Always() for every call");
    return WithNth(nth);
  }
  __attribute__((warn_unused_result)) CallsOf Always() const { return WithNth(CMAPSIM_ALWAYS); }

  void Fail(Result error) const { cmapsim_fail_call(function_, Key(), nth_, error); }
  void Delay(std::chrono::nanoseconds delay) const {
    cmapsim_delay_call(function_, Key(), nth_, delay.count());
  }
  void Signal(int signal) const { cmapsim_signal_call(function_, Key(), nth_, signal); }

 private:
  CallsOf WithNth(int64_t nth) const {
    CallsOf calls = *this;
    calls.nth_ = nth;
    return calls;
  }
  const char* Key() const { return has_key_ ? key_.c_str() : nullptr; }

  const char* function_;
  std::string key_;
  bool has_key_ = false;
  int64_t nth_ = 1;
};

template <typename Result, typename... Parameters>
__attribute__((warn_unused_result)) CallsOf<Result> OnCall(Result (*function)(Parameters...)) {
  return CallsOf<Result>(cmapsim_function_name(reinterpret_cast<void (*)()>(function)));
}

}  // namespace cmapsim
