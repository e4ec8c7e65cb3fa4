// Reads the header of an ELF file, also of one that libelf refuses, so that a message can say why.
#pragma once

#include <elf.h>

#include <optional>
#include <string_view>

namespace cmapsim {
inline namespace core {

// None: the bytes do not begin as an ELF file does. What is cut off reads as zero. For a 32-bit
// file, only e_ident, e_type and e_machine are right.
[[nodiscard]] inline std::optional<Elf64_Ehdr> ElfHeaderIn(std::string_view bytes) {
  if (!bytes.starts_with(ELFMAG)) return std::nullopt;
  Elf64_Ehdr header = {};
  bytes.copy(reinterpret_cast<char*>(&header), sizeof header);
  return header;
}

}  // namespace core
}  // namespace cmapsim
