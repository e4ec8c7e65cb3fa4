// For tests that read manual pages, which other programs unpack and split.
#pragma once

#include <gtest/gtest.h>

#include <cstdio>
#include <string>

namespace cmapsim {
inline namespace spec {

// Returns what a shell command prints. The test fails if the command does.
inline std::string OutputOf(const std::string& command) {
  FILE* const pipe = popen(command.c_str(), "r");
  std::string text;
  for (int c = 0; pipe != nullptr && (c = std::fgetc(pipe)) != EOF;) text += static_cast<char>(c);
  EXPECT_TRUE(pipe != nullptr && pclose(pipe) == 0) << command;
  return text;
}

}  // namespace spec
}  // namespace cmapsim
