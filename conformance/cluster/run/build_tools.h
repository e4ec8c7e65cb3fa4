// Lets the commands of a plan run the tools of the tested build, such as its corosync-cfgtool.
#pragma once

#include <string>
#include <vector>

#include "sim/plan/corosync/planned_file.h"
#include "sim/world/corosync/build.h"

namespace cmapsim {
inline namespace cluster {

// Gives the nodes a directory that has only the build's tools, and puts it first in their PATH. The
// build's own directory will not do, because it may have other programs.
void UseToolsOf(const CorosyncBuild& build, std::vector<PlannedFile>& files,
                std::vector<std::string>& variables);

// Fails if the daemon is built with a small memory footprint but would be used with the machine's
// libcpg, whose messages may be too long for it.
[[nodiscard]] ErrorOr<void> CheckMemoryFootprint(const CorosyncBuild& build);

// Returns the line that says which tools and client libraries are the build's.
[[nodiscard]] std::string LineOfTools(const CorosyncBuild& build);

}  // namespace cluster
}  // namespace cmapsim
