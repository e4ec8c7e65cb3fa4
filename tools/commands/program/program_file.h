// Checks whether a program file can run on the virtual host, which is preloaded into it.
//
//   if (auto fits = CheckProgramFile(path); !fits) {
//     Say(path + " " + fits.error());     // "/tmp/client is for AArch64, and ..."
//   }
#pragma once

#include <string>

#include "sim/core/error_or.h"

namespace cmapsim::inline tools {

// The error continues a sentence that begins with the file's name. For a script, checks the
// interpreter. `preloads`: the program must take a library that is preloaded.
[[nodiscard]] ErrorOr<void> CheckProgramFile(const std::string& path, bool preloads = true);

// Whether it is a shell, or a script for one.
[[nodiscard]] bool IsShell(const std::string& path);

// For a script with "#!/usr/bin/env NAME", returns NAME, such as "python3". The virtual host cannot
// follow env, which replaces itself by NAME. Empty for any other file.
[[nodiscard]] std::string ProgramOfEnv(const std::string& path);

}  // namespace cmapsim::tools
