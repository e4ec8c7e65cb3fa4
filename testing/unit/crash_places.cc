#include "testing/unit/crash_places.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <string_view>

#include "sim/core/shell.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace unit {
namespace {

// "Read at /src/sampler.c:39", or only the name if the place is unknown. Empty if nothing is known.
std::string SourceLocationOf(std::string_view offset, std::string_view module) {
  const std::string command = "LD_PRELOAD= addr2line -Cfpe " + ShellWord(module) + " " +
                              std::string(offset) + " 2>/dev/null";
  std::string line;
  std::FILE* const output = popen(command.c_str(), "re");
  if (output == nullptr) return line;
  std::array<char, 1024> text;
  if (std::fgets(text.data(), text.size(), output) != nullptr) line = text.data();
  pclose(output);
  while (line.ends_with('\n')) line.pop_back();
  if (line.starts_with("??")) return {};
  return line.substr(0, line.find(" at ??:"));
}

}  // namespace

std::vector<std::string> CrashPlaces(const SharedState& shared) {
  constexpr size_t kMost = 12;
  std::vector<std::string> places;
  std::string_view frames(shared.crash, std::min<size_t>(shared.crash_size.load(), kCrashCapacity));
  while (!frames.empty() && places.size() < kMost) {
    const std::string_view frame = TakeTo(frames, "\n");
    const size_t space = frame.find(' ');
    if (space == frame.npos) continue;
    const std::string_view offset = frame.substr(0, space);
    const std::string_view module = BaseNameOf(frame.substr(space + 1));
    // Leave out the innermost frames of the C library, such as those in which abort(3) raises
    // SIGABRT.
    if (places.empty() && module.starts_with("libc.so") && !frames.empty()) continue;
    std::string place = SourceLocationOf(offset, frame.substr(space + 1));
    const bool known = !place.empty();
    place.append(known ? " (" : "").append(module).append("+").append(offset);
    places.push_back(place.append(known ? ")" : ""));
  }
  return places;
}

}  // namespace unit
}  // namespace cmapsim
