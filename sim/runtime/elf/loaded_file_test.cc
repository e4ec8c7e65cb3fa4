#include "sim/runtime/elf/loaded_file.h"

#include <dlfcn.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <string_view>

#include "sim/runtime/elf/file_symbols.h"

extern "C" {
[[gnu::used]] int g_variable_of_elf_test = 1;
}

namespace cmapsim {
inline namespace elf {
namespace {

TEST(LoadedFile, FindsTheFileOfAnAddress) {
  const auto libc = LoadedFile::Containing(dlsym(RTLD_NEXT, "getppid"));
  ASSERT_TRUE(libc);
  EXPECT_TRUE(libc->IsNamed("libc.so"));
  EXPECT_EQ(LoadedFile::Named("libc.so")->base(), libc->base());
  EXPECT_TRUE(LoadedFile::Program().Contains(&g_variable_of_elf_test));
  const int on_stack = 0;
  EXPECT_FALSE(LoadedFile::Containing(&on_stack));
  EXPECT_EQ(LoadedFile::Count(), LoadedFile::All().size());
  EXPECT_TRUE(LoadedFile::IsInDynamicLinker(LoadedFile::Named("ld-linux")->headers()));
  EXPECT_FALSE(LoadedFile::IsInDynamicLinker(libc->headers()));
}

TEST(LoadedFile, HasItsVariablesInWritablePages) {
  const auto has = [](const void* address) {
    return std::ranges::any_of(LoadedFile::Program().WritablePages(),
                               [address](Memory pages) { return LiesIn(address, pages); });
  };
  EXPECT_TRUE(has(&g_variable_of_elf_test));
  EXPECT_FALSE(has("a constant"));
}

TEST(LoadedFile, RebindsAnImport) {
  const pid_t parent = getppid();
  void* before = nullptr;
  LoadedFile::Program().RebindEach([&before](std::string_view name, void* function) {
    if (name != "getppid") return function;
    before = function;
    return Address(+[] { return -7; });
  });
  EXPECT_EQ(getppid(), -7);
  LoadedFile::Program().Rebind({{"getppid", before}});
  EXPECT_EQ(getppid(), parent);
}

TEST(LoadedFile, KnowsWhichExportedFunctionCalls) {
  static bool is_called_from_qsort = false;
  int numbers[] = {2, 1};
  std::qsort(numbers, 2, sizeof(int), [](const void* /*one*/, const void* /*other*/) {
    is_called_from_qsort = IsCalledFrom("libc.so", "qsort");
    EXPECT_FALSE(IsCalledFrom("libm.so", "qsort"));
    return 0;
  });
  EXPECT_TRUE(is_called_from_qsort);
  EXPECT_FALSE(IsCalledFrom("libc.so", "qsort"));
}

TEST(FileSymbols, FindsAVariableThatIsNotExported) {
  const FileSymbols file(LoadedFile::Program());
  EXPECT_EQ(file.Variable("g_variable_of_elf_test").data(),
            MemoryOf(&g_variable_of_elf_test).data());
  EXPECT_TRUE(LiesIn(&g_variable_of_elf_test, file.Section(".data")));
  EXPECT_TRUE(file.Function("no_such_function").empty());
}

}  // namespace
}  // namespace elf
}  // namespace cmapsim
