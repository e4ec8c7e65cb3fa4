#include "sim/host/process/called_imports.h"

#include <link.h>
#include <sys/mman.h>

#include <algorithm>
#include <array>
#include <span>
#include <utility>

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

void BindToStub(const char* name, void** slot) {
  constexpr uintptr_t kPage = 4096;
  const size_t stub = g_stub_names.size();
  if (stub == kImportStubs || *slot == nullptr) return;
  g_stub_names.emplace_back(name);
  mprotect(reinterpret_cast<char*>(slot) - reinterpret_cast<uintptr_t>(slot) % kPage, kPage,
           PROT_READ | PROT_WRITE);
  cmapsim_import_function[stub] =
      std::exchange(*slot, cmapsim_import_stubs + stub * kImportStubSize);
}

// NOLINTBEGIN(performance-no-int-to-ptr): ELF has numbers
void WatchImportsOf(const link_map& file, const std::vector<std::string>& names) {
  std::array<uintptr_t, DT_NUM> tags = {};  // the dynamic linker has made the addresses absolute
  for (const ElfW(Dyn)* entry = file.l_ld; entry->d_tag != DT_NULL; ++entry) {
    if (entry->d_tag < DT_NUM) tags[static_cast<size_t>(entry->d_tag)] = entry->d_un.d_ptr;
  }
  for (const auto& [table, size] : {std::pair(DT_JMPREL, DT_PLTRELSZ), {DT_RELA, DT_RELASZ}}) {
    for (const ElfW(Rela) & one :
         std::span(reinterpret_cast<ElfW(Rela)*>(tags[table]), tags[size] / sizeof(ElfW(Rela)))) {
      const auto& symbol = reinterpret_cast<ElfW(Sym)*>(tags[DT_SYMTAB])[ELF64_R_SYM(one.r_info)];
      const char* const name = reinterpret_cast<char*>(tags[DT_STRTAB]) + symbol.st_name;
      const auto type = ELF64_R_TYPE(one.r_info);
      const bool is_call = type == R_X86_64_JUMP_SLOT ||
                           (type == R_X86_64_GLOB_DAT && ELF64_ST_TYPE(symbol.st_info) == STT_FUNC);
      if (is_call && std::ranges::count(names, name) > 0)
        BindToStub(name, reinterpret_cast<void**>(file.l_addr + one.r_offset));
    }
  }
}
// NOLINTEND(performance-no-int-to-ptr)

}  // namespace

void WatchImports(const std::vector<std::string>& files, const std::vector<std::string>& names) {
  for (const link_map* file = _r_debug.r_map; file != nullptr; file = file->l_next) {
    if (std::ranges::count(files, file->l_name) > 0) WatchImportsOf(*file, names);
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
