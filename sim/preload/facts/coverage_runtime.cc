// Recognises the calls with which gcov and LLVM's profile runtime write a program's coverage. They
// are not the program's, so they are not counted, and no fault hits them.
//
// Each instrumented file has a copy of its runtime, which exports nothing. But each copy reads a
// variable of the environment before it writes. So other programs pay next to nothing.
#include <link.h>
#include <unwind.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <map>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/core/text.h"
#include "sim/injection/counted/world_client.h"
#include "sim/runtime/elf/file_symbols.h"

namespace cmapsim {
inline namespace preload {
namespace {

// The runtime of one instrumented file.
struct CoverageRuntime {
  std::vector<std::span<char>> functions;
  // A stripped file does not show which functions are the runtime's. All its code then counts as
  // the runtime while the process exits, which is when a runtime usually writes.
  std::span<char> code_at_exit = {};
};

constinit bool g_has_coverage = false;

// By the addresses of their files.
std::map<uint64_t, CoverageRuntime>& CoverageRuntimes() {
  static auto* const runtimes = new std::map<uint64_t, CoverageRuntime>;
  return *runtimes;
}

bool IsOfCoverageRuntime(std::string_view function) {
  // Exclude __gcov_fork, because the compiler substitutes it for the program's own call of fork.
  if (function == "__gcov_fork") return false;
  constexpr std::string_view kPrefixes[] = {"__gcov_", "__llvm_gcov_", "llvm_gcda_", "llvm_gcov_",
                                            "__llvm_profile_"};
  return BeginsWithOneOf(function, kPrefixes);
}

bool IsInCoverageRuntime(const char* address) {
  const auto has_it = [address](std::span<char> code) {
    return address > code.data() && address <= code.data() + code.size();
  };
  return std::ranges::any_of(CoverageRuntimes(), [&](const auto& entry) {
    return std::ranges::any_of(entry.second.functions, has_it) ||
           (g_process_exits && has_it(entry.second.code_at_exit));
  });
}

void RecordRuntimeInFile(const LoadedFile& loaded, bool surely_has_one) {
  const HarnessScope harness;
  const UntimedCalls unnoticed;
  const int error = errno;
  const FileSymbols file(loaded);
  CoverageRuntime runtime = {file.Functions(&IsOfCoverageRuntime)};
  if (surely_has_one && runtime.functions.empty()) runtime.code_at_exit = file.Section(".text");
  if (surely_has_one || !runtime.functions.empty()) {
    CoverageRuntimes()[loaded.base()] = std::move(runtime);
    g_has_coverage = true;
  }
  errno = error;
}

// The runtime in a file that dlopen(3) loads may allocate before it reads its variable.
void ScanNewlyLoadedFiles() {
  static size_t seen = 0;  // the number of loaded files at the previous call
  const size_t count = LoadedFile::Count();
  const size_t earlier = std::exchange(seen, count);
  if (earlier == 0 || count <= earlier) return;
  const HarnessScope harness;
  const UntimedCalls unnoticed;
  // LoadedFile::All would allocate, but the caller may be a sanitizer's malloc that holds its lock.
  size_t index = 0;
  for (const link_map* file = _r_debug.r_map; file != nullptr; file = file->l_next) {
    if (index++ < earlier) continue;
    if (const auto loaded = LoadedFile::Containing(file->l_ld))
      RecordRuntimeInFile(*loaded, /*surely_has_one=*/false);
  }
}

bool IsCoverageRuntimeOnStack() {
  ScanNewlyLoadedFiles();
  if (!g_has_coverage) return false;
  struct Search {
    int frames_left = 24;  // enough for this library, the C library and the runtime
    bool found = false;
  } search;
  const HarnessScope harness;
  _Unwind_Backtrace(
      [](_Unwind_Context* context, void* given) {
        Search& state = *static_cast<Search*>(given);
        state.found = IsInCoverageRuntime(reinterpret_cast<const char*>(_Unwind_GetIP(context)));
        return state.found || --state.frames_left == 0 ? _URC_END_OF_STACK : _URC_NO_REASON;
      },
      &search);
  return search.found;
}

void RecordCoverageRuntime(const void* caller) {
  const HarnessScope harness;
  const auto loaded = LoadedFile::Containing(caller);
  if (loaded && !CoverageRuntimes().contains(loaded->base()))
    RecordRuntimeInFile(*loaded, /*surely_has_one=*/true);
}

[[gnu::constructor]] void OfferToWorldClient() {
  ScanNewlyLoadedFiles();  // counts the first files, since a plugin may make the first counted call
  g_coverage_runtime_calls = &IsCoverageRuntimeOnStack;
}

}  // namespace
}  // namespace preload
}  // namespace cmapsim

// secure_getenv differs only for programs with more rights than their caller, which load no
// preloaded library.
extern "C" char* getenv(const char* name) noexcept {
  const std::string_view variable = name;
  if (variable == "GCOV_PREFIX" || variable == "LLVM_PROFILE_FILE")
    cmapsim::RecordCoverageRuntime(__builtin_return_address(0));
  return secure_getenv(name);
}
