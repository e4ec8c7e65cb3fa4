// Names for the frames of a crash: function, file and line where the modules have them.
//
//   DescribeFrames({"0x11a9 /home/me/client"});      // "changed at client.c:19 (client+0x11a9)"
//
// Lines come from the modules' own debugging information, or from that of a -dbgsym package.
#pragma once

#include <string>
#include <vector>

namespace cmapsim {
inline namespace tools {

// `frames` are those of a RunResult. Texts that are not frames are left out.
[[nodiscard]] std::vector<std::string> DescribeFrames(const std::vector<std::string>& frames);

}  // namespace tools
}  // namespace cmapsim
