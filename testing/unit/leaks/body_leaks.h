// Finds what a test body has leaked, except memory (leaked_memory.h).
#pragma once

#include <string>
#include <string_view>

#include "testing/unit/engines/test_engine.h"
#include "testing/unit/reports.h"

namespace cmapsim {
inline namespace unit {

// Adds a failure if the body has leaked anything of these `kinds`, a combination of cmapsim_leak.
void ReportLeaks(TestEngine& engine, int kinds, Reports& reports);

// Turns Report::origin_notes into sentences with source lines, each after a newline. It runs the
// symbolizer, so call it in the test program.
[[nodiscard]] std::string SentencesOnOrigins(std::string_view notes);

}  // namespace unit
}  // namespace cmapsim
