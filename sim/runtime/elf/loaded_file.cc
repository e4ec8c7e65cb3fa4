#include "sim/runtime/elf/loaded_file.h"

#include <dlfcn.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <unwind.h>

#include <algorithm>
#include <array>
#include <climits>
#include <utility>

#include "sim/core/text.h"

// NOLINTNEXTLINE(bugprone-reserved-identifier): the ABI's function, for a module and an offset
extern "C" void* __tls_get_addr(const size_t* index);

namespace cmapsim {
inline namespace elf {
namespace {

template <typename T>
T* At(uintptr_t address) {
  return reinterpret_cast<T*>(address);  // NOLINT(performance-no-int-to-ptr): ELF has numbers
}

uintptr_t PageOfAddress(const void* address) {
  return reinterpret_cast<uintptr_t>(address) / kPageBytes * kPageBytes;
}

}  // namespace

template <typename Predicate>
std::optional<LoadedFile> LoadedFile::FindIf(Predicate is_wanted) {
  struct Search {
    Predicate& is_wanted;
    std::optional<LoadedFile> found;
  } search = {is_wanted, {}};
  dl_iterate_phdr(
      [](dl_phdr_info* info, size_t /*size*/, void* given) {
        Search& state = *static_cast<Search*>(given);
        if (const LoadedFile file(*info); state.is_wanted(file)) state.found = file;
        return state.found ? 1 : 0;
      },
      &search);
  return search.found;
}

std::vector<LoadedFile> LoadedFile::All() {
  std::vector<LoadedFile> files;
  static_cast<void>(FindIf([&files](const LoadedFile& file) {
    files.push_back(file);
    return false;
  }));
  return files;
}

LoadedFile LoadedFile::Program() {
  return *FindIf([](const LoadedFile& /*file*/) { return true; });
}

std::optional<LoadedFile> LoadedFile::Containing(const void* address) {
  return FindIf([address](const LoadedFile& file) { return file.Contains(address); });
}

std::optional<LoadedFile> LoadedFile::Named(std::string_view begin) {
  return FindIf([begin](const LoadedFile& file) { return file.IsNamed(begin); });
}

size_t LoadedFile::Count() {
  size_t count = 0;
  for (const link_map* file = _r_debug.r_map; file != nullptr; file = file->l_next) ++count;
  return count;
}

uint64_t LoadedFile::CountLoads() {
  const dl_phdr_info info = Program().info_;
  return info.dlpi_adds + info.dlpi_subs;
}

bool LoadedFile::IsInDynamicLinker(const void* address) {
  dl_phdr_info info = {};
  info.dlpi_addr = getauxval(AT_BASE);
  if (info.dlpi_addr == 0) return false;
  const auto& header = *At<const ElfW(Ehdr)>(info.dlpi_addr);
  info.dlpi_phdr = At<const ElfW(Phdr)>(info.dlpi_addr + header.e_phoff);
  info.dlpi_phnum = header.e_phnum;
  return LoadedFile(info).Contains(address);
}

std::string LoadedFile::AbsolutePath() const {
  std::array<char, PATH_MAX> directory = {};
  void* const handle = *path() == '/' ? nullptr : dlopen(path(), RTLD_LAZY | RTLD_NOLOAD);
  if (handle == nullptr || dlinfo(handle, RTLD_DI_ORIGIN, directory.data()) != 0) return path();
  return std::string(directory.data()).append("/").append(BaseNameOf(path()));
}

bool LoadedFile::IsNamed(std::string_view begin) const {
  return BaseNameOf(path()).starts_with(begin);
}

std::span<char> LoadedFile::Segment(const ElfW(Phdr) & header) const {
  return {At<char>(info_.dlpi_addr + header.p_vaddr), header.p_memsz};
}

std::span<char> LoadedFile::LastSegmentOfType(uint32_t type) const {
  std::span<char> last;
  for (const auto& header : std::span(info_.dlpi_phdr, info_.dlpi_phnum)) {
    if (header.p_type == type && (type != PT_LOAD || (header.p_flags & PF_W) != 0))
      last = Segment(header);
  }
  return last;
}

Memory LoadedFile::SegmentAt(const void* address) const {
  for (const auto& header : std::span(info_.dlpi_phdr, info_.dlpi_phnum)) {
    if (header.p_type == PT_LOAD && LiesIn(address, Segment(header))) return Segment(header);
  }
  return {};
}

std::vector<Memory> LoadedFile::WritablePages() const {
  const Memory fixed = LastSegmentOfType(PT_GNU_RELRO);
  std::vector<Memory> parts;
  for (const auto& header : std::span(info_.dlpi_phdr, info_.dlpi_phnum)) {
    if (header.p_type != PT_LOAD || (header.p_flags & PF_W) == 0) continue;
    const Memory segment = Segment(header);
    uintptr_t begin = PageOfAddress(segment.data());
    const uintptr_t end = PageOfAddress(segment.data() + segment.size() + kPageBytes - 1);
    if (PageOfAddress(fixed.data()) <= begin)
      begin = std::max(begin, PageOfAddress(fixed.data() + fixed.size()));
    if (begin < end) parts.emplace_back(At<char>(begin), end - begin);
  }
  return parts;
}

// The part that is read-only after relocation lies at the begin of a writable segment.
std::vector<Memory> LoadedFile::Data() const {
  const std::span<char> data = LastSegmentOfType(PT_LOAD);
  const std::span<char> fixed = LastSegmentOfType(PT_GNU_RELRO);
  char* const end = data.data() + data.size();
  std::vector<Memory> parts = {{std::clamp(fixed.data() + fixed.size(), data.data(), end), end}};
  constexpr size_t kReservedSlots = 3;
  const auto tags = DynamicTags();
  ExcludeRange(
      MemoryOf(At<void*>(tags[DT_PLTGOT]), kReservedSlots + tags[DT_PLTRELSZ] / sizeof(ElfW(Rela))),
      parts);
  return parts;
}

Memory LoadedFile::ThreadData() const {
  if (info_.dlpi_tls_modid == 0) return {};
  const std::array<size_t, 2> first = {info_.dlpi_tls_modid, 0};
  return {static_cast<char*>(__tls_get_addr(first.data())), LastSegmentOfType(PT_TLS).size()};
}

std::vector<Memory> LoadedFile::Constants() const {
  std::vector<Memory> parts;
  for (const auto& header : std::span(info_.dlpi_phdr, info_.dlpi_phnum)) {
    if (header.p_type == PT_LOAD && header.p_flags == PF_R) parts.push_back(Segment(header));
  }
  return parts;
}

std::vector<Memory> LoadedFile::Segments() const {
  std::vector<Memory> parts;
  for (const auto& header : std::span(info_.dlpi_phdr, info_.dlpi_phnum)) {
    if (header.p_type == PT_LOAD) parts.push_back(Segment(header).first(header.p_filesz));
  }
  return parts;
}

void LoadedFile::Overwrite(void** slot, void* function) const {
  const std::span<char> fixed = LastSegmentOfType(PT_GNU_RELRO);
  const uintptr_t page = PageOfAddress(slot);
  const bool is_protected =
      page >= PageOfAddress(fixed.data()) && page < PageOfAddress(fixed.data() + fixed.size());
  if (is_protected) mprotect(At<void>(page), kPageBytes, PROT_READ | PROT_WRITE);
  *slot = function;
  if (is_protected) mprotect(At<void>(page), kPageBytes, PROT_READ);
}

bool LoadedFile::DefinesVersions() const {
  const auto* entry = reinterpret_cast<const ElfW(Dyn)*>(LastSegmentOfType(PT_DYNAMIC).data());
  while (entry->d_tag != DT_NULL && entry->d_tag != DT_VERDEFNUM) ++entry;
  return entry->d_un.d_val > 1;  // the first version definition is only the file's name
}

std::array<uintptr_t, DT_NUM> LoadedFile::DynamicTags() const {
  std::array<uintptr_t, DT_NUM> tags = {};  // the dynamic linker has made the addresses absolute
  const auto* entry = reinterpret_cast<const ElfW(Dyn)*>(LastSegmentOfType(PT_DYNAMIC).data());
  for (; entry != nullptr && entry->d_tag != DT_NULL; ++entry) {
    if (entry->d_tag < DT_NUM) tags[static_cast<size_t>(entry->d_tag)] = entry->d_un.d_ptr;
  }
  return tags;
}

void LoadedFile::ForEachSlot(const std::function<void(const Slot&)>& take) const {
  const auto tags = DynamicTags();
  for (const auto& [table, size] : {std::pair(DT_JMPREL, DT_PLTRELSZ), {DT_RELA, DT_RELASZ}}) {
    for (const auto& one :
         std::span(At<ElfW(Rela)>(tags[table]), tags[size] / sizeof(ElfW(Rela)))) {
      const auto type = ELF64_R_TYPE(one.r_info);
      if (type != R_X86_64_JUMP_SLOT && type != R_X86_64_GLOB_DAT && type != R_X86_64_64) continue;
      const ElfW(Sym)& symbol = At<ElfW(Sym)>(tags[DT_SYMTAB])[ELF64_R_SYM(one.r_info)];
      take({.name = At<char>(tags[DT_STRTAB]) + symbol.st_name,
            .address = At<void*>(info_.dlpi_addr + one.r_offset),
            .is_imported = symbol.st_shndx == SHN_UNDEF,
            .is_called = type == R_X86_64_JUMP_SLOT ||
                         (type == R_X86_64_GLOB_DAT && ELF64_ST_TYPE(symbol.st_info) == STT_FUNC)});
    }
  }
}

std::set<std::string_view> LoadedFile::Imports() const {
  std::set<std::string_view> names;
  ForEachSlot([&names](const Slot& slot) {
    if (slot.is_imported) names.insert(slot.name);
  });
  return names;
}

bool LoadedFile::HasImportWithPrefix(std::string_view begin) const {
  return std::ranges::any_of(Imports(), [begin](auto name) { return name.starts_with(begin); });
}

void LoadedFile::Rebind(const Functions& functions, Calls calls) const {
  ForEachSlot([&](const Slot& slot) {
    if (calls == Calls::kImported && !slot.is_imported) return;
    if (const auto found = functions.find(slot.name); found != functions.end())
      Overwrite(slot.address, found->second);
  });
}

void LoadedFile::RebindEach(const std::function<void*(const char*, void*)>& rebind) const {
  ForEachSlot([&](const Slot& slot) {
    if (!slot.is_called || *slot.address == nullptr) return;
    if (void* const other = rebind(slot.name, *slot.address); other != *slot.address)
      Overwrite(slot.address, other);
  });
}

void LoadedFile::Replace(const void* function, void* other) const {
  for (char* const& word : WordsOf(LastSegmentOfType(PT_GNU_RELRO))) {
    if (word == function) Overwrite(reinterpret_cast<void**>(const_cast<char**>(&word)), other);
  }
}

bool IsCalledFrom(std::string_view library, std::string_view function) {
  struct Search {
    std::optional<LoadedFile> library;
    std::string_view function;
    bool found = false;
  } search = {LoadedFile::Named(library), function};
  const auto visit = [](_Unwind_Context* frame, void* given) {
    Search& state = *static_cast<Search*>(given);
    const void* const call = At<char>(_Unwind_GetIP(frame) - 1);
    Dl_info symbol = {};
    state.found = state.library->Contains(call) && dladdr(call, &symbol) != 0 &&
                  symbol.dli_sname != nullptr &&
                  std::string_view(symbol.dli_sname).starts_with(state.function);
    return state.found ? _URC_END_OF_STACK : _URC_NO_REASON;
  };
  if (search.library) _Unwind_Backtrace(visit, &search);
  return search.found;
}

}  // namespace elf
}  // namespace cmapsim
