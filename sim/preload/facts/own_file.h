// Finds in the program's own file (/proc/self/exe), or in one of its libraries, what
// the dynamic linker does not know.
//
//   const OwnFile file;
//   const std::span<char> code = file.Function("BeginWork");          // where it is loaded
//   const std::span<char> counters = file.Section("__sancov_cntrs");  // empty: it has none
#pragma once

#include <link.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string_view>
#include <vector>

namespace cmapsim {
inline namespace preload {

class OwnFile {
 public:
  using Filter = std::function<bool(std::string_view name)>;

  OwnFile();
  explicit OwnFile(const link_map* loaded);
  ~OwnFile();
  OwnFile(const OwnFile&) = delete;
  OwnFile& operator=(const OwnFile&) = delete;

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

}  // namespace preload
}  // namespace cmapsim
