// One fault of a plan's text: reading and writing it. See fault.h for what the fields mean.
//
//   {fault: host.poll.errno, errno: EINTR, nth: 2}
#pragma once

#include <string>

#include "sim/core/yaml_tree.h"
#include "sim/plan/fault.h"

namespace cmapsim {
inline namespace plan {

// Parses one entry of `faults`. Throws a Mistake (plan_nodes.h) if it is invalid.
[[nodiscard]] Fault ReadFault(const YamlNode& node);
void AppendFault(const Fault& fault, std::string& out);

}  // namespace plan
}  // namespace cmapsim
