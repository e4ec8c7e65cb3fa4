// A driver's first line: who it is, and what it offers.
//
//   {"hello":{"protocol":1,"name":"ctypes","version":"1","language":"Python 3.11","reset":"fork",
//             "lacks":["cmap_set_float"]}}
#pragma once

#include <string>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

namespace cmapsim {
inline namespace driver {

inline constexpr int kProtocol = 1;

struct Hello {
  std::string name;
  std::string version;
  std::string language;
  bool forks = false;  // one start serves many cases, each in a copy of the process
  std::vector<std::string> lacks;
};

// Parses a driver's first line. The error says what the line has and what was expected.
[[nodiscard]] tl::expected<Hello, std::string> ReadHello(std::string_view line);

}  // namespace driver
}  // namespace cmapsim
