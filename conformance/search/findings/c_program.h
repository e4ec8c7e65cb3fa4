// Formats a plan as a C program in one file. It makes the same calls of libcmap beside a running
// corosync, for reports to people who do not have cmapsim.
//
//   auto program = FormatCProgram(plan, "cmap_dispatch.one: CS_OK, 0 callbacks", "/tmp/one.c");
//   if (!program) std::cerr << program.error();        // "it needs faults"
//
// The program compiles without warnings (cc -Wall -Wextra -Werror file.c -lcmap). It prints a line
// for each call that returned and for each callback, with the step of the plan and its values. The
// plan's peer is a second connection.
#pragma once

#include <string>
#include <string_view>

#include "sim/core/error_or.h"
#include "sim/plan/plan.h"

namespace cmapsim {
inline namespace search {

// Returns the program's source, or an error that says what the plan needs and a program cannot do.
// The program's top comment has the text `shows`, and a command that compiles it as `file` and
// links `library`, by default the machine's.
[[nodiscard]] ErrorOr<std::string> FormatCProgram(const Plan& plan, std::string_view shows,
                                                  const std::string& file = "finding.c",
                                                  const std::string& library = {});

}  // namespace search
}  // namespace cmapsim
