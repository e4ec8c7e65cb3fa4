// The file of --expectations: the known departures of a target.
//
//   auto expectations = ReadExpectations(options.expectations);   // or an error
#pragma once

#include <string>

#include "conformance/spec/expectations.h"
#include "sim/core/error_or.h"
#include "tools/commands/core/target/library.h"

namespace cmapsim {
inline namespace tools {

// Reads the expectations from the file, or else returns those of corosync 3.1.
// The error names the option. `concerns_service`: the target is a service.
[[nodiscard]] ErrorOr<Expectations> ReadExpectations(const std::string& path,
                                                     bool concerns_service = false);
// Overwrites the versions in `library` with those that the expectations state, if they state any.
void ApplyStatedVersions(const Expectations& expectations, LibraryFile& library);

// Prints a warning for each entry that excuses every crash of a function.
void WarnOfExcusedCrashes(const Expectations& expectations, const std::string& path);

}  // namespace tools
}  // namespace cmapsim
