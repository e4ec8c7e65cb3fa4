#include "conformance/search/findings/call_frames.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace search {

namespace {

// Without debugging information, the name of a Rust function stays mangled. Such a name begins with
// the crate that defines the function.
bool IsOfRustsLibrary(std::string_view function) {
  if (function.starts_with("_$LT$")) function.remove_prefix(sizeof "_$LT$" - 1);
  constexpr std::string_view kCrates[] = {"std..", "core..", "alloc..",   "3std",
                                          "4core", "5alloc", "7___rustc", "11panic_abort"};
  if (function.starts_with("_R")) function.remove_prefix(function.find('_', 1) + 1);
  return BeginsWithOneOf(function, kCrates);
}

}  // namespace

// The module alone does not decide this: with static linking, C++ templates, Rust and Go, code of
// the language's library is in the program's own file. So sources and function names count too.
bool IsRuntimeFrame(const CallFrame& frame) {
  constexpr std::string_view kSources[] = {"/usr/include/", "/rustc/", "/usr/src/rustc"};
  constexpr std::string_view kFunctions[] = {
      "__rust",   "__libc",     "std::",   "core::",           "runtime.",
      "syscall.", "rust_panic", "alloc::", "rust_begin_unwind"};
  constexpr std::string_view kWhole[] = {"abort", "raise", "gsignal", "pthread_kill", "exit"};
  // A reserved name marks a runtime frame only without a source file: users write such names too.
  constexpr std::string_view kReserved[] = {"__", "_start"};
  if (frame.source.empty() && BeginsWithOneOf(frame.function, kReserved)) return true;
  return IsSystemLibrary(BaseNameOf(frame.module)) || IsOfRustsLibrary(frame.function) ||
         BeginsWithOneOf(frame.source, kSources) || BeginsWithOneOf(frame.function, kFunctions) ||
         std::ranges::count(kWhole, frame.function) != 0;
}

namespace {

std::string OffsetOf(const CallFrame& frame) {
  return fmt::format("{}+{:#x}", BaseNameOf(frame.module), frame.offset);
}

std::string SourceOf(const CallFrame& frame) {
  if (frame.source.empty()) return frame.function;
  return frame.function + (frame.function.empty() ? "at " : " at ") +
         std::string(BaseNameOf(frame.source)) + ":" + std::to_string(frame.line);
}

std::string TextOf(const CallFrame& frame) {
  const std::string source = SourceOf(frame);
  return source.empty() ? OffsetOf(frame) : source + " (" + OffsetOf(frame) + ")";
}

}  // namespace

bool IsSystemLibrary(std::string_view file_name) {
  return BeginsWithOneOf(file_name, kSystemLibraries);
}

std::string ShortNameOf(std::string_view function) {
  constexpr std::string_view kUnnamed = "(anonymous namespace)::";
  constexpr size_t kHashOfRust = sizeof "::h0123456789abcdef" - 1;
  std::string name(function);
  for (const char* const suffix :
       {" [clone", ".isra", ".part.", ".constprop", ".cold", ".lto_priv", ".llvm."})
    name.resize(std::min(name.find(suffix), name.size()));
  for (size_t at = name.find(kUnnamed); at != name.npos; at = name.find(kUnnamed))
    name.erase(at, kUnnamed.size());
  if (name.ends_with(") const")) name.resize(name.rfind(' '));
  if (const size_t hash = name.rfind("::h");
      hash != name.npos && name.size() - hash == kHashOfRust &&
      name.find_first_not_of("0123456789abcdef", hash + 3) == name.npos) {
    name.resize(hash);
  }
  if (!name.ends_with(')') || name == "operator()") return name;
  for (size_t depth = 0, at = name.size(); at-- > 0;) {
    if (name[at] == ')') ++depth;
    if (name[at] == '(' && --depth == 0) return name.substr(0, at);
  }
  return name;
}

const CallFrame* CallStack::OwnFrame() const {
  const CallFrame* of_library = nullptr;
  for (const CallFrame& frame : frames) {
    const std::string file(BaseNameOf(frame.module));
    if (IsRuntimeFrame(frame) || BeginsWithOneOf(file, kClientLibraries)) continue;
    // A shared library with line numbers is probably the user's own. A library without line numbers
    // is chosen only if there is no better frame.
    if (!frame.source.empty() || file.find(".so") == file.npos) return &frame;
    if (of_library == nullptr) of_library = &frame;
  }
  return of_library;
}

std::string CallStack::Function() const {
  const auto frame = std::ranges::find_if(frames, [](const CallFrame& one) {
    // Every lambda is named operator(), so that name identifies no function.
    return !IsRuntimeFrame(one) && one.function != "operator()";
  });
  return frame == frames.end() || has_left_main ? "" : frame->function;
}

std::string PlaceOf(const CallStack& stack) {
  const CallFrame* const own = stack.OwnFrame();
  return own == nullptr ? "" : PlaceOf(*own);
}

std::string PlaceOf(const CallFrame& frame) {
  return frame.source.empty() ? TextOf(frame) : SourceOf(frame);
}

std::vector<std::string> LinesOf(const CallStack& stack) {
  constexpr size_t kMostFrames = 24;
  std::vector<std::string> lines;
  for (const CallFrame& frame : stack.frames) {
    if (lines.size() == kMostFrames) break;
    lines.push_back((stack.has_left_main ? "after returning from " : "in ") + TextOf(frame));
  }
  if (!stack.advice.empty()) lines.push_back(stack.advice);
  return lines;
}

}  // namespace search
}  // namespace cmapsim
