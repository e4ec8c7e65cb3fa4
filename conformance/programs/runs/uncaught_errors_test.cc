#include "conformance/programs/runs/uncaught_errors.h"

#include <gtest/gtest.h>

#include <fstream>
#include <string>

namespace cmapsim {
inline namespace programs {
namespace {

// Returns "PLACE TEXT" for each error that this standard error shows.
std::string Uncaught(const std::string& errors) {
  ProgramOutcome run;
  run.errors = errors;
  std::string text;
  for (const UncaughtError& error : UncaughtErrorsIn(run)) text += error.place + " " + error.text;
  return text;
}

std::string Traceback(const std::string& file, const std::string& function,
                      const std::string& error) {
  return "Traceback (most recent call last):\n  File \"" + file + "\", line 2, in " + function +
         "\n    parse()\n  File \"/opt/check.py\", line 17, in parse\n    row[3]\n    ~~~^^^\n" +
         error + "\n";
}

TEST(UncaughtErrors, AreThoseOfProgramming) {
  EXPECT_EQ(Uncaught("no ring\n" + Traceback("/opt/check.py", "<module>", "KeyError: 'a'")),
            "check.py:17 KeyError: 'a'");
  EXPECT_EQ(Uncaught(Traceback("/opt/check.py", "<module>", "RuntimeError: no corosync")), "");
  EXPECT_EQ(Uncaught("ValueError: no quorum\n"), "");
  EXPECT_EQ(Uncaught("/opt/a.rb:3:in `main': undefined method `[]' for nil (NoMethodError)\n"),
            "a.rb:3 undefined method `[]' for nil (NoMethodError)");
  EXPECT_EQ(Uncaught("/opt/a.rb:3:in `main': no corosync (RuntimeError)\n"), "");
}

TEST(UncaughtErrors, MayEndInPythonsLibraryButNotInTheScript) {
  EXPECT_NE(Uncaught(Traceback("/usr/lib/python3.11/threading.py", "_bootstrap", "KeyError")), "");
  EXPECT_EQ(Uncaught(Traceback("/opt/check.py", "main", "KeyError")), "");
  EXPECT_EQ(Uncaught(Traceback("/usr/lib/python3/dist-packages/a.py", "main", "KeyError")), "");
  EXPECT_EQ(Uncaught(Traceback("/opt/check.py", "<module>", "KeyError") +
                     "\nThe above exception was the direct cause of the following exception:\n"),
            "");
}

TEST(UncaughtErrors, AreNotThoseThatTheTopLevelCatches) {
  const auto is_uncaught = [](const std::string& handlers) {
    const std::string file = testing::TempDir() + "top_level.py";
    std::ofstream(file) << "try:\n    parse()\n" << handlers;
    return !Uncaught(Traceback(file, "<module>", "KeyError")).empty();
  };
  EXPECT_FALSE(is_uncaught("except Exception:\n    logging.exception('no')\n    sys.exit(1)\n"));
  EXPECT_FALSE(
      is_uncaught("except OSError:\n    raise\nexcept (IndexError, KeyError):\n    log()\n"));
  EXPECT_TRUE(is_uncaught("except KeyboardInterrupt:\n    pass\n"));
  EXPECT_TRUE(is_uncaught("except:\n    log()\n    raise\n"));
  EXPECT_TRUE(is_uncaught("    try:\n        a()\n    except:\n        pass\n"));
  EXPECT_TRUE(is_uncaught("finally:\n    close()\ntry:\n    a()\nexcept:\n    pass\n"));
}

}  // namespace
}  // namespace programs
}  // namespace cmapsim
