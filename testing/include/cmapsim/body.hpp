// Part of cmapsim/test.hpp: runs a test body, and forwards its assertions to their frameworks.
//
// The test body runs in a separate process, so anything that it reports to a framework would be
// lost when that process exits. An adapter therefore records each report through cmapsim/test.h,
// and replays it in the test program. Adapters register before main, and apply to the whole
// program.
#pragma once

#include <cmapsim/test.h>
#include <cxxabi.h>

#include <cstring>
#include <exception>
#include <functional>
#include <string>
#include <typeinfo>
#include <vector>

namespace cmapsim {

struct Failure {
  cmapsim_kind kind;
  std::string file;  // empty if the failure has no source location, as with a deadlock
  int line;
  std::string message;
};

// A copy of cmapsim_result that owns its strings.
struct Result {
  bool passed;
  bool skipped;
  std::string message;
  std::string ending;
  std::string trace;
  std::vector<Failure> failures;
};

namespace internal {

struct Outcome {
  Result result;
  // Whether a failure or a skip came from that framework.
  bool by_googletest;
  bool by_rapidcheck;
};

// Each member does nothing unless the program has that framework's adapter.
struct Adapter {
  void (*before)() = [] {};  // these two run in the test program, around a body
  void (*after)() = [] {};
  void (*enter)() = [] {};  // runs in the body's process, before the body
  void (*leave)() = [] {};  // and after it, also if it throws
  // Called in a catch block. If the exception is the framework's, reports it and returns true.
  bool (*takes_exception)() = [] { return false; };
  bool (*in_property)() = [] { return false; };
  void (*tell)(const Outcome& outcome) = [](const Outcome& /*outcome*/) {};
};

// GoogleTest's own function. It is null without GoogleTest.
void ReportToGoogleTest(int type, const std::string& message) __asm__(
    "_ZN7testing8internal30ReportFailureInUnknownLocationENS_14TestPartResult4TypeERKNSt7__cxx1112"
    "basic_stringIcSt11char_traitsIcESaIcEEE") __attribute__((weak));

// The fallback for a GoogleTest program in which no source file includes the adapter. In that case,
// the test body has already printed its failed assertions.
inline Adapter PlainGoogleTest() {
  Adapter adapter;
  adapter.tell = [](const Outcome& outcome) {
    const Result& result = outcome.result;
    if (&ReportToGoogleTest == nullptr || (result.passed && !outcome.by_googletest)) return;
    int type = result.passed ? /*kSkip*/ 3 : /*kNonFatalFailure*/ 1;
    for (const Failure& failure : result.failures) {
      if (failure.kind == CMAPSIM_FATAL) type = /*kFatalFailure*/ 2;
    }
    ReportToGoogleTest(type, result.message);
  };
  return adapter;
}

struct Frameworks {
  Adapter googletest = PlainGoogleTest();
  Adapter rapidcheck;
  bool in_body = false;  // of this process
  int ended_tests = 0;   // of GoogleTest
};

inline Frameworks& TheFrameworks() {
  static Frameworks frameworks;
  return frameworks;
}

inline bool InProperty() { return TheFrameworks().rapidcheck.in_property(); }
// These forward all failures to the current RapidCheck case and the current GoogleTest test.
inline void TellCase(const Outcome& outcome) { TheFrameworks().rapidcheck.tell(outcome); }
inline void TellTest(const Outcome& outcome) { TheFrameworks().googletest.tell(outcome); }

inline void Mark(cmapsim_topic framework) { cmapsim_note(framework, "!", 1); }

inline std::string Noted(cmapsim_topic topic) {
  size_t size = 0;
  const char* const text = cmapsim_noted(topic, &size);
  return {text, size};
}

// Call this when catching an exception that is not derived from std::exception.
inline void ReportOtherException() {
  if (TheFrameworks().rapidcheck.takes_exception()) return;
  const std::type_info* const type = abi::__cxa_current_exception_type();
  if (type == nullptr || std::strcmp(type->name(), "N2rc6detail10CaseResultE") != 0) {
    cmapsim_fail("", 0, "The test threw an exception that is not derived from std::exception.");
  }
  Mark(CMAPSIM_NOTE_RAPIDCHECK);
  cmapsim_fail("", 0,
               "A RapidCheck macro, such as RC_ASSERT, ended the test. Include "
               "<cmapsim/rapidcheck.hpp> so that cmapsim can report its result.");
}

// Calls a function inside a test. Returns false if a RapidCheck macro ended it early. Any other
// exception fails and ends the test.
inline bool Returns(const std::function<void()>& function) {
  try {
    function();
    return true;
  } catch (const std::exception& e) {
    cmapsim_fail("", 0, (std::string("The test threw an exception: ") + e.what()).c_str());
  } catch (abi::__forced_unwind&) {  // pthread_exit(3)
    throw;
  } catch (...) {
    ReportOtherException();
  }
  return false;
}

// Null without GoogleTest.
extern std::string death_test_style __asm__("_ZN7testing28FLAGS_gtest_death_test_styleB5cxx11E")
    __attribute__((weak));

// The "threadsafe" style re-executes the program, and the new process cannot join the test's world.
inline void ForkDeathTests() {
  if (TheFrameworks().in_body && &death_test_style != nullptr) death_test_style = "fast";
}

inline Outcome RunBody(const std::string& name, const std::function<void()>& body,
                       decltype(&cmapsim_run) run = &cmapsim_run) {
  const auto call = [](void* function) {
    TheFrameworks().in_body = true;
    if (InProperty()) Mark(CMAPSIM_NOTE_PROPERTY);
    ForkDeathTests();
    TheFrameworks().googletest.enter();
    TheFrameworks().rapidcheck.enter();
    Returns([function] {
      const struct Leave {
        ~Leave() { TheFrameworks().googletest.leave(); }
      } leave;
      (*static_cast<const std::function<void()>*>(function))();
    });
  };
  Frameworks& frameworks = TheFrameworks();
  frameworks.googletest.before();
  frameworks.rapidcheck.before();
  const cmapsim_result* const r =
      run(name.c_str(), call, const_cast<std::function<void()>*>(&body));
  frameworks.in_body = false;  // with CMAPSIM_NO_FORK the body has run in this process
  frameworks.rapidcheck.after();
  frameworks.googletest.after();
  Result result{r->passed != 0, r->skipped != 0, r->message, r->ending, r->trace, {}};
  for (size_t i = 0; i < r->failure_count; ++i) {
    const cmapsim_failure& f = r->failures[i];
    result.failures.push_back({f.kind, f.file, f.line, f.message});
  }
  return {result, !Noted(CMAPSIM_NOTE_GOOGLETEST).empty(), !Noted(CMAPSIM_NOTE_RAPIDCHECK).empty()};
}

}  // namespace internal
}  // namespace cmapsim
