#include "tools/commands/core/gtest/gtest_output.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string_view>

#include "sim/core/files/atomic_file.h"
#include "sim/core/files/encoding.h"
#include "sim/core/text.h"

namespace cmapsim {
inline namespace tools {
namespace {

constexpr std::string_view kOutputOption = "--gtest_output=";

// Replaces each --gtest_flagfile by the lines of its file.
std::vector<std::string> WithFlagFiles(const std::vector<std::string>& arguments) {
  constexpr std::string_view kFlagFile = "--gtest_flagfile=";
  std::vector<std::string> options;
  for (const std::string& argument : arguments) {
    if (!argument.starts_with(kFlagFile)) {
      options.push_back(argument);
      continue;
    }
    std::ifstream file(argument.substr(kFlagFile.size()));
    for (std::string line; std::getline(file, line);) options.push_back(line);
  }
  return options;
}

// Chooses the file's name as GoogleTest does.
std::filesystem::path FileOfResults(const std::string& format, const std::string& place) {
  if (place.empty()) return "test_detail." + format;
  if (!place.ends_with('/')) return place;
  std::string path = fmt::format("{}cmap_test.{}", place, format);
  std::error_code error;
  for (int number = 1; std::filesystem::exists(path, error); ++number)
    path = fmt::format("{}cmap_test_{}.{}", place, number, format);
  return path;
}

}  // namespace

GtestOutput::GtestOutput(std::vector<std::string>& arguments) {
  std::string asked = GTEST_FLAG_GET(output);  // from GTEST_OUTPUT or Bazel's XML_OUTPUT_FILE
  for (const std::string& option : WithFlagFiles(arguments)) {
    if (option.starts_with(kOutputOption)) asked = option.substr(kOutputOption.size());
  }
  std::string_view rest = asked;
  format_ = TakeTo(rest, ":");
  place_ = rest;
  if (!format_.empty())
    arguments.push_back(fmt::format("{}{}:/proc/self/fd/{}", kOutputOption, format_, memory_.fd()));
}

ErrorOr<void> GtestOutput::Write() const {
  if (format_.empty()) return {};
  if (format_ != "xml" && format_ != "json")
    return Error(fmt::format("{}{}: expected xml:PATH or json:PATH", kOutputOption, format_));
  // GoogleTest copies what a library has printed into its XML, even if that is not UTF-8.
  const std::string text = WithValidCharacters(memory_.Read());
  if (text.empty()) return {};  // GoogleTest has written nothing, as after --help
  const std::filesystem::path file = FileOfResults(format_, place_);
  MakeDirectories(file.parent_path(), 0777, /*always=*/0700);
  return WriteFileAtomically(file, text);
}

}  // namespace tools
}  // namespace cmapsim
