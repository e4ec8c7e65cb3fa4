#include "conformance/cluster/judge/missing_program.h"

#include <gtest/gtest.h>

namespace cmapsim {
inline namespace cluster {
namespace {

using enum FailureHandling;

std::string NameIn(std::string_view message) {
  return MissingProgramIn(message).value_or(MissingProgram{"nothing"}).name;
}

// `script`: the text of bin/w.sh, which ./outer.sh starts.
FailureHandling Of(std::string_view command, std::string_view message = "sh: 1: x: not found",
                   const std::string& script = "") {
  return HandlingOf(MissingProgramIn(message).value(), command, [&](const std::string& path) {
    if (path == "./outer.sh") return std::optional<std::string>("bin/w.sh; y");
    return path == "bin/w.sh" ? std::optional(script) : std::nullopt;
  });
}

FailureHandling HandlingOfErrorInLine2(const std::string& script,
                                       std::string_view command = "bin/w.sh") {
  return Of(command, "bin/w.sh: 2: x: not found", script);
}

TEST(MissingProgram, IsNamedByShellsAndTools) {
  for (const char* message :
       {"sh: 1: x: not found", "sh: 1: exec: x: not found", "./w.sh: line 7: x: command not found",
        "bash: line 1: x: cannot execute: required file not found", "sh: 1: x: Permission denied",
        "sh: 0: cannot open x: No such file", "env: 'x': No such file or directory",
        "nohup: failed to run command \u2018x\u2019: No such file or directory",
        "setsid: failed to execute x: No such file or directory"}) {
    EXPECT_EQ(NameIn(message), "x") << message;
  }
  for (const char* message :
       {"x: not found", "cat: x: No such file or directory", "bash: line 1: type: x: not found",
        "sh: 1: cannot create x: Permission denied", "sh: 1: cannot open x: No such file"}) {
    EXPECT_EQ(NameIn(message), "nothing") << message;
  }
}

TEST(MissingProgram, IsNotProvidedFor) {
  for (const char* command :
       {"x | cat", "x >log 2>&1; y", "x & y || z", "y || x", "y || z; x", "if y; then x; fi; z",
        "command -v x || echo no; x", "until x; do y; done", "A=1 nohup x &", "P=x; $P; y",
        "sh -c 'x; y' &", "f() { x; }; f", "x 'a || b'; y", "x # || y", "x 2>/dev/null; y",
        "echo \"$(x)\"", "! y; x", "case a in a) x;; esac"}) {
    EXPECT_EQ(Of(command), kNone) << command;
  }
}

TEST(MissingProgram, IsProvidedFor) {
  for (const char* command :
       {"x || y", "x | y || z", "x && y || z", "if x; then y; fi",
        "if y; then :; elif x; then :; fi", "! x", "x; [ $? = 127 ]", "(x; y) || z", "a=$(x) || y",
        "a=`x` || y", "x 'a;b' || y", "x a \\\n || y", "f() { x; }; if f; then y; fi",
        "sh -c 'if x; then y; fi'", "if [ -n \"$(x)\" ]; then y; fi", "x >&2 || y"}) {
    EXPECT_EQ(Of(command), kTested) << command;
  }
  EXPECT_EQ(Of("x && y; z"), kUnclear);
  EXPECT_EQ(Of("$DAEMON"), kUnrelated);
  EXPECT_EQ(Of("bash -c 'y <x'", "bash: line 1: x: No such file or directory"), kUnrelated);
}

TEST(MissingProgram, IsLookedUpInTheScriptsOfTheCommand) {
  EXPECT_EQ(HandlingOfErrorInLine2("x || y\nx\n"), kNone);
  EXPECT_EQ(HandlingOfErrorInLine2("x\nx || y\n"), kTested);
  EXPECT_EQ(HandlingOfErrorInLine2("\n\"$@\" &\n"), kNone);
  EXPECT_EQ(HandlingOfErrorInLine2("\nx 2>/dev/null\n"), kTested);
  EXPECT_EQ(HandlingOfErrorInLine2("\nx 2>/dev/null &\n"), kNone);
  EXPECT_EQ(HandlingOfErrorInLine2("\nx\n", "sh bin/w.sh || y"), kTested);
  EXPECT_EQ(HandlingOfErrorInLine2("\nx\n", "./outer.sh"), kNone);
  EXPECT_EQ(HandlingOfErrorInLine2("\nx\n", "./outer.sh || y"), kTested);
  EXPECT_EQ(HandlingOfErrorInLine2("\nx\n", "pacemakerd"), kUnrelated);
  EXPECT_EQ(Of("cd bin; sh w.sh", "w.sh: 1: x: not found", "x"), kNone);
  EXPECT_EQ(Of("/run/w.sh", "/run/w.sh: 1: x: not found"), kUnclear);
}

}  // namespace
}  // namespace cluster
}  // namespace cmapsim
