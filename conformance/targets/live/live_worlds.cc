#include "conformance/targets/live/live_worlds.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <utility>
#include <variant>

#include "sim/core/machine/memory_file.h"
#include "sim/core/process/files.h"
#include "sim/plan/trace/command_effects.h"
#include "sim/world/init/persistent/persistent_world.h"
#include "sim/world/world.h"

namespace cmapsim {
inline namespace targets {
namespace {

constexpr int kWantsNewWorld = 75;  // EX_TEMPFAIL

// A key of the statistics, or a prefix that can cover one.
bool CanNameStatistic(const Step* step) {
  constexpr std::string_view kPrefix = "stats.";
  if (!step->key) return step->op == Op::kIterInit || step->op == Op::kTrackAdd;
  const std::string_view key = step->key->c_str();  // the library reads up to a NUL
  return key.starts_with(kPrefix) || kPrefix.starts_with(key);
}

ErrorOr<RunResult> RunOneWorld(const std::shared_ptr<ChildHost>& host, const WorldSpec& spec) {
  const Plan none;
  const auto world = World::Start(host, spec, std::cref(none));
  return world ? (*world)->Run() : Error(world.error());
}

}  // namespace

ErrorOr<int> RunLiveWorlds(const std::shared_ptr<ChildHost>& host, WorldSpec spec, bool can_copy) {
  const MemoryFile left("cmapsim-request");
  const MemoryFile checkpoint("cmapsim-world");
  if (fcntl(left.fd(), F_SETFD, 0) != 0) return SystemError("cannot create an in-memory file");
  std::get<OwnInitEntry>(spec.entry)
      .words.push_back(std::string(kSuccessionArgument) + "=" + std::to_string(left.fd()));
  for (;;) {
    const auto ended = RunOneWorld(host, spec);
    if (!ended) return Error(ended.error());
    if (ended->saved) {
      spec.checkpoint = {.from = checkpoint.fd()};
    } else if (!ended->checkpoint_obstacle.empty()) {
      spec.checkpoint = {};
      can_copy = false;
    } else if (ended->status != W_EXITCODE(kWantsNewWorld, 0)) {
      return ended->status;
    } else if (std::exchange(can_copy, false)) {
      // Make the checkpoint only in the second world, because most workers need only one world.
      spec.checkpoint = {.into = checkpoint.fd()};
    }
  }
}

std::optional<std::string> WorldSequence::Arrive() const {
  fcntl(fd_, F_SETFD, FD_CLOEXEC);
  OfferCheckpoint();
  lseek(fd_, 0, SEEK_SET);
  const std::string left = ReadAll(fd_).value_or("");
  return left.empty() ? std::nullopt : std::optional(left.substr(1));
}

int WorldSequence::Leave(std::string_view request) const {
  const bool is_left = ftruncate(fd_, 0) == 0 && lseek(fd_, 0, SEEK_SET) == 0 &&
                       WriteAll(fd_, "R") && WriteAll(fd_, request);
  return is_left ? kWantsNewWorld : 1;
}

bool ReadsStatistics(const Plan& plan) {
  const std::vector<const Step*> steps = StepsById(plan);
  const auto connects = [](const Step* step) {
    return step->op == Op::kInitializeMap && step->mode == kStatsMap;
  };
  return std::ranges::any_of(steps, connects) && std::ranges::any_of(steps, &CanNameStatistic);
}

bool ChangesKeyOfDaemon(const Plan& plan) {
  return std::ranges::any_of(StepsById(plan), [](const Step* step) {
    return ChangesKey(step->op) && step->key && IsKeyOfDaemon(*step->key);
  });
}

}  // namespace targets
}  // namespace cmapsim
