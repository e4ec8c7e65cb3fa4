// The C++ interface for unit tests of CMAP clients. Each test gets its own simulated corosync.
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
// Most functions wrap those of cmapsim/test.h, and are documented there. For GoogleTest, include
// cmapsim/gtest.hpp instead. This header requires C++14.
#pragma once

#include <cmapsim/test.h>

#include <chrono>
#include <cmapsim/body.hpp>
#include <cmapsim/cluster.hpp>
#include <cmapsim/gtest_adapter.hpp>
#include <cmapsim/on_call.hpp>
#include <cstdint>
#include <cstring>
#include <exception>
#include <functional>
#include <initializer_list>
#include <memory>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace cmapsim {

namespace internal {
// In any test framework, an exception fails only the current test.
[[noreturn]] inline void ThrowWrongUse(const char* message) { throw std::logic_error(message); }
__attribute__((constructor)) static void TakeWrongUse() { cmapsim_on_wrong_use(ThrowWrongUse); }
}  // namespace internal

// Runs a test body in a new world, and returns its result. A failed GoogleTest or RapidCheck
// assertion also fails the enclosing test or property. Other failures, such as a crash, a leak, an
// uncaught exception or a failed CMAPSIM_CHECK, appear only in the result.
inline Result Run(const std::string& name, const std::function<void()>& body) {
  const internal::Outcome outcome = internal::RunBody(name, body);
  if (outcome.by_googletest || outcome.by_rapidcheck) {
    internal::TellCase(outcome);
    if (outcome.by_googletest || !internal::InProperty()) internal::TellTest(outcome);
  }
  return outcome.result;
}

namespace internal {
// Returns the name of the corresponding CMAP type, such as "uint32".
template <typename Number>
std::string TypeName() {
  static_assert(std::is_arithmetic<Number>::value && !std::is_same<Number, bool>::value &&
                    !std::is_same<Number, char>::value,
                "CMAP has no such type; use a fixed-width type, as in uint8_t{1}");
  static_assert(sizeof(Number) <= sizeof(uint64_t), "CMAP has no type wider than 64 bits");
  if (!std::is_integral<Number>::value) return sizeof(Number) == sizeof(float) ? "float" : "double";
  return (std::is_signed<Number>::value ? "int" : "uint") + std::to_string(sizeof(Number) * 8);
}

template <typename Number>
Number GetAs(const char* key, const Number* /*tag*/) {
  Number number;
  std::memcpy(&number, cmapsim_get_as(key, TypeName<Number>().c_str(), nullptr), sizeof number);
  return number;
}
inline std::string GetAs(const char* key, const std::string* /*tag*/) {
  return static_cast<const char*>(cmapsim_get_as(key, "string", nullptr));
}
template <typename Byte, typename = std::enable_if_t<sizeof(Byte) == 1>>
std::vector<Byte> GetAs(const char* key, const std::vector<Byte>* /*tag*/) {
  size_t size = 0;
  const auto* const bytes = static_cast<const Byte*>(cmapsim_get_as(key, "binary", &size));
  return std::vector<Byte>(bytes, bytes + size);
}
}  // namespace internal

// Formats a number as a value of the corresponding CMAP type: uint32_t{7} becomes "uint32:7".
template <typename Number, typename = std::enable_if_t<std::is_arithmetic<Number>::value>>
std::string ValueOf(Number number) {
  const std::string type = internal::TypeName<Number>();
  if (std::is_integral<Number>::value) return type + ":" + std::to_string(number);
  uint64_t raw = 0;  // floating-point values are written as bits, to be exact
  std::memcpy(&raw, &number, sizeof number);
  std::string digits;
  for (size_t i = sizeof number * 2; i-- > 0;) digits += "0123456789abcdef"[raw >> (4 * i) & 15];
  return type + ":0x" + digits;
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
// Returns the value as a string such as "uint32:7", or an empty string if the key does not exist.
inline std::string Get(const std::string& key) {
  const char* const value = cmapsim_get(key.c_str());
  return value == nullptr ? std::string() : value;
}
// Returns the value as a number, a std::string or, for a binary value, a std::vector<uint8_t>. The
// test fails and ends if the key is missing or has a different type.
template <typename T>
T Get(const std::string& key) {
  return internal::GetAs(key.c_str(), static_cast<const T*>(nullptr));
}

// A key in corosync.conf and its new value, in any form that Set accepts.
struct Setting {
  Setting(std::string name, std::string text) : key(std::move(name)), value(std::move(text)) {}
  template <typename Number, typename = std::enable_if_t<std::is_arithmetic<Number>::value>>
  Setting(std::string name, Number number) : Setting(std::move(name), ValueOf(number)) {}

  std::string key;
  std::string value;
};
// Edits and reloads corosync.conf:
//   Reload({{"totem.token", uint32_t{5000}}}, /*removed=*/{"nodelist.node.1."})
// Either argument may also be a container, such as a std::vector.
template <typename Settings = std::initializer_list<Setting>,
          typename Keys = std::initializer_list<std::string>>
void Reload(const Settings& settings = {}, const Keys& removed = {}) {
  std::vector<cmapsim_setting> all;
  for (const auto& one : settings) all.push_back({one.key.c_str(), one.value.c_str()});
  for (const auto& key : removed) all.push_back({key.c_str(), nullptr});
  cmapsim_reload(all.data(), all.size());
}
inline bool IsRealCorosync() { return cmapsim_is_real_corosync() != 0; }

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
// If the function throws, the test ends as if the test body had thrown the exception.
inline void After(std::chrono::nanoseconds delay, std::function<void()> function) {
  // The copy of the function is freed after the call, or when the test's process exits.
  const auto call = [](void* context) {
    const std::unique_ptr<std::function<void()>> mine(static_cast<std::function<void()>*>(context));
    if (!internal::Returns(*mine)) cmapsim_end();
  };
  cmapsim_after(delay.count(), call, new std::function<void()>(std::move(function)));
}

inline void LoadPlan(const std::string& path) { cmapsim_load_plan(path.c_str()); }
inline void UsePlan(const std::string& plan) { cmapsim_use_plan(plan.c_str()); }
inline std::string Trace() { return cmapsim_trace(); }
inline void AllowLeaks(int kinds = CMAPSIM_LEAK_ALL) { cmapsim_allow_leaks_of(kinds); }
inline void AllowExit(int status) { cmapsim_allow_exit(status); }

}  // namespace cmapsim
