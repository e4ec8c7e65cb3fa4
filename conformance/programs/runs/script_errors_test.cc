#include "conformance/programs/runs/script_errors.h"

#include <gtest/gtest.h>

#include <fstream>
#include <string>

namespace cmapsim {
inline namespace programs {
namespace {

// Returns "PLACE TEXT" for each uncaught error of programming that this standard error shows.
std::string Uncaught(const std::string& errors, ProgramOutcome run = {}) {
  run.errors = errors;
  std::string text;
  for (const ScriptError& error : ScriptErrorsIn(run)) {
    if (error.of_programming && !error.is_caught) text += error.place + " " + error.text;
  }
  return text;
}

std::string Traceback(const std::string& file, const std::string& function,
                      const std::string& error) {
  return "Traceback (most recent call last):\n  File \"" + file + "\", line 2, in " + function +
         "\n    parse()\n  File \"/opt/check.py\", line 17, in parse\n    row[3]\n    ~~~^^^\n" +
         error + "\n";
}

TEST(ScriptErrors, AreOfProgrammingByTheirClass) {
  EXPECT_EQ(Uncaught("no ring\n" + Traceback("/opt/check.py", "<module>", "KeyError: 'a'")),
            "check.py:17 KeyError: 'a'");
  EXPECT_EQ(Uncaught(Traceback("/opt/check.py", "<module>", "RuntimeError: no corosync")), "");
  EXPECT_EQ(Uncaught("ValueError: no quorum\n"), "");
  EXPECT_EQ(Uncaught("/opt/a.rb:3:in `main': undefined method `[]' for nil (NoMethodError)\n"),
            "a.rb:3 undefined method `[]' for nil (NoMethodError)");
  EXPECT_EQ(Uncaught("/opt/a.rb:3:in `main': no corosync (RuntimeError)\n"), "");
}

TEST(ScriptErrors, OfNodeAreUncaughtBetweenItsMarkerAndItsVersion) {
  const std::string marker = "/opt/a b.js:3\nrows[1].trim()\n        ^\n\n";
  const std::string stack =
      "\n    at Array.map (<anonymous>)\n    at join (node:path:12:7)\n"
      "    at main (/opt/a b.js:3:9)\n    at /opt/a b.js:9:1\n";
  const std::string version = "\nNode.js v20.1.0\n";
  EXPECT_EQ(Uncaught(marker + "TypeError: no trim" + stack + version),
            "a b.js:3 TypeError: no trim");
  EXPECT_NE(Uncaught(marker + "RangeError [ERR_OUT_OF_RANGE]: a\nb" + stack + version), "");
  EXPECT_NE(Uncaught(marker + "ReferenceError: rows" + stack + version), "");
  EXPECT_EQ(Uncaught(marker + "Error: no corosync" + stack + version), "");
  EXPECT_EQ(Uncaught("TypeError: logged" + stack), "");
  EXPECT_EQ(Uncaught("TypeError: logged" + stack + marker + "Error: no ring" + stack + version),
            "");
}

TEST(ScriptErrors, OfNodeHaveOnlyBlanksAsMarkerBeyondColumn1020) {
  const std::string error =
      "\n\nTypeError: no trim\n    at main (/opt/a.js:1:3001)\n\nNode.js v20.1.0\n";
  const std::string source = "/opt/a.js:1\n" + std::string(3000, ';') + "rows[1].trim()\n";
  EXPECT_EQ(Uncaught(source + std::string(1020, ' ') + error), "a.js:1 TypeError: no trim");
  EXPECT_NE(Uncaught(source + "\t" + std::string(1019, ' ') + error), "");
  EXPECT_EQ(Uncaught(source + "  " + error), "");
}

TEST(ScriptErrors, OfGoAreRuntimeErrorsThatItHasNotRecoveredFrom) {
  const std::string panic = "panic: runtime error: index out of range [1] with length 1";
  const std::string head = "\n\ngoroutine 1 [running]:\n";
  const std::string frames =
      "panic({0x4a, 0xc0})\n\t/go/src/runtime/panic.go:770 +0x132\n"
      "main.main()\n\t/src/level.go:12 +0x1d\n";
  EXPECT_EQ(Uncaught(panic + head + frames), "level.go:12 " + panic);
  EXPECT_EQ(Uncaught("panic: no corosync" + head + frames), "");
  EXPECT_EQ(Uncaught(panic + "\n"), "");
  EXPECT_EQ(Uncaught(panic + head + "runtime/debug.Stack()\n\t/go/stack.go:24 +0x5e\n" + frames),
            "");
}

ProgramOutcome RunThatExitsWith(int status, const std::string& trace = "") {
  ProgramOutcome run;
  run.ending.kind = EndingKind::kExit;
  run.ending.status = status;
  run.trace = trace;
  return run;
}

TEST(ScriptErrors, OfRustAreFailedChecksOfBoundsAndArithmetic) {
  const ProgramOutcome run = RunThatExitsWith(101);
  for (const std::string message :
       {"index out of bounds: the len is 1 but the index is 1", "attempt to subtract with overflow",
        "range end index 9 out of range for slice of length 2", "attempt to divide by zero",
        "mid > len"}) {
    EXPECT_EQ(Uncaught("thread 'main' panicked at '" + message + "', src/a.rs:8:20\n", run),
              "a.rs:8 " + message);
    EXPECT_EQ(Uncaught("thread 'main' (7) panicked at src/a.rs:8:20:\n" + message + "\n", run),
              "a.rs:8 " + message);
  }
  for (const std::string message :
       {"called `Result::unwrap()` on an `Err` value: CsErrLibrary", "attempt to connect failed"})
    EXPECT_EQ(Uncaught("thread 'main' panicked at src/a.rs:8:20:\n" + message + "\n", run), "");
}

TEST(ScriptErrors, OfRustAreCaughtIfTheMainThreadSurvives) {
  const std::string panic = " panicked at a.rs:8:20:\nattempt to add with overflow\n";
  EXPECT_EQ(Uncaught("thread 'main'" + panic, RunThatExitsWith(1)), "");
  EXPECT_NE(Uncaught("thread '<unnamed>'" + panic, RunThatExitsWith(1)), "");
  EXPECT_NE(
      Uncaught("thread 'main'" + panic, RunThatExitsWith(1, "0 | program tool other client\n")),
      "");
}

TEST(ScriptErrors, AreCaughtWhereTheirTracebackBegins) {
  EXPECT_NE(Uncaught(Traceback("/usr/lib/python3.11/threading.py", "_bootstrap", "KeyError")), "");
  EXPECT_EQ(Uncaught(Traceback("/opt/check.py", "main", "KeyError")), "");
  EXPECT_EQ(Uncaught(Traceback("/usr/lib/python3/dist-packages/a.py", "main", "KeyError")), "");
  EXPECT_EQ(Uncaught(Traceback("/lib/python3.11/concurrent/futures/thread.py", "run", "KeyError")),
            "");
}

TEST(ScriptErrors, OfAChainAreOnlyTheLast) {
  EXPECT_EQ(Uncaught("a.rb:5:in `rescue in f': no ring (RuntimeError)\n\tfrom a.rb:2:in `f'\n"
                     "a.rb:3:in `f': undefined method `[]' for nil (NoMethodError)\n"),
            "");
  EXPECT_EQ(Uncaught(Traceback("/opt/check.py", "<module>", "ValueError: one\ntwo") +
                     "\nThe above exception was the direct cause of the following exception:\n"),
            "");
}

TEST(ScriptErrors, AreCaughtAtTheTopLevelIfTheSourceSaysSo) {
  const auto is_uncaught = [](const std::string& handlers, const char* error = "KeyError") {
    const std::string file = testing::TempDir() + "top_level.py";
    std::ofstream(file) << "try:\n    parse()\n" << handlers;
    return !Uncaught(Traceback(file, "<module>", error)).empty();
  };
  EXPECT_FALSE(is_uncaught("except Exception:\n    logging.exception('no')\n    sys.exit(1)\n"));
  EXPECT_FALSE(
      is_uncaught("except OSError:\n    raise\nexcept (IndexError, KeyError):\n    log()\n"));
  EXPECT_FALSE(
      is_uncaught("except (\n    ValueError,  # (\n):\n    log()\n", "json.JSONDecodeError"));
  EXPECT_FALSE(is_uncaught("except:\n    if debug:\n        raise\n    log()\n"));
  EXPECT_FALSE(is_uncaught("    print('''\nit's\n''')\nexcept LookupError: log()\n"));
  EXPECT_TRUE(is_uncaught("except LookupError:\n    log()\n", "TypeError"));
  EXPECT_TRUE(is_uncaught("except KeyboardInterrupt:\n    pass\n"));
  EXPECT_TRUE(is_uncaught("except:\n    log()\n    raise\n"));
  EXPECT_TRUE(is_uncaught("    try:\n        a()\n    except:\n        pass\n"));
  EXPECT_TRUE(is_uncaught("finally:\n    close()\ntry:\n    a()\nexcept:\n    pass\n"));
}

}  // namespace
}  // namespace programs
}  // namespace cmapsim
