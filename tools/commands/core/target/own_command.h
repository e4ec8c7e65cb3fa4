// This command itself: how people call it again, and the commit that it was built at.
//
//   OwnCommand() = ShellWordForCommand(argv[0], PATH);     // "cmapsim", or its absolute path
//   identity.commit = CommitOfBuild();
#pragma once

#include <string>
#include <string_view>

namespace cmapsim {
inline namespace tools {

// The shell's word for a command that was called as `argv0`. It is "cmapsim" if a shell finds the
// command in `path`, a list as in PATH. Otherwise it is the command's absolute path.
[[nodiscard]] std::string ShellWordForCommand(const std::string& argv0, std::string_view path);

// An option of a printed command, after a blank: " --plan=a.yaml". Empty if `value` is empty.
[[nodiscard]] std::string OptionWord(const std::string& name, const std::string& value);
// Like OptionWord, but makes the path absolute, so that the command works in any directory.
[[nodiscard]] std::string PathOptionWord(const std::string& name, const std::string& path);

// The commit of cmapsim's sources; empty if it is unknown. It is only shown. tools/run gives it
// in CMAPSIM_COMMIT, and tools/install in a file beside the command. For a command in Bazel's
// output directory, git knows at which commit the sources were when the command was linked.
[[nodiscard]] std::string CommitOfBuild();

// The directory of the sources from which Bazel made the file `built`. Empty if Bazel did not make
// it, or if it is a part of another workspace.
[[nodiscard]] std::string SourceDirectoryOf(const std::string& built);

}  // namespace tools
}  // namespace cmapsim
