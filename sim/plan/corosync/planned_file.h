// A file that a node has from the beginning.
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
