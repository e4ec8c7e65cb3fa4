#include "tools/commands/search/expectations_file.h"

#include "conformance/fixed/read_file.h"

namespace cmapsim {
inline namespace tools {

ErrorOr<Expectations> ReadExpectations(const std::string& path, bool is_of_service,
                                       const std::string& default_text) {
  if (path.empty() && default_text.empty()) return CorosyncExpectations();
  auto text = path.empty() ? default_text : ReadFile(path);
  if (!text) return Error("--expectations=" + path + ": " + text.error());
  auto expectations = LoadExpectations(*text, path);
  if (expectations && !is_of_service) expectations->InheritFromService();
  return expectations;
}

void TakeVersions(const Expectations& expectations, LibraryFile& library) {
  if (!expectations.version.empty()) library.version = expectations.version;
  if (!expectations.libqb.empty()) library.libqb = expectations.libqb;
}

}  // namespace tools
}  // namespace cmapsim
