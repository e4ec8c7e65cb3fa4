// Part of cmapsim/rapidcheck.hpp: the adapter for RapidCheck (see cmapsim/body.hpp).
#pragma once

#include <rapidcheck.h>

#include <cmapsim/body.hpp>
#include <cstdlib>
#include <exception>
#include <ostream>
#include <sstream>
#include <streambuf>
#include <string>

namespace cmapsim {
namespace internal {

// Converts an outcome to a case result. GTEST_SKIP skips the test instead of discarding the case.
inline rc::detail::CaseResult CaseOf(const Outcome& outcome) {
  using Type = rc::detail::CaseResult::Type;
  const bool discards = outcome.result.skipped && !outcome.by_googletest;
  const Type type = !outcome.result.passed ? Type::Failure
                    : discards             ? Type::Discard
                                           : Type::Success;
  return rc::detail::CaseResult(type, outcome.result.message);
}

// Acts as RapidCheck's context while a test body runs, and as the stream buffer for its log.
class RapidCheckAdapter : public rc::detail::PropertyContext, private std::streambuf {
 public:
  static void Register() {
    Adapter& adapter = TheFrameworks().rapidcheck;
    adapter.before = [] { Get().outer_ = Context(); };
    adapter.enter = [] { Get().Enter(); };
    adapter.after = [] { Get().Leave(); };
    adapter.takes_exception = &TakesException;
    // A property runs if the context accepts a result. Reporting a success does not change the
    // case.
    adapter.in_property = [] { return Context()->reportResult(CaseResult(Type::Success, "")); };
    adapter.tell = [](const Outcome& outcome) { Context()->reportResult(CaseOf(outcome)); };
  }

 private:
  using CaseResult = rc::detail::CaseResult;
  using Type = CaseResult::Type;

  static RapidCheckAdapter& Get() {
    static auto* const one = new RapidCheckAdapter;
    return *one;
  }

  static rc::detail::PropertyContext*& Context() {
    return rc::detail::ImplicitParam<rc::detail::param::CurrentPropertyContext>::value();
  }

  static bool TakesException() {
    try {
      throw;
    } catch (const CaseResult& end) {
      if (end.type == Type::Success) cmapsim_allow_leaks();  // RC_SUCCEED skips the clean-up
      return Get().reportResult(end);
    } catch (...) {
      return false;
    }
  }

  // Handles the uncaught exception of an RC_ASSERT in a thread that the test started.
  [[noreturn]] static void Terminate() {
    if (std::current_exception() != nullptr && TakesException()) cmapsim_end();
    Get().terminate_();
    std::abort();
  }

  void Enter() {
    Context() = this;
    terminate_ = std::set_terminate(&Terminate);
  }

  void Leave() {
    Context() = outer_;
    if (std::get_terminate() == &Terminate) std::set_terminate(terminate_);
    outer_->logStream() << Noted(CMAPSIM_NOTE_LOG);
    std::istringstream tags(Noted(CMAPSIM_NOTE_TAGS));
    for (std::string tag; std::getline(tags, tag, '\0');) outer_->addTag(tag);
  }

  bool reportResult(const CaseResult& end) override {
    if (end.type == Type::Success) return true;
    Mark(CMAPSIM_NOTE_RAPIDCHECK);
    cmapsim_report(end.type == Type::Discard ? CMAPSIM_SKIPPED : CMAPSIM_FATAL, "", 0,
                   end.description.c_str());
    return true;
  }
  std::ostream& logStream() override { return log_; }
  void addTag(std::string tag) override {
    cmapsim_note(CMAPSIM_NOTE_TAGS, tag.c_str(), tag.size() + 1);
  }

  std::streamsize xsputn(const char* text, std::streamsize size) override {
    cmapsim_note(CMAPSIM_NOTE_LOG, text, static_cast<size_t>(size));
    return size;
  }
  int overflow(int character) override {
    const char text = static_cast<char>(character);
    if (character != traits_type::eof()) xsputn(&text, 1);
    return 0;
  }

  rc::detail::PropertyContext* outer_ = nullptr;
  std::terminate_handler terminate_ = nullptr;
  std::ostream log_{this};
};

__attribute__((constructor)) static void RegisterRapidCheck() { RapidCheckAdapter::Register(); }

}  // namespace internal
}  // namespace cmapsim
