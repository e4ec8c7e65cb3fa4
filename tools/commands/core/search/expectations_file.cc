#include "tools/commands/core/search/expectations_file.h"

#include <fmt/format.h>

#include "conformance/report/terminal/wrap.h"
#include "sim/core/files/read_file.h"

namespace cmapsim {
inline namespace tools {

void WarnOfExcusedCrashes(const Expectations& expectations, const std::string& path) {
  for (const Expectation& entry : expectations.list()) {
    if (!entry.ExcusesEveryCrash()) continue;
    Inform(fmt::format(
        "cmapsim: warning: {}:{}: this entry specifies neither a fault nor a situation, so it "
        "hides every crash that violates {}; fix the crash, or use --update-expectations to "
        "replace the entry if the crash occurs only after a fault",
        path, entry.line, entry.clause));
  }
}

ErrorOr<Expectations> ReadExpectations(const std::string& path, bool concerns_service) {
  if (path.empty()) {
    Expectations shipped = CorosyncExpectations();
    // Do not require compatibility of another service: it may differ where the pages say nothing.
    if (concerns_service) shipped.compatible = false;
    return shipped;
  }
  auto text = ReadFile(path);
  if (!text) return Error("--expectations=" + path + ": " + text.error());
  auto expectations = LoadExpectations(*text, path);
  if (!expectations) return expectations;
  WarnOfExcusedCrashes(*expectations, path);
  if (!concerns_service) expectations->InheritFromService();
  // Add corosync's newer entries to a copy of corosync's file, and also to the file of a service,
  // because that file does not describe the library.
  if (concerns_service || expectations->target == CorosyncExpectations().target) {
    expectations->InheritLaterEntries();
  }
  return expectations;
}

void ApplyStatedVersions(const Expectations& expectations, LibraryFile& library) {
  if (!expectations.version.empty()) library.version = expectations.version;
  if (!expectations.libqb.empty()) library.libqb = expectations.libqb;
}

}  // namespace tools
}  // namespace cmapsim
