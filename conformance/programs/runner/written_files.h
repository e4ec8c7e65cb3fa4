// Files that a program writes. Their content is a part of a run's result.
//
//   outcome.files = LinesOfFiles(directory, {"/home/me/limitd.state"});    // "limitd.state: 7\n"
#pragma once

#include <set>
#include <string>

namespace cmapsim {
inline namespace programs {

// "NAME: LINE" for each line of text files, and "NAME is empty", as the last run in the world's
// `directory` has left them. The name of a file below the working directory is relative to it.
[[nodiscard]] std::string LinesOfFiles(const std::string& directory,
                                       const std::set<std::string>& paths);

// The same for the files below /run. They are in the world's `directory`, and end with the world.
[[nodiscard]] std::string LinesBelowRun(const std::string& directory);

}  // namespace programs
}  // namespace cmapsim
