// A new world for a guest (guest.h), as its owner and the guest itself see it.
//
//   auto world = GuestWorld::Begin(plan, {.folder = SimFolderOf(own_file), .horizon_ns = kHour});
//   const pid_t guest = fork();
//   if (guest == 0) {
//     (*world)->Join();                 // from here on time is virtual
//     Order(step);
//     NoteEnding("finished");
//     _exit(0);
//   }
//   const auto end = (*world)->Await(guest, [] {});
//   end->ending == "finished"; end->trace;
//
// The world's processes and files are gone when Await returns, and soon after the owner's end.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/error_or.h"
#include "sim/kernel/shared/memory.h"
#include "sim/plan/plan.h"
#include "sim/world/making/new_world.h"

namespace cmapsim {
inline namespace world {

// The folder `sim` of cmapsim's files, for a file in one of its folders.
[[nodiscard]] std::string SimFolderOf(const std::string& file);

// In the folder GuestOptions::corosync: a World that has the daemon and its nodes.
inline constexpr char kModelOfWorld[] = "world";

struct GuestOptions {
  std::string folder;   // from SimFolderOf
  std::string preload;  // below it: the library for the programs that the guest executes
  // A folder with what a world beside the real corosync begins with. Empty: it is simulated.
  std::string corosync = {};
  bool is_plan_client = false;  // as in AdoptedProcess
  bool traces = true;           // the trace has the host level
  Nanos call_ns = 0;            // what a call costs
  Nanos horizon_ns = 0;         // after the last request or step of others the run is a stall
  uint64_t call_limit = 0;      // as in World
  uint64_t idle_limit = 0;
  uint64_t output_limit = 0;
  Nanos processor_limit_ns = 0;
};

struct GuestEnd {
  std::string ending;  // as in the last line of the trace
  std::string trace;   // with its ending
};

class GuestWorld {
 public:
  // The service carries out all steps of the plan, and their `after` counts from the start.
  [[nodiscard]] static ErrorOr<std::unique_ptr<GuestWorld>> Begin(const Plan& plan,
                                                                  const GuestOptions& options);
  ~GuestWorld();
  GuestWorld(const GuestWorld&) = delete;
  GuestWorld& operator=(const GuestWorld&) = delete;

  // In a child of the owner, which has one thread. If that fails, the process ends.
  void Join();
  // Calls `look` every 50 ms. Fails if the world could not do its part.
  [[nodiscard]] ErrorOr<GuestEnd> Await(pid_t guest, const std::function<void()>& look);

  // The owner can be the guest itself, for a debugger. The world kills it at every ending but its
  // own call of Leave.
  [[nodiscard]] ErrorOr<void> JoinAsOwner();
  [[nodiscard]] ErrorOr<GuestEnd> Leave();

  // Ends the world from outside.
  void End(WorldEnd end) { world_->end = end; }
  [[nodiscard]] const SharedState& shared() const;

 private:
  GuestWorld() = default;
  [[nodiscard]] ErrorOr<void> Start(const Plan& plan, const GuestOptions& options,
                                    const std::string& kernel, const std::string& folder);
  [[nodiscard]] ErrorOr<void> Spawn(const std::string& kernel, const std::string& first);
  [[nodiscard]] ErrorOr<void> Visit();
  // Returns false if the keeper has not ended in that time.
  [[nodiscard]] bool AwaitKeeper(int timeout_ms);
  [[nodiscard]] ErrorOr<GuestEnd> Read(int status) const;

  std::unique_ptr<NewWorld> made_;
  World* world_ = nullptr;
  int link_ = -1;  // to the keeper (visit.h): each sees the other's end
  pid_t keeper_ = -1;
};

// In the guest, and in its children. --------------------------------------------------------------

// Has the service carry out a step of others, and returns its answer (sim/server/leader.h).
std::string Order(const Step& step);
// Adds a fault to the world's plan. A fault of the service counts from now on.
[[nodiscard]] ErrorOr<void> AddFault(const Fault& fault);
// The keys that the service had when it was stopped or killed last.
[[nodiscard]] std::vector<FirstKey> LastKeys();
// What the service and the world's /dev/shm still have of clients.
struct ServiceLeft {
  int64_t connections = 0;
  int64_t damaged = 0;
  int64_t files = 0;
  int64_t empty_folders = 0;
};
[[nodiscard]] ServiceLeft LeftInService();
// Nothing is a stall until the horizon after this much time.
void ExpectWait(Nanos duration_ns);
// The ending of the trace, if the guest ends now.
void NoteEnding(std::string_view ending);

}  // namespace world
}  // namespace cmapsim
