#include "testing/fuzz/resources/own_resources.h"

#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <string>

#include "testing/fuzz/engine/engine.h"
#include "testing/fuzz/engine/refusal.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// The client's own files are simulated, so this limit has hit the fuzzer, often at a memfd.
void RefuseFileSizeLimit(int /*signal*/, siginfo_t* /*info*/, void* /*context*/) {
  Refuse(
      "the fuzzer reached the file size limit, which also applies to its shared memory; raise the "
      "limit with `ulimit -f unlimited`");
}

void RequireWritable(const std::string& path, std::string_view advice) {
  if (access(path.c_str(), W_OK) == 0) return;
  Refuse("libFuzzer cannot write to " + path + " (" + std::strerror(errno) + "); " +
         std::string(advice));
}

}  // namespace

void GuardOwnResources() {
  // libFuzzer installs no handler for a signal that has one.
  struct sigaction action = {};
  action.sa_sigaction = &RefuseFileSizeLimit;
  action.sa_flags = SA_SIGINFO;
  sigaction(SIGXFSZ, &action, nullptr);
  for (int64_t job = 0; job < TheEngine().jobs; ++job) {
    const std::string log = "fuzz-" + std::to_string(job) + ".log";
    RequireWritable(access(log.c_str(), F_OK) == 0 ? log : ".",
                    "-jobs needs a writable working directory for its logs");
  }
  if (TheEngine().has_temporary_files) {
    const char* const chosen = std::getenv("TMPDIR");
    RequireWritable(chosen != nullptr ? chosen : "/tmp", "set TMPDIR to a writable directory");
  }
}

void RefuseForResource(std::string_view resource, int error) {
  Refuse("cannot get " + std::string(resource) + " (" + std::strerror(error) +
         "); check the resource limits with `ulimit -a`");
}

}  // namespace fuzz
}  // namespace cmapsim
