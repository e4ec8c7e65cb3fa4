#include "sim/core/shell.h"

#include <gtest/gtest.h>

#include <cstdio>

namespace cmapsim {
inline namespace core {
namespace {

std::string ReadByShell(const std::string& word) {
  FILE* shell = popen(("printf %s " + word).c_str(), "r");
  std::string text;
  for (int c = std::fgetc(shell); c != EOF; c = std::fgetc(shell)) text += static_cast<char>(c);
  pclose(shell);
  return text;
}

TEST(ShellWord, IsReadUnchangedByTheShell) {
  for (const std::string text : {"plain/path-1.yaml", "a b", "it's", "$HOME", "`id`", "*", "~",
                                 "a\nb", "\\", "-x", "\"q\"", "(a)", "ä", "#x", "!"}) {
    EXPECT_EQ(ReadByShell(ShellWord(text)), text);
  }
  EXPECT_EQ(ReadByShell(ShellWord("")), "");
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
