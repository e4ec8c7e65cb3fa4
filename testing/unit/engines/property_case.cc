#include "testing/unit/engines/property_case.h"

#include <cstdio>
#include <string>
#include <utility>

#include "testing/unit/coverage.h"
#include "testing/unit/engines/hosted_body.h"
#include "testing/unit/test_result.h"

namespace cmapsim {
inline namespace unit {
namespace {

bool HasPassed(const BodyEnd& end) {
  TestResult result;
  result.Fill(end);
  return result.view().passed != 0;
}

}  // namespace

BodyEnd RunCase(void (*body)(void* context), void* context) {
  std::string output;
  ErrorOr<BodyEnd> hosted = RunHosted(body, context, output);
  if (hosted && HasPassed(*hosted)) {
    CollectCoverage();
    std::fwrite(output.data(), 1, output.size(), stdout);
    std::fflush(stdout);  // as a body does in a world, before its standard error is passed on
    return *std::move(hosted);
  }
  BodyEnd end = RunBodyOfCase(body, context);
  if (!hosted || !HasPassed(end)) {
    end.notes[CMAPSIM_NOTE_WORLD] = hosted ? "a case failed" : hosted.error();
    return end;
  }
  const std::string remark =
      "This case failed on the virtual host, but passed when it was rerun in a world. Thread "
      "switches occur at different points in a world, so a unit test may not reproduce the "
      "failure. The trace below is from the virtual host.";
  hosted->reports.insert(hosted->reports.begin(), {CMAPSIM_FAILED, "", 0, remark});
  return *std::move(hosted);
}

}  // namespace unit
}  // namespace cmapsim
