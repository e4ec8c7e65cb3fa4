// A file that a plan puts on a node before the run begins.
#pragma once

#include <cstdint>
#include <string>

namespace cmapsim {
inline namespace plan {

struct PlannedFile {
  std::string path;
  std::string content = {};
  std::string from = {};  // the machine's file that has the content; empty: the plan has it
  uint32_t mode = 0644;

  bool operator==(const PlannedFile&) const = default;
};

}  // namespace plan
}  // namespace cmapsim
