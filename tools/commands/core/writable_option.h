// --writable, for each command whose runs change files only in a layer.
#pragma once

#include "sim/world/files/writable.h"
#include "tools/commands/core/command_line.h"

namespace cmapsim {
inline namespace tools {

inline constexpr char kNoteOnOverlay[] =
    "cmapsim: this is a generated plan, so file writes go to a temporary overlay, except in "
    "--writable directories";

inline void AddWritableOption(CommandLine& line) {
  line.AddRepeatable(
      "--writable", takes::kInputDirectory, WritableDirectories(),
      "Allow runs to write to this real directory, for example for sanitizer logs; repeatable");
}

}  // namespace tools
}  // namespace cmapsim
