#include "conformance/programs/runs/call_site.h"

#include <algorithm>
#include <array>
#include <set>
#include <span>

#include "conformance/search/findings/call_frames.h"
#include "sim/core/text.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace programs {
namespace {

// Tells whether a function of the C or C++ library only gets memory for the program: for a copy of
// a string, for operator new, or for a string that grows.
bool OnlyAllocates(std::string_view frame) {
  constexpr std::array<std::string_view, 6> kNames = {
      "strdup", "strndup", "asprintf", ":_Znwm", ":_Znam", ":_ZNSt7__cxx1112basic_stringI"};
  return std::ranges::any_of(kNames, [frame](auto name) { return frame.find(name) != frame.npos; });
}

}  // namespace

CallSite SiteOf(std::string_view stack) {
  CallSite site;
  while (!stack.empty()) {
    const std::string_view frame = TakeWord(stack);
    if (BeginsWithOneOf(frame, kSystemLibraries)) {
      site.calls_system |= site.innermost.empty() && !OnlyAllocates(frame);
      continue;
    }
    const bool library = BeginsWithOneOf(frame, kClientLibraries);
    if (!site.program.empty()) {
      site.from_library |= library;
      continue;
    }
    if (site.innermost.empty()) {
      site.innermost = frame;
      site.in_library = library;
    }
    if (!library) {
      site.program = frame;
      continue;
    }
    site.in_libcmap |= frame.starts_with("libcmap.so");
    // Record the outermost function, because functions of libcmap call each other.
    const size_t colon = frame.find(':');
    if (BeginsWithOneOf(frame, std::span(kClientLibraries).subspan(kFirstOfService)) &&
        colon != frame.npos) {
      site.function = frame.substr(colon + 1);
      if (site.inner.empty()) site.inner = site.function;
    }
  }
  return site;
}

bool IsInRuntime(const CallSite& site) {
  constexpr std::array<std::string_view, 14> kRuntimes = {
      "perl",    "libperl", "python", "libpython", "ruby", "libruby", "node",
      "libnode", "lua",     "liblua", "libstd",    "bash", "dash",    "sh"};
  const std::string_view frame = site.innermost;
  const std::string_view file = frame.substr(0, frame.find_first_of("+:-.0123456789"));
  return std::ranges::count(kRuntimes, file) > 0;
}

CallSite InjectionSite(const ProgramOutcome& run) {
  return run.injected.empty() ? CallSite() : SiteOf(run.injected.front());
}

std::string MissingFunction(const CallSite& site, const ProgramOutcome& run, int64_t line) {
  if (!site.in_libcmap || !site.function.empty()) return {};
  std::set<Op> running;
  for (const Call& call : run.history().calls) {
    if (call.op != Op::kDispatch && call.line < line && line <= call.end_line)
      running.insert(call.op);
  }
  return running.size() == 1 ? FunctionOf(*running.begin()) : "";
}

std::string FaultyFunctionIn(const ProgramOutcome& run) {
  const CallSite site = InjectionSite(run);
  if (!site.function.empty() || run.injections().empty()) return site.function;
  return MissingFunction(site, run, run.injections().front().line);
}

}  // namespace programs
}  // namespace cmapsim
