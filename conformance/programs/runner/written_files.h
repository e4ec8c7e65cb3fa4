// Files that a program writes. Their content is a part of a run's result.
//
//   outcome.files = LinesOfFiles(directory, {"/home/me/limitd.state"});    // "limitd.state: 7\n"
#pragma once

#include <set>
#include <string>

namespace cmapsim {
inline namespace programs {

// Returns the content of these files as the last run in the world's `directory` has left them:
// "NAME: LINE" for each line of text, or "NAME is empty". The name of a file below the working
// directory is relative to it.
[[nodiscard]] std::string LinesOfFiles(const std::string& directory,
                                       const std::set<std::string>& paths);

// Like LinesOfFiles, for the world's files below /run. They are deleted when the world ends.
[[nodiscard]] std::string LinesBelowRun(const std::string& directory);

}  // namespace programs
}  // namespace cmapsim
