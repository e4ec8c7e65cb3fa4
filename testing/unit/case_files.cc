#include "testing/unit/case_files.h"

#include <dlfcn.h>

#include <filesystem>
#include <string>
#include <string_view>

#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "testing/unit/refusal.h"
#include "testing/unit/sanitizers.h"

namespace cmapsim {
inline namespace unit {
namespace {

void AddUsersDirectories(FileSpec& files) {
  const std::string list = OwnVariable("CMAPSIM_WRITABLE");
  for (const std::string_view word : SplitAt(list, ':')) {
    if (word.empty()) continue;
    const std::string path(word);
    if (std::error_code error; !std::filesystem::is_directory(path, error))
      RefuseTests("CMAPSIM_WRITABLE: " + path + " is not an existing directory");
    files.writable.push_back(std::filesystem::absolute(path));
  }
}

// These are directories of their own, unlike those of logs and coverage data, which are often the
// working directory.
void AddOutputDirectories(FileSpec& files) {
  for (const char* const name : {"TEST_UNDECLARED_OUTPUTS_DIR", "COVERAGE_DIR",
                                 "TEST_UNDECLARED_OUTPUTS_ANNOTATIONS_DIR", "GCOV_PREFIX"}) {
    const std::string path = OwnVariable(name);
    if (path.empty()) continue;
    // A directory that contains the working directory would expose the client's files too.
    std::error_code error;
    const auto whole = std::filesystem::weakly_canonical(std::filesystem::absolute(path), error);
    if (!std::filesystem::current_path().lexically_relative(whole).native().starts_with(".."))
      continue;
    files.writable.push_back(whole);
  }
}

// The test program writes its own counters, but a case's child processes and plug-ins do not.
void AddCoverageFiles(FileSpec& files) {
  files.real_files = {{"/", ".gcda"}, {"/", ".profraw"}};
  // The name may have patterns such as %p and %4m.
  const std::string name = OwnVariable("LLVM_PROFILE_FILE");
  if (name.empty() || name.ends_with(".profraw")) return;
  const size_t pattern = name.find_first_not_of("%0123456789", name.rfind('%'));
  if (pattern == name.npos) return files.writable.push_back(name);
  files.real_files.emplace_back(std::filesystem::current_path() / name.substr(0, name.find('%')),
                                name.substr(pattern + 1));
}

void AddSanitizerLogs(FileSpec& files) {
  for (const std::string tool : {"ASAN", "LSAN", "TSAN", "UBSAN"}) {
    const std::string function = "__" + LowerCase(tool) + "_default_options";
    const auto defaults =
        reinterpret_cast<const char* (*)()>(dlsym(RTLD_DEFAULT, function.c_str()));
    const std::string options =
        (defaults == nullptr ? "" : defaults()) + (":" + OwnVariable((tool + "_OPTIONS").c_str()));
    const std::string path = SanitizerOption(options, "log_path");
    if (path.empty() || path == "stderr" || path == "stdout") continue;
    files.real_files.emplace_back(std::filesystem::absolute(path + "."),
                                  SanitizerOption(options, "log_suffix"));
  }
}

FileSpec FindFilesOfCases() {
  FileSpec files = {.changes = FileSpec::kPrivate};
  AddUsersDirectories(files);
  AddOutputDirectories(files);
  AddCoverageFiles(files);
  AddSanitizerLogs(files);
  return files;
}

}  // namespace

const FileSpec& FilesOfCases() {
  static const auto* const files = new FileSpec(FindFilesOfCases());
  return *files;
}

}  // namespace unit
}  // namespace cmapsim
