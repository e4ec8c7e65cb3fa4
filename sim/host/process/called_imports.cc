#include "sim/host/process/called_imports.h"

#include <algorithm>
#include <utility>

#include "sim/runtime/elf/loaded_file.h"

namespace cmapsim {
inline namespace host {

// The assembly code below has the same two numbers.
constexpr size_t kImportStubs = 512;
constexpr size_t kImportStubSize = 16;

extern "C" {
[[gnu::visibility("hidden"), gnu::used]] bool cmapsim_import_called[kImportStubs];
[[gnu::visibility("hidden"), gnu::used]] void* cmapsim_import_function[kImportStubs];
[[gnu::visibility("hidden")]] extern char cmapsim_import_stubs[];
}

// A stub changes no register, and so fits a function with any parameters.
asm(R"(
  .pushsection .text
  .balign 16
cmapsim_import_stubs:
  .set .Lstub, 0
  .rept 512
  .balign 16
  movb $1, cmapsim_import_called + .Lstub(%rip)
  jmp *cmapsim_import_function + 8 * .Lstub(%rip)
  .set .Lstub, .Lstub + 1
  .endr
  .popsection
)");

namespace {

std::vector<std::string> g_stub_names;  // by stub; empty once it was reported

// Returns a stub that calls the function, or the function itself if no stub is left.
void* StubFor(const char* name, void* function) {
  const size_t stub = g_stub_names.size();
  if (stub == kImportStubs) return function;
  g_stub_names.emplace_back(name);
  cmapsim_import_function[stub] = function;
  return cmapsim_import_stubs + stub * kImportStubSize;
}

}  // namespace

void WatchImports(const std::vector<std::string>& files, const std::vector<std::string>& names) {
  for (const LoadedFile& file : LoadedFile::All()) {
    if (std::ranges::count(files, file.path()) == 0) continue;
    file.RebindEach([&names](const char* name, void* function) {
      return std::ranges::count(names, name) > 0 ? StubFor(name, function) : function;
    });
  }
}

std::string NewlyCalledImports() {
  std::string names;
  for (size_t i = 0; i < g_stub_names.size(); ++i) {
    if (cmapsim_import_called[i] && !g_stub_names[i].empty())
      names += " " + std::exchange(g_stub_names[i], {});
  }
  return names;
}

}  // namespace host
}  // namespace cmapsim
