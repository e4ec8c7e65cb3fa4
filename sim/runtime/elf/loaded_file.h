// The program and its shared libraries, as they lie in memory.
//
//   for (const LoadedFile& file : LoadedFile::All())
//     if (file.IsNamed("libqb.so")) file.Rebind({{"malloc", Address(&OwnMalloc)}});
//
// Rebinding gives one file another function in place of one that it imports. Unlike a definition of
// the same name, it does not depend on the order of the libraries, and it leaves the others alone.
#pragma once

#include <link.h>

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/runtime/elf/memory_ranges.h"

namespace cmapsim {
inline namespace elf {

using Functions = std::map<std::string_view, void*>;  // by name

// Casts a pointer to a function to void*.
template <typename Function>
[[nodiscard]] void* Address(Function* function) {
  return reinterpret_cast<void*>(function);
}

// One ELF file that is loaded into this process: the program or a shared library.
class LoadedFile {
 public:
  [[nodiscard]] static std::vector<LoadedFile> All();
  [[nodiscard]] static LoadedFile Program();
  // These four allocate nothing.
  [[nodiscard]] static std::optional<LoadedFile> Containing(const void* address);
  [[nodiscard]] static std::optional<LoadedFile> Named(std::string_view begin);
  // The size of All. It takes no lock, so each interposed call may ask.
  [[nodiscard]] static size_t Count();
  // How often the dynamic linker has loaded or unloaded a file.
  [[nodiscard]] static uint64_t CountLoads();
  // Takes no lock, so malloc may ask.
  [[nodiscard]] static bool IsInDynamicLinker(const void* address);

  // Empty for the program.
  [[nodiscard]] const char* path() const { return info_.dlpi_name; }
  // This works also if the file was loaded by a relative path, and the directory has changed since.
  [[nodiscard]] std::string AbsolutePath() const;
  // Whether the name of the file, without its directory, begins like this.
  [[nodiscard]] bool IsNamed(std::string_view begin) const;
  // What the dynamic linker has added to the addresses in the file.
  [[nodiscard]] uintptr_t base() const { return info_.dlpi_addr; }
  // An address that the file has, and that tells it from all other loaded files.
  [[nodiscard]] const void* headers() const { return info_.dlpi_phdr; }
  [[nodiscard]] bool Contains(const void* address) const { return !SegmentAt(address).empty(); }
  // The segment of code or data that has this address. Empty if there is none.
  [[nodiscard]] Memory SegmentAt(const void* address) const;
  // The whole pages that stay writable after relocation.
  [[nodiscard]] std::vector<Memory> WritablePages() const;
  // Whether the file exports versioned symbols. Those replace no function of another file.
  [[nodiscard]] bool DefinesVersions() const;
  // Its variables, without the table in which the dynamic linker notes the functions that it has
  // found.
  [[nodiscard]] std::vector<Memory> Data() const;
  // This thread's share of its thread_local variables. That of a module is allocated on demand.
  [[nodiscard]] Memory ThreadData() const;
  // The segments that are neither code nor variables.
  [[nodiscard]] std::vector<Memory> Constants() const;
  // What is loaded from the file, of any segment.
  [[nodiscard]] std::vector<Memory> Segments() const;
  [[nodiscard]] std::set<std::string_view> Imports() const;
  // Whether the name of an import begins like this.
  [[nodiscard]] bool HasImportWithPrefix(std::string_view begin) const;
  enum class Calls : uint8_t { kImported, kOwnToo };
  void Rebind(const Functions& functions, Calls calls = Calls::kImported) const;
  // Passes the name and the address of each function that the file calls through the dynamic
  // linker. The file then calls the function that `rebind` returns.
  void RebindEach(const std::function<void*(const char* name, void* function)>& rebind) const;
  // Overwrites each pointer to a function among the variables that are read-only after relocation.
  void Replace(const void* function, void* other) const;

 private:
  explicit LoadedFile(const dl_phdr_info& info) : info_(info) {}
  template <typename Predicate>
  [[nodiscard]] static std::optional<LoadedFile> FindIf(Predicate is_wanted);
  [[nodiscard]] std::span<char> Segment(const ElfW(Phdr) & header) const;
  // The last segment of this type. Empty if there is none.
  [[nodiscard]] std::span<char> LastSegmentOfType(uint32_t type) const;
  [[nodiscard]] std::array<uintptr_t, DT_NUM> DynamicTags() const;
  struct Slot {
    const char* name;
    void** address;
    bool is_imported;
    bool is_called;  // otherwise it is the address of a variable, or initialises one
  };
  void ForEachSlot(const std::function<void(const Slot&)>& take) const;
  void Overwrite(void** slot, void* function) const;

  dl_phdr_info info_;
};

// Whether the calling thread is inside an exported function of the library. Both names are
// prefixes. It unwinds the stack, which takes microseconds.
[[nodiscard]] bool IsCalledFrom(std::string_view library, std::string_view function);

}  // namespace elf
}  // namespace cmapsim
