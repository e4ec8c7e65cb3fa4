#include "testing/unit/engines/property_case.h"

#include <cstdio>
#include <string>
#include <string_view>
#include <utility>

#include "sim/plan/trace/line.h"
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

// Such a failure is real on any engine, even if it depends on addresses or on stale memory.
bool HasCrashed(const BodyEnd& end) {
  return end.ending.kind == EndingKind::kCrash || !end.sanitizer_reports.empty();
}

// The trace has a line for each pthread_create. The thread of cmapsim_after appears when it runs.
bool HasHadThreads(const BodyEnd& hosted) {
  for (std::string_view trace = hosted.trace; !trace.empty();) {
    const TraceLine line = TakeLine(trace);
    if (line.mark == '|' && (line.Word(0) == "task" || line.Word(0) == "switch")) return true;
  }
  return false;
}

BodyEnd WithRemarkOnRerun(BodyEnd hosted, bool has_passed_in_world) {
  std::string remark = "This case failed on the virtual host, but ";
  remark += has_passed_in_world ? "passed" : "failed differently";
  remark += " when it was rerun in a world";
  remark += HasHadThreads(hosted) ? ". Thread switches occur at different points in a world" : "";
  remark +=
      ", so a unit test may not reproduce the failure. The report below is from the virtual host.";
  hosted.reports.insert(hosted.reports.begin(), {CMAPSIM_FAILED, "", 0, std::move(remark)});
  return hosted;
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
  if (!hosted) {
    end.notes[CMAPSIM_NOTE_WORLD] = hosted.error();
    return end;
  }
  const bool has_passed = HasPassed(end);
  if (HasCrashed(*hosted) ? !HasCrashed(end) : has_passed && HasHadThreads(*hosted))
    return WithRemarkOnRerun(*std::move(hosted), has_passed);
  end.notes[CMAPSIM_NOTE_WORLD] =
      has_passed ? "a case failed on the virtual host, but passed in a world" : "a case failed";
  return end;
}

}  // namespace unit
}  // namespace cmapsim
