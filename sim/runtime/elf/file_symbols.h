// Reads a loaded file from the disk, to find the symbols and sections that the dynamic linker does
// not know.
//
//   const FileSymbols file(LoadedFile::Program());
//   const std::span<char> code = file.Function("BeginWork");          // where it is loaded
//   const std::span<char> counters = file.Section("__sancov_cntrs");  // empty: it has none
#pragma once

#include <elf.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string_view>
#include <vector>

#include "sim/runtime/elf/loaded_file.h"

namespace cmapsim {
inline namespace elf {

class FileSymbols {
 public:
  using Filter = std::function<bool(std::string_view name)>;

  explicit FileSymbols(const LoadedFile& loaded);
  ~FileSymbols();
  FileSymbols(const FileSymbols&) = delete;
  FileSymbols& operator=(const FileSymbols&) = delete;

  // Also finds functions that are not exported, unless the program is stripped.
  [[nodiscard]] std::span<char> Function(std::string_view name) const;
  [[nodiscard]] std::vector<std::span<char>> Functions(const Filter& is_wanted) const {
    return Symbols(STT_FUNC, is_wanted);
  }
  [[nodiscard]] std::vector<std::span<char>> Variables(const Filter& is_wanted) const {
    return Symbols(STT_OBJECT, is_wanted);
  }
  // The first variable whose name begins like this. An optimiser may have added to the name.
  [[nodiscard]] std::span<char> Variable(std::string_view begin) const;
  [[nodiscard]] std::span<char> Section(std::string_view name) const;

 private:
  [[nodiscard]] std::vector<std::span<char>> Symbols(int type, const Filter& is_wanted) const;
  [[nodiscard]] std::span<const Elf64_Shdr> Sections() const;
  [[nodiscard]] std::span<char> Loaded(uint64_t address, uint64_t size) const;

  const char* file_ = nullptr;  // null: it cannot be read
  size_t size_ = 0;
  uint64_t base_ = 0;  // where it is loaded
};

// Overwrites the machine code at `at` with `bytes`, although its pages are write-protected.
void WriteCode(char* at, std::string_view bytes);

}  // namespace elf
}  // namespace cmapsim
