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
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "testing/fuzz/memory/snapshot.h"

namespace cmapsim {
inline namespace fuzz {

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

  [[nodiscard]] const char* path() const { return info_.dlpi_name; }
  // This works also if the file was loaded by a relative path, and the directory has changed since.
  [[nodiscard]] std::string AbsolutePath() const;
  // Whether the name of the file, without its directory, begins like this.
  [[nodiscard]] bool IsNamed(std::string_view begin) const;
  [[nodiscard]] bool Contains(const void* address) const;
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
  // Overwrites each pointer to a function among the variables that are read-only after relocation.
  void Replace(const void* function, void* other) const;

 private:
  explicit LoadedFile(const dl_phdr_info& info) : info_(info) {}
  [[nodiscard]] std::span<char> Segment(const ElfW(Phdr) & header) const;
  // The last segment of this type. Empty if there is none.
  [[nodiscard]] std::span<char> LastSegmentOfType(uint32_t type) const;
  [[nodiscard]] std::array<uintptr_t, DT_NUM> DynamicTags() const;
  void ForEachSlot(Calls calls,
                   const std::function<void(const char* name, void** slot)>& take) const;
  void Overwrite(void** slot, void* function) const;

  dl_phdr_info info_;
};

}  // namespace fuzz
}  // namespace cmapsim
