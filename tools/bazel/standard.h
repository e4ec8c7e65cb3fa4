// Headers of the standard library, and of libraries as common as it, that g++ reads once for all
// sources of what component.bzl builds. Not for #include: each source includes
// what it uses, and the build with clang, which reads no such file, sees that it does.
#ifndef CMAPSIM_TOOLS_BAZEL_STANDARD_H  // g++ warns of #pragma once in what it precompiles
#define CMAPSIM_TOOLS_BAZEL_STANDARD_H

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <bitset>
#include <cerrno>
#include <charconv>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <deque>
#include <filesystem>
#include <fstream>
#include <functional>
#include <initializer_list>
#include <iterator>
#include <limits>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <ostream>
#include <set>
#include <span>
#include <sstream>
#include <string>
#include <string_view>
#include <system_error>
#include <thread>
#include <tl/expected.hpp>
#include <tuple>
#include <type_traits>
#include <utility>
#include <vector>

#endif  // CMAPSIM_TOOLS_BAZEL_STANDARD_H
