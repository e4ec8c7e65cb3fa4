// Part of cmapsim/test.hpp: the adapter for GoogleTest and GoogleMock (see cmapsim/body.hpp).
//
// A source file may include gtest.h before this header, after it, or not at all. The adapter is
// therefore a template, which is instantiated at the end of the file if gtest.h has been included.
//
// The adapter declares the namespace `testing`, a name that a program without GoogleTest may use
// for something else. So it is enabled only by a macro that gtest.h and pkg-config's flags for
// gtest define. cmapsim/rapidcheck.hpp always enables it, because shrinking a property needs it.
// That header and cmapsim/gtest.hpp include this one again, in case it was disabled the first time.
//
// Without the adapter, the test's result does not have the line number of a failed assertion.
#if (defined(GTEST_HAS_PTHREAD) || defined(CMAPSIM_WANTS_GTEST_ADAPTER)) && \
    !defined(CMAPSIM_GTEST_ADAPTER_HPP)
#define CMAPSIM_GTEST_ADAPTER_HPP

#include <algorithm>
#include <cmapsim/body.hpp>
#include <cstdlib>
#include <cstring>
#include <new>
#include <sstream>
#include <string>
#include <type_traits>
#include <vector>

// NOLINTBEGIN(bugprone-forward-declaration-namespace)
namespace testing {
class EmptyTestEventListener;
class Message;
class Test;
class TestInfo;
class TestPartResult;
class UnitTest;
namespace internal {
class AssertHelper;
}  // namespace internal
}  // namespace testing
// NOLINTEND(bugprone-forward-declaration-namespace)

namespace cmapsim {
namespace internal {

// The classes are parameters because they may be incomplete here.
template <typename UnitTest, typename Listener = ::testing::EmptyTestEventListener,
          typename Part = ::testing::TestPartResult, typename Test = ::testing::Test,
          typename Message = ::testing::Message,
          typename AssertHelper = ::testing::internal::AssertHelper>
class GoogleTestAdapter : public Listener {
 public:
  static void Register() {
    Adapter& adapter = TheFrameworks().googletest;
    adapter.before = [] { Get(); };
    adapter.enter = &Silence;
    adapter.leave = &SendProperties;
    adapter.after = &ReceiveProperties;
    adapter.tell = [](const Outcome& outcome) { Get().Tell(outcome); };
  }

 private:
  // GoogleTest owns the only instance.
  static GoogleTestAdapter& Get() {
    static GoogleTestAdapter* const one = [] {
      auto* const made = new GoogleTestAdapter;
      UnitTest::GetInstance()->listeners().Append(made);
      return made;
    }();
    return *one;
  }

  // Removes all other listeners from the body's process, because the test program passes each failure
  // to them. They cannot be enumerated, so their list is replaced. Its old bytes are kept, or
  // LeakSanitizer would report them.
  static void Silence() {
    if (std::getenv("CMAPSIM_NO_FORK") != nullptr) return;  // this is the test program
    auto& all = UnitTest::GetInstance()->listeners();
    using Listeners = typename std::remove_reference<decltype(all)>::type;
    alignas(Listeners) static volatile char kept[sizeof all];
    std::copy_n(reinterpret_cast<const char*>(&all), sizeof all, kept);
    (new (&all) Listeners)->Append(&Get());
  }

  // Passes on what RecordProperty has stored: keys and values, each followed by a null byte.
  static void SendProperties() {
    const auto* const test = UnitTest::GetInstance()->current_test_info();
    for (int i = 0; test != nullptr && i < test->result()->test_property_count(); ++i) {
      const auto& property = test->result()->GetTestProperty(i);
      for (const char* const text : {property.key(), property.value()})
        cmapsim_note(CMAPSIM_NOTE_FRAMEWORK, text, std::strlen(text) + 1);
    }
  }

  static void ReceiveProperties() {
    std::istringstream texts(Noted(CMAPSIM_NOTE_FRAMEWORK));
    // The end of the stream is reached only in a text that was cut.
    for (std::string key, value; getline(getline(texts, key, '\0'), value, '\0').good();)
      Test::RecordProperty(key, value);
  }

  static void Add(const std::vector<Failure>& failures) {
    for (const Failure& failure : failures) {
      const auto type = failure.kind == CMAPSIM_SKIPPED ? Part::kSkip
                        : failure.kind == CMAPSIM_FATAL ? Part::kFatalFailure
                                                        : Part::kNonFatalFailure;
      const bool has_place = !failure.file.empty();
      AssertHelper(type, has_place ? failure.file.c_str() : nullptr, has_place ? failure.line : -1,
                   failure.message.c_str()) = Message();
    }
  }

  void Tell(const Outcome& outcome) {
    const Result& result = outcome.result;
    if (!InProperty() || UnitTest::GetInstance()->current_test_info() == nullptr) {
      Add(result.failures);
    } else if (!result.passed) {
      last_case_ = result.failures;
    } else if (outcome.by_googletest && !Test::IsSkipped()) {
      Add(result.failures);
    }
  }

  void OnTestPartResult(const ::testing::TestPartResult& given) override {
    const Part& part = given;
    if (!TheFrameworks().in_body || part.passed()) return;
    const cmapsim_kind kind = part.skipped()          ? CMAPSIM_SKIPPED
                              : part.fatally_failed() ? CMAPSIM_FATAL
                                                      : CMAPSIM_FAILED;
    Mark(CMAPSIM_NOTE_GOOGLETEST);
    cmapsim_report(kind, part.file_name() == nullptr ? "" : part.file_name(), part.line_number(),
                   part.message());
  }

  // The test fails even if it ignores what rc::check returns.
  void OnTestEnd(const ::testing::TestInfo& /*test*/) override {
    if (!Test::HasFailure()) Add(last_case_);
    last_case_.clear();
    ++TheFrameworks().ended_tests;
  }

  // The failures of a property's last failing case, which is the shrunk one. They are reported only
  // at the end of the test, because HasFailure would otherwise be true in all later cases.
  std::vector<Failure> last_case_;
};

// These functions are static because UnitTest may be complete in one source and not in another.
template <typename UnitTest, size_t = sizeof(UnitTest)>
static void RegisterIfComplete(int /*preferred*/) {
  GoogleTestAdapter<UnitTest>::Register();
}
template <typename UnitTest>
static void RegisterIfComplete(long /*otherwise*/) {}
template <typename UnitTest>
static void RegisterAtEndOfSource() {
  RegisterIfComplete<UnitTest>(0);
}
__attribute__((constructor)) static void RegisterGoogleTest() {
  RegisterAtEndOfSource<::testing::UnitTest>();
}

}  // namespace internal
}  // namespace cmapsim

#endif
