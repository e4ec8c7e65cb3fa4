// Compares what a library imports with the table of interposed calls (interposed.inc). A call
// without a row would reach the real host unseen.
//
//   for (const UnknownImport& m : *UnknownImports({"libcmap.so.4", "libqb.so.100"}))
//     std::cerr << m.file << " calls " << m.symbol << ", which reaches the real host";
//
// An import is known if the table has a row for it, if one of the files defines it, or if it is on
// the list of harmless functions (imports.cc). Those touch no descriptor, memory mapping, time,
// process, signal or thread. Every other name is reported as missing. A file that is not ELF is an
// error, not a crash.
#pragma once

#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

namespace cmapsim {
inline namespace host {

// What an ELF file imports and exports, according to its dynamic symbol table.
struct DynamicSymbols {
  std::vector<std::string> imports;  // undefined functions and data, in the file's order
  std::vector<std::string> exports;
  std::string soname = {};  // empty: it has none
  // Symbol versions that the file defines, beside its own name: "COROSYNC_CMAP_1.0".
  std::vector<std::string> versions = {};
  // One for each export, in the same order. Empty: the symbol has no version.
  std::vector<std::string> versions_of_exports = {};
};

// Reads an ELF file's bytes (64 bits, x86-64). The error says what is wrong with the bytes.
[[nodiscard]] tl::expected<DynamicSymbols, std::string> ParseDynamicSymbols(std::string_view bytes);
// Reads the ELF file at `path`, and returns its imports and exports.
[[nodiscard]] tl::expected<DynamicSymbols, std::string> ReadDynamicSymbols(const std::string& path);

// Whether the function is a row of interposed.inc or passing.inc, or is harmless.
[[nodiscard]] bool IsKnownImport(std::string_view symbol);

// An import of `file` that is neither interposed nor known to be harmless.
struct UnknownImport {
  std::string file;
  std::string symbol;
};

// Returns the unknown imports of a library and of those that it needs. An error names the file.
[[nodiscard]] tl::expected<std::vector<UnknownImport>, std::string> UnknownImports(
    const std::vector<std::string>& files);

}  // namespace host
}  // namespace cmapsim
