#include "tools/commands/core/search/expectations_file.h"

#include "sim/core/files/read_file.h"

namespace cmapsim {
inline namespace tools {

ErrorOr<Expectations> ReadExpectations(const std::string& path, bool concerns_service) {
  if (path.empty()) return CorosyncExpectations();
  auto text = ReadFile(path);
  if (!text) return Error("--expectations=" + path + ": " + text.error());
  auto expectations = LoadExpectations(*text, path);
  if (!expectations) return expectations;
  if (!concerns_service) expectations->InheritFromService();
  // The file of a service does not describe the library.
  if (concerns_service || expectations->target == CorosyncExpectations().target) {
    expectations->InheritLaterEntries();
  }
  return expectations;
}

void TakeVersions(const Expectations& expectations, LibraryFile& library) {
  if (!expectations.version.empty()) library.version = expectations.version;
  if (!expectations.libqb.empty()) library.libqb = expectations.libqb;
}

}  // namespace tools
}  // namespace cmapsim
