#include "sim/core/shell.h"

#include <gtest/gtest.h>

#include "sim/core/process/process.h"

namespace cmapsim {
inline namespace core {
namespace {

TEST(ShellWord, IsReadUnchangedByTheShell) {
  for (const std::string text : {"plain/path-1.yaml", "a b", "it's", "$HOME", "`id`", "*", "~",
                                 "a\nb", "\\", "-x", "\"q\"", "(a)", "ä", "#x", "!", ""}) {
    EXPECT_EQ(OutputOf({"sh", "-c", "printf %s " + ShellWord(text)}), text);
  }
}

TEST(ShellWord, LeavesPlainWordsReadable) {
  EXPECT_EQ(ShellWord("--library=/lib/libcmap.so.4"), "--library=/lib/libcmap.so.4");
  EXPECT_EQ(ShellWord("a b"), "'a b'");
  EXPECT_EQ(ShellWord("it's"), "'it'\\''s'");
  EXPECT_EQ(ShellWord(""), "''");
}

}  // namespace
}  // namespace core
}  // namespace cmapsim
