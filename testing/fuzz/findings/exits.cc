#include "testing/fuzz/findings/exits.h"

#include <cxxabi.h>
#include <dlfcn.h>
#include <err.h>
#include <error.h>

#include <cstdarg>
#include <cstdio>
#include <cstdlib>
#include <stdexcept>
#include <typeinfo>

#include "testing/fuzz/process/allocations.h"
#include "testing/fuzz/search/running_input.h"
#include "testing/fuzz/services/cluster_events.h"

// NOLINTBEGIN(bugprone-reserved-identifier,readability-redundant-declaration): for NDEBUG
extern "C" void __assert_fail(const char*, const char*, unsigned, const char*) noexcept;
extern "C" void __assert_perror_fail(int, const char*, unsigned, const char*) noexcept;
// NOLINTEND(bugprone-reserved-identifier,readability-redundant-declaration)

namespace cmapsim {
inline namespace fuzz {
namespace {

struct ExitHandler {
  void (*plain)(void*);
  void (*with_status)(int, void*);
  void* argument;
};

std::vector<ExitHandler> g_constructed_handlers;
std::vector<ExitHandler> g_exit_handlers;
constinit bool g_is_constructing = false;
constinit Memory g_fuzzers_code;

bool RegisterExitHandlerForInput(ExitHandler handler) {
  if (LiesIn(Address(handler.plain), g_fuzzers_code)) return false;
  if (!g_is_constructing && InHarness()) return false;
  (g_is_constructing ? g_constructed_handlers : g_exit_handlers).push_back(handler);
  return true;
}

int OnExit(void (*function)(int, void*), void* argument) {
  return RegisterExitHandlerForInput({nullptr, function, argument}) ? 0
                                                                    : on_exit(function, argument);
}

// The C library's own err(3) and error(3) would call its own exit.
template <auto kWarn>
void WarnAndExit(int status, const char* format, va_list arguments) {
  kWarn(format, arguments);
  ExitProcess(status);
}

template <auto kWarn>
void Err(int status, const char* format, ...) {
  va_list arguments;
  va_start(arguments, format);
  WarnAndExit<kWarn>(status, format, arguments);
  va_end(arguments);
}

template <auto kError, typename... Place>
void GnuError(int status, int number, Place... place, const char* format, ...) {
  std::array<char, 1024> text;
  va_list arguments;
  va_start(arguments, format);
  std::vsnprintf(text.data(), text.size(), format, arguments);
  va_end(arguments);
  kError(0, number, place..., "%s", text.data());
  if (status != 0) ExitProcess(status);
}

// Whether the current exception is one that the C++ library throws at a mistake of its caller, such
// as a std::string of a null pointer. An abort for such an exception is never deliberate.
bool IsHandlingLogicError() {
  const HarnessScope harness;
  // Look up the program's function, because cmapsim is linked with a C++ library of its own.
  const auto current = reinterpret_cast<decltype(&abi::__cxa_current_exception_type)>(
      dlsym(RTLD_DEFAULT, "__cxa_current_exception_type"));
  const std::type_info* const type = current == nullptr ? nullptr : current();
  return type != nullptr &&
         (*type == typeid(std::logic_error) || *type == typeid(std::out_of_range));
}

bool HasHadExcusingFault() { return HasAllocationFailed() || HasReceivedForeignMessage(); }

bool IsAbortExcused() { return InClient() && HasReasonToGiveUp() && !IsHandlingLogicError(); }

[[noreturn]] void GiveUp() {
  CountDeliberateAbort();
  _exit(128 + SIGABRT);
}

template <auto kAbort, typename... Arguments>
void GiveUpOrAbort(Arguments... arguments) {
  if (IsAbortExcused()) GiveUp();
  kAbort(arguments...);
}

}  // namespace

// NOLINTNEXTLINE(bugprone-reserved-identifier): see allocations.h
extern "C" int __wrap___cxa_atexit(void (*function)(void*), void* argument, void* file) {
  return RegisterExitHandlerForInput({function, nullptr, argument})
             ? 0
             : abi::__cxa_atexit(function, argument, file);
}

bool HasReasonToGiveUp() {
  return HasHadExcusingFault() || RunningInput::Latest()->HasStartedHelper();
}

void CountDeliberateAbort() {
  if (!HasHadExcusingFault() && RunningInput::purpose() == RunPurpose::kInput)
    ++TheEvidence().aborts_after_helper;
}

Functions AbortFunctions() {
  using Text = const char*;
  return {
      {"abort", Address<void()>(&GiveUpOrAbort<abort>)},
      {"__assert_fail", Address<void(Text, Text, unsigned, Text)>(&GiveUpOrAbort<__assert_fail>)},
      {"__assert_perror_fail",
       Address<void(int, Text, unsigned, Text)>(&GiveUpOrAbort<__assert_perror_fail>)}};
}

Functions ExitFunctions() {
  using Text = const char*;
  Functions functions = {{"err", Address(&Err<vwarn>)},
                         {"errx", Address(&Err<vwarnx>)},
                         {"verr", Address(&WarnAndExit<vwarn>)},
                         {"verrx", Address(&WarnAndExit<vwarnx>)},
                         {"error", Address<void(int, int, Text, ...)>(&GnuError<::error>)},
                         {"error_at_line", Address<void(int, int, Text, unsigned, Text, ...)>(
                                               &GnuError<error_at_line, Text, unsigned>)}};
  // Replace only the C library's functions: another library may have an `error` of its own.
  void* const libc = dlopen("libc.so.6", RTLD_LAZY | RTLD_NOLOAD);
  std::erase_if(functions, [libc](const auto& each) {
    return dlsym(RTLD_DEFAULT, each.first.data()) != dlsym(libc, each.first.data());
  });
  functions.insert({{"exit", Address(&ExitProcess)},
                    {"__cxa_atexit", Address(&__wrap___cxa_atexit)},
                    {"on_exit", Address(&OnExit)}});
  return functions;
}

// GLib's g_error has the instruction int3, and __builtin_trap is ud2.
bool GivesUpAtTrap(int signal, const siginfo_t& info, ucontext_t& context) {
  constexpr greg_t kRedZone = 128;
  const bool is_trap =
      signal == SIGTRAP || (signal == SIGILL && info.si_code == ILL_ILLOPN &&
                            std::string_view(static_cast<char*>(info.si_addr), 2) == "\x0f\x0b");
  if (!is_trap || !IsAbortExcused()) return false;
  // Let the handler return into GiveUp instead of calling it, so that Linux unblocks the signal.
  greg_t* const registers = context.uc_mcontext.gregs;
  registers[REG_RSP] = (registers[REG_RSP] - kRedZone) / 16 * 16 - greg_t{sizeof(void*)};
  registers[REG_RIP] = reinterpret_cast<greg_t>(&GiveUp);
  return true;
}

void SetConstructing(bool is_constructing, Memory fuzzers_code) {
  g_is_constructing = is_constructing;
  g_fuzzers_code = fuzzers_code;
}

void ResetExitHandlers(bool has_main) {
  g_exit_handlers.clear();
  if (has_main) g_exit_handlers = g_constructed_handlers;
}

Memory ExitHandlers() { return MemoryOf(g_exit_handlers.data(), g_exit_handlers.size()); }

void ExitProcess(int status) {
  if (!InClient()) exit(status);
  g_host->tasks().DestroyLocals();
  SetClient(Caller::kClient);
  while (!g_exit_handlers.empty()) {
    const ExitHandler last = g_exit_handlers.back();
    g_exit_handlers.pop_back();
    last.plain != nullptr ? last.plain(last.argument) : last.with_status(status, last.argument);
  }
  exit(status);
}

}  // namespace fuzz
}  // namespace cmapsim
