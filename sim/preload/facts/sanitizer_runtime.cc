// Recognises the calls that a sanitizer makes for itself: UBSan tests a pointer by writing it into
// a pipe, and a symbolizer maps files or starts a process. A fault in such a call would cause a
// false report, and what it leaves open is no leak of the program.
#include "sim/preload/facts/sanitizer_runtime.h"

#include <dlfcn.h>
#include <unwind.h>

#include <algorithm>
#include <initializer_list>
#include <string_view>
#include <vector>

#include "sim/core/text.h"
#include "sim/injection/counted/world_client.h"
#include "sim/runtime/elf/file_symbols.h"

// All sanitizers have this function.
extern "C" [[gnu::weak]] void __sanitizer_set_report_path(const char* path);

namespace cmapsim {
inline namespace preload {
namespace {

// clang links a sanitizer into the program, where only names tell its functions apart.
class LinkedFunctions {
 public:
  LinkedFunctions(std::initializer_list<std::string_view> prefixes)
      : code_(FileSymbols(LoadedFile::Program()).Functions([prefixes](std::string_view name) {
          return BeginsWithOneOf(name, prefixes);
        })) {}

  [[nodiscard]] bool Contain(const char* address) const {
    return std::ranges::any_of(code_, [address](Memory code) { return LiesIn(address, code); });
  }

 private:
  std::vector<Memory> code_;
};

bool IsInternalToLinkedSanitizer(const char* address) {
  static const auto* const functions = new LinkedFunctions{"_ZN11__sanitizer"};
  return functions->Contain(address);
}

bool IsInSanitizerLibrary(const char* address) {
  constexpr std::string_view kNames[] = {"libasan.", "liblsan.", "libtsan.", "libubsan.",
                                         "libclang_rt."};
  Dl_info file = {};
  return dladdr(address, &file) != 0 && BeginsWithOneOf(BaseNameOf(file.dli_fname), kNames);
}

bool IsSanitizerOnStack() {
  // The program's own call passes through an interceptor, which has up to this many frames.
  constexpr int kFramesOfInterceptor = 2;
  struct Search {
    int frames_left = 7;
    int in_library = 0;  // consecutive frames
    bool found = false;
  } search;
  const HarnessScope harness;
  const UntimedCalls unnoticed;
  _Unwind_Backtrace(
      [](_Unwind_Context* context, void* given) {
        Search& state = *static_cast<Search*>(given);
        const auto* const address = reinterpret_cast<const char*>(_Unwind_GetIP(context) - 1);
        state.in_library = IsInSanitizerLibrary(address) ? state.in_library + 1 : 0;
        state.found =
            state.in_library > kFramesOfInterceptor || IsInternalToLinkedSanitizer(address);
        return state.found || --state.frames_left == 0 ? _URC_END_OF_STACK : _URC_NO_REASON;
      },
      &search);
  return search.found;
}

[[gnu::constructor]] void OfferSanitizerCheck() {
  if (&__sanitizer_set_report_path != nullptr) g_sanitizer_calls = &IsSanitizerOnStack;
}

}  // namespace

bool IsInSanitizer(const char* instruction) {
  if (g_sanitizer_calls == nullptr) return IsInSanitizerLibrary(instruction);
  static const auto* const interceptors = new LinkedFunctions{"__interceptor_", "___interceptor_"};
  return IsInSanitizerLibrary(instruction) || interceptors->Contain(instruction) ||
         IsInternalToLinkedSanitizer(instruction);
}

}  // namespace preload
}  // namespace cmapsim
