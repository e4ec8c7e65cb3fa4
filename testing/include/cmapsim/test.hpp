// cmapsim/test.h for C++: tests of clients of CMAP, each with a simulated corosync of its own.
//
//   using namespace std::chrono_literals;
//
//   const cmapsim::Result result = cmapsim::Run("follows the target", [] {
//     cmapsim::Set("room.target", uint32_t{21});
//     Thermostat thermostat;                                       // the code under test
//     cmapsim::After(1h, [] { cmapsim::Set("room.target", uint32_t{18}); });
//     CMAPSIM_CHECK(thermostat.Wait() == 18);
//   });
//   if (!result.passed) std::cerr << result.message;
//
// cmapsim/test.h says what each function does, and cmapsim/gtest.hpp has macros for GoogleTest.
// The header needs C++14.
#pragma once

#include <cmapsim/test.h>

#include <chrono>
#include <cmapsim/body.hpp>
#include <cmapsim/gtest_adapter.hpp>
#include <cstdint>
#include <cstring>
#include <exception>
#include <functional>
#include <memory>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace cmapsim {

namespace internal {
// Every framework fails the one test that throws.
[[noreturn]] inline void ThrowWrongUse(const char* message) { throw std::logic_error(message); }
__attribute__((constructor)) static void TakeWrongUse() { cmapsim_on_wrong_use(ThrowWrongUse); }
}  // namespace internal

// A body that ends by an exception fails. So does one in which an assertion of GoogleTest or
// RapidCheck fails, and then the running test or property fails too. Other failures, such as a
// crash, are only in the result.
inline Result Run(const std::string& name, const std::function<void()>& body) {
  const internal::Outcome outcome = internal::RunBody(name, body);
  if (outcome.by_googletest || outcome.by_rapidcheck) {
    internal::TellCase(outcome);
    if (outcome.by_googletest || !internal::InProperty()) internal::TellTest(outcome);
  }
  return outcome.result;
}

// A number as CMAP's type of the same size: uint32_t{7} is uint32:7.
template <typename Number, typename = std::enable_if_t<std::is_arithmetic<Number>::value>>
std::string ValueOf(Number number) {
  static_assert(!std::is_same<Number, bool>::value && !std::is_same<Number, char>::value,
                "CMAP has no such type: name one, as in uint8_t{1}");
  const std::string bits = std::to_string(sizeof number * 8);
  if (std::is_integral<Number>::value) {
    return (std::is_signed<Number>::value ? "int" : "uint") + bits + ":" + std::to_string(number);
  }
  static_assert(sizeof number <= sizeof(uint64_t), "CMAP has float and double");
  uint64_t raw = 0;  // a value's text has the bits, so that it is exact
  std::memcpy(&raw, &number, sizeof number);
  std::string digits;
  for (size_t i = sizeof number * 2; i-- > 0;) digits += "0123456789abcdef"[raw >> (4 * i) & 15];
  return (sizeof number == sizeof(float) ? "float:0x" : "double:0x") + digits;
}

inline void Set(const std::string& key, const std::string& value) {
  cmapsim_set(key.c_str(), value.c_str());
}
inline void Set(const std::string& key, const char* value) { cmapsim_set(key.c_str(), value); }
template <typename Number, typename = std::enable_if_t<std::is_arithmetic<Number>::value>>
void Set(const std::string& key, Number number) {
  Set(key, ValueOf(number));
}
inline void SetString(const std::string& key, const std::string& text) {
  cmapsim_set_string(key.c_str(), text.c_str());
}
inline void Delete(const std::string& key) { cmapsim_delete(key.c_str()); }
// "uint32:7"; empty if there is no such key.
inline std::string Get(const std::string& key) {
  const char* const value = cmapsim_get(key.c_str());
  return value == nullptr ? std::string() : value;
}

inline void Kill() { cmapsim_kill(); }
inline void Start() { cmapsim_start(); }
inline void Stop() { cmapsim_stop(); }
inline void Continue() { cmapsim_continue(); }
inline cmapsim_service_state ServiceState() { return cmapsim_state(); }

inline void Inject(const std::string& fault, int64_t nth = 1) {
  cmapsim_inject(fault.c_str(), nth);
}

inline void InjectNow(const std::string& fault) { cmapsim_inject_now(fault.c_str()); }
inline void AllowUnreachedFaults() { cmapsim_allow_unreached_faults(); }

inline std::chrono::nanoseconds Now() { return std::chrono::nanoseconds(cmapsim_now()); }
inline void Advance(std::chrono::nanoseconds duration) { cmapsim_advance(duration.count()); }
// An exception that leaves the function ends the body, as if the body had thrown it.
inline void After(std::chrono::nanoseconds delay, std::function<void()> function) {
  // The function frees itself after its call. If it is never called, it ends with the test's
  // process.
  const auto call = [](void* context) {
    const std::unique_ptr<std::function<void()>> mine(static_cast<std::function<void()>*>(context));
    if (!internal::Returns(*mine)) cmapsim_end();
  };
  cmapsim_after(delay.count(), call, new std::function<void()>(std::move(function)));
}

inline void LoadPlan(const std::string& path) { cmapsim_load_plan(path.c_str()); }
inline void UsePlan(const std::string& plan) { cmapsim_use_plan(plan.c_str()); }
inline std::string Trace() { return cmapsim_trace(); }
inline void AllowLeaks() { cmapsim_allow_leaks(); }

}  // namespace cmapsim
