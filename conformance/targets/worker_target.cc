#include "conformance/targets/worker_target.h"

#include <algorithm>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>

#include "conformance/targets/killed_worker.h"
#include "sim/core/text.h"
#include "sim/world/corosync/build_tree.h"

namespace cmapsim {
inline namespace targets {

ErrorOr<std::string_view> WorkerTarget::Run(const Plan& plan, TraceLevel level) {
  return RunRepeated(plan, level, 1);
}

ErrorOr<std::string_view> WorkerTarget::RunRepeated(const Plan& plan, TraceLevel level,
                                                    uint32_t repeat) {
  if (!plan.tasks.empty() && !info_.schedules_client()) {
    return Error(info_.is_driver ? "the plan has `tasks`, but a driver has only one thread; remove "
                                   "`tasks`, or give --library"
                                 : "the plan has `tasks`, but threads cannot be scheduled in real "
                                   "time; leave out --real-time");
  }
  if (plan.transport == info_.transport)
    return RunUnlessKilled(*worker_, info_, plan, level, repeat);
  plan_ = plan;
  plan_.transport = info_.transport;
  return RunUnlessKilled(*worker_, info_, plan_, level, repeat);
}

// If a live worker has ended meanwhile, its daemon has ended too.
LostDaemons WorkerTarget::AwaitCleanUp() {
  if (!info_.live() || worker_->died()) return {};
  const std::optional<std::string> said = worker_->AwaitCleanUp();
  LostDaemons lost_daemons;
  if (said && said->size() == sizeof lost_daemons) {
    memcpy(&lost_daemons, said->data(), sizeof lost_daemons);
  } else if (worker_->died()) {
    lost_daemons.daemons_ended = 1;
  }
  return lost_daemons;
}

WorkerOptions WorkerTarget::OptionsFor(const std::string& executable, const std::string& library,
                                       const std::string& libqb_directory) {
  const bool bare = library.find('/') == std::string::npos;
  WorkerOptions options;
  options.executable = executable;
  options.arguments = {"--library=" + (bare ? "./" + library : library)};
  options.library_directory = DirectoriesOfLibrary(library, libqb_directory);
  return options;
}

std::string_view WorkerTarget::LineOf(std::string_view information, std::string_view name) {
  constexpr std::string_view kBehindName = ": ";
  while (!information.empty()) {
    const std::string_view line = TakeTo(information, "\n");
    if (!line.starts_with(name) || !line.substr(name.size()).starts_with(kBehindName)) continue;
    return line.substr(name.size() + kBehindName.size());
  }
  return {};
}

std::vector<std::string> WorkerTarget::ListOf(std::string_view text) {
  constexpr std::string_view kBetween = ", ";
  std::vector<std::string> words;
  while (!text.empty()) {
    const size_t end = std::min(text.find(kBetween), text.size());
    words.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + kBetween.size(), text.size()));
  }
  return words;
}

TargetInfo WorkerTarget::InfoOf(const TargetSpec& spec, std::string_view how,
                                std::string_view said) {
  const bool is_driver = !spec.driver.empty();
  return {.name = std::string(is_driver ? LineOf(said, "name") : "libcmap") + ", " +
                  std::string(how) + ", " + std::string(TransportName(spec.transport)),
          .library = is_driver ? spec.driver : spec.library,
          .library_sha256 = spec.library_sha256,
          .version = spec.version,
          .libqb = spec.libqb,
          .libqb_directory = spec.libqb_directory,
          .service = "sim",
          .transport = spec.transport,
          .lacking_functions = ListOf(LineOf(said, "lacks")),
          .is_driver = is_driver,
          .starts_threads = !LineOf(said, "threads").empty()};
}

}  // namespace targets
}  // namespace cmapsim
