// Compares the imports of libraries with the table of calls. The installed libraries have all their
// rows, a missing row is reported, and damaged files do no harm.
#include "sim/host/process/imports.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/process/files.h"

namespace cmapsim {
inline namespace host {
namespace {

constexpr char kDirectory[] = "../system/lib/x86_64-linux-gnu/";
constexpr char kCallsWithoutRow[] = "sim/host/imports_test_library.so";

TEST(ImportsTest, TheInstalledLibrariesHaveAllTheirRows) {
  std::vector<std::string> files;
  for (const char* name : {"libcmap.so.4", "libqb.so.100", "libcorosync_common.so.4"}) {
    const std::string path = std::string(kDirectory) + name;
    if (!std::filesystem::exists(path)) GTEST_SKIP() << path << " is not installed";
    files.push_back(path);
  }
  const auto missing = UnknownImports(files);
  ASSERT_TRUE(missing.has_value()) << missing.error();
  for (const UnknownImport& one : *missing) ADD_FAILURE() << one.file << " " << one.symbol;
}

TEST(ImportsTest, OnlyACallWithoutARowIsReported) {
  auto missing = UnknownImports({kCallsWithoutRow});
  ASSERT_TRUE(missing.has_value()) << missing.error();
  // Ignore ASan's imports, because clang links a part of its sanitizer into each library.
  std::erase_if(*missing, [](const auto& one) { return one.symbol.starts_with("__asan_"); });
  ASSERT_EQ(missing->size(), 1U);
  EXPECT_EQ((*missing)[0].symbol, "process_vm_readv");
  EXPECT_EQ((*missing)[0].file, kCallsWithoutRow);
}

TEST(ImportsTest, RowsAndHarmlessFunctionsAreKnown) {
  for (const char* name : {"__recv_chk", "__read_chk", "__poll_chk", "__ppoll_chk", "__open64_2",
                           "__recvfrom_chk", "__xstat", "__syslog_chk", "umask", "strlen"}) {
    EXPECT_TRUE(IsKnownImport(name)) << name;
  }
  for (const char* name : {"", "qb_ipcc_connect"}) EXPECT_FALSE(IsKnownImport(name)) << name;
}

TEST(ImportsTest, AFileThatIsNotElfIsAnError) {
  EXPECT_FALSE(ParseDynamicSymbols("").has_value());
  EXPECT_FALSE(ParseDynamicSymbols("#!/bin/sh\n").has_value());
  EXPECT_FALSE(ReadDynamicSymbols("/no/such/file").has_value());
}

TEST(ImportsTest, ALibraryHasASonameAndSymbolVersions) {
  const std::string path = std::string(kDirectory) + "libcmap.so.4";
  if (!std::filesystem::exists(path)) GTEST_SKIP() << path << " is not installed";
  const auto symbols = ReadDynamicSymbols(path);
  ASSERT_TRUE(symbols.has_value()) << symbols.error();
  EXPECT_EQ(symbols->soname, "libcmap.so.4");
  EXPECT_EQ(symbols->versions, std::vector<std::string>{"COROSYNC_CMAP_1.0"});
  ASSERT_EQ(symbols->versions_of_exports.size(), symbols->exports.size());
  const auto at = std::find(symbols->exports.begin(), symbols->exports.end(), "cmap_initialize");
  ASSERT_NE(at, symbols->exports.end());
  EXPECT_EQ(symbols->versions_of_exports[static_cast<size_t>(at - symbols->exports.begin())],
            "COROSYNC_CMAP_1.0");
}

TEST(ImportsTest, DamagedFilesDoNoHarm) {
  const std::string whole = ReadWhole(kCallsWithoutRow).value_or("");
  ASSERT_TRUE(ParseDynamicSymbols(whole).has_value());
  for (size_t size = 0; size < whole.size(); size += 97) {
    const auto parsed = ParseDynamicSymbols(std::string_view(whole).substr(0, size));
    // A short prefix must be refused, because the section headers are at the end of the file.
    EXPECT_FALSE(size < whole.size() / 4 && parsed.has_value()) << size;
  }
  // Changes each byte of the ELF header and of the section headers, one at a time.
  const size_t tail = whole.size() - 2000;
  for (size_t at = 0; at < whole.size(); at = at == 63 ? tail : at + 1) {
    for (const int change : {0xff, 0x80, 0x01}) {
      std::string bytes = whole;
      bytes[at] = static_cast<char>(bytes[at] ^ change);
      static_cast<void>(ParseDynamicSymbols(bytes));
    }
  }
}

}  // namespace
}  // namespace host
}  // namespace cmapsim
