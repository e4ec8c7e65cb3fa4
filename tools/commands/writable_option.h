// --writable, for each command whose runs change files only in a layer.
#pragma once

#include "sim/world/files/writable.h"
#include "tools/commands/command_line.h"

namespace cmapsim {
inline namespace tools {

inline void AddWritableOption(CommandLine& line) {
  line.AddOption(
          "--writable", WritableDirectories(),
          "Runs really write to this directory, such as for the logs of sanitizers. Repeatable")
      .EachTakesOne()
      .TypeName("DIR");
}

}  // namespace tools
}  // namespace cmapsim
