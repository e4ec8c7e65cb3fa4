// Reads from a call stack (sim/preload/facts/call_stack.h) where in a program something happened.
//
//   const CallSite site = SiteOf("libqb.so.0+0xd7c2 libcmap.so.4:cmap_get app+0x31f0 app:main");
//   site.function == "cmap_get"      // what the program called
//   site.inner == "cmap_get"         // the innermost function of libcmap, often the same
//   site.program == "app+0x31f0"     // where the program called it
//   site.in_library                  // `innermost` belongs to a client library
#pragma once

#include <string>
#include <string_view>

#include "conformance/programs/runs/outcome.h"

namespace cmapsim {
inline namespace programs {

// The frames of a call stack that matter: which library function the program called, and where.
struct CallSite {
  std::string function;
  std::string inner;
  std::string program;
  std::string innermost;  // the innermost frame outside the C library
  bool in_library = false;
  bool in_libcmap = false;  // the program called libcmap, even if `function` is empty
  // `innermost` had called a function of the C or C++ library that does more than allocate.
  bool calls_system = false;
  bool from_library = false;  // a library had called the program: in a callback or a signal handler
};

[[nodiscard]] CallSite SiteOf(std::string_view stack);
// Tells whether the place is in an interpreter or in the runtime library of a language.
[[nodiscard]] bool IsInRuntime(const CallSite& site);
// Returns where the first fault was injected.
[[nodiscard]] CallSite InjectionSite(const ProgramOutcome& run);

// A call stack lacks a function of libcmap that ends with a jump, as cmap_get does. For such a
// site, returns the function that runs at this line of the trace. Empty: the site is of another
// kind, or threads are in different functions.
[[nodiscard]] std::string MissingFunction(const CallSite& site, const ProgramOutcome& run,
                                          int64_t line);
// Returns the function into which the first fault was injected. Empty: none is known.
[[nodiscard]] std::string FaultyFunctionIn(const ProgramOutcome& run);

}  // namespace programs
}  // namespace cmapsim
