// What the commands of a cluster's plan can do to a node, and by which files, signals and requests.
// The kernel records these effects, and knows nothing else of corosync.
#pragma once

#include <signal.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string_view>

namespace cmapsim {
inline namespace trace {

// What a command in a cluster comes from. An index beside it is a position in that list, such as
// the plan's steps. A node's own programs follow those of all nodes.
enum class Source : uint8_t { kStep, kProgram, kOracle, kKey, kService };

// What a command, a call or an initial key of the plan has done to a node.
enum class CommandEffect : uint8_t {
  kSetsKey,          // or deletes it; only one for which IsKeyOfDaemon holds
  kEditsSetting,     // corosync reads a file in which a command has changed this key
  kSetsVotes,        // or expected votes
  kUsesSockets,      // as the transport to corosync, on which the kernel does not see its requests
  kRegistersDevice,  // a quorum device
  kReloads,
  kWritesFile,  // in /etc/corosync
  kSignalsDaemon,
  kEndsDaemon,  // by corosync_cfg_try_shutdown
  kStartsDaemon,
  kWritesDisk,  // a shared one, and not as sbd does
};

// Whether corosync itself acts on this key of CMAP.
[[nodiscard]] constexpr bool IsKeyOfDaemon(std::string_view key) {
  constexpr std::string_view kPrefixes[] = {"totem.",  "quorum.", "nodelist.",           "logging.",
                                            "uidgid.", "pload.",  "runtime.force_gather"};
  return std::ranges::any_of(kPrefixes, [&](auto prefix) { return key.starts_with(prefix); });
}

// Whether this signal can disturb corosync. At SIGUSR2 it only writes its state to the log.
[[nodiscard]] constexpr bool DisturbsDaemon(int signal) {
  return signal != SIGCONT && signal != SIGUSR2;
}

// The effect, if any, of opening this file for writing, or of creating, renaming or removing it.
[[nodiscard]] constexpr std::optional<CommandEffect> EffectOfFile(Source source,
                                                                  std::string_view path) {
  if (path.ends_with("/run/corosync.pid")) return CommandEffect::kStartsDaemon;
  // Ignore the daemons that cmapsim starts, because they set no keys and no votes.
  if (source != Source::kService && path.starts_with("/dev/shm/qb-") &&
      (path.ends_with("control-cmap") || path.ends_with("control-votequorum")))
    return CommandEffect::kUsesSockets;
  const bool is_backup = path.starts_with("/etc/corosync/corosync.conf.");
  if (path.starts_with("/etc/corosync") && !is_backup) return CommandEffect::kWritesFile;
  return std::nullopt;
}

// A kind of IPC request that changes the daemon's state, and the effect that is recorded for it.
struct ChangingRequest {
  std::string_view ring;  // as the names of its files end, before "header" and "data"
  uint32_t id;            // from corosync's ipc_*.h
  CommandEffect effect;
};
inline constexpr ChangingRequest kChangingRequests[] = {
    {"request-cmap-", 0, CommandEffect::kSetsKey},  // set
    {"request-cmap-", 1, CommandEffect::kSetsKey},  // delete
    {"request-cmap-", 3, CommandEffect::kSetsKey},  // increment or decrement
    {"request-votequorum-", 1, CommandEffect::kSetsVotes},
    {"request-votequorum-", 2, CommandEffect::kSetsVotes},
    {"request-votequorum-", 5, CommandEffect::kRegistersDevice},
    {"request-cfg-", 7, CommandEffect::kReloads}};

}  // namespace trace
}  // namespace cmapsim
