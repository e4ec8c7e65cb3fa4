#include "testing/fuzz/findings/finding_text.h"

#include <algorithm>
#include <vector>

namespace cmapsim {
inline namespace fuzz {

std::string EndingText(EndingKind ending, std::string_view given) {
  const std::string detail(given);
  switch (ending) {
    case EndingKind::kLivelock:
      return "spin: the client is in a busy loop, and keeps making calls without waiting";
    case EndingKind::kExit:
      return "exit: the client exited with status " + detail + "; `run` must return instead";
    case EndingKind::kCrash:
      return "crash: " + detail + " terminated the client";
    case EndingKind::kDeadlock:
      return "deadlock: the client is blocked forever (" + detail + ")";
    case EndingKind::kStall:
      return "stall: the client was still waiting after one virtual hour (" + detail + ")";
    default:
      return std::string(EndingName(ending)) + ": " + detail;
  }
}

std::string ListOpenDescriptors(const Descriptors& descriptors, DescriptorReader& earlier,
                                std::string_view trace) {
  std::vector<std::string> names;
  for (const int fd : descriptors.OpenReal())
    names.push_back("descriptor " + std::to_string(fd) + " (a file)");
  if (descriptors.open_count() > 0) {
    earlier.Read(trace);
    const auto traced = earlier.Open();
    for (int i = 0; i < std::ssize(descriptors.all()); ++i) {
      const int fd = Descriptors::kFirst + i;
      const OpenDescriptor open = traced.contains(fd) ? traced.at(fd) : OpenDescriptor{"pipe"};
      if (descriptors.all()[static_cast<size_t>(i)] == nullptr || open.concerns_library) continue;
      const std::string name = open.handle.empty()
                                   ? "descriptor " + std::to_string(fd) + " (" + open.call + ")"
                                   : "connection " + open.handle;
      if (std::ranges::count(names, name) == 0) names.push_back(name);
    }
  }
  constexpr size_t kMostNamed = 8;
  std::string text;
  for (size_t i = 0; i < std::min(names.size(), kMostNamed); ++i)
    text += (i == 0 ? "" : ", ") + names[i];
  return names.size() > kMostNamed ? text + ", ..." : text;
}

}  // namespace fuzz
}  // namespace cmapsim
