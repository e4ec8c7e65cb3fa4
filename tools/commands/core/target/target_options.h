// The options that select the target under test, and the targets themselves.
//
//   TargetOptions options;
//   AddTargetOptions(*subcommand, options);
//   ...
//   auto setup = PrepareTestSetup(options);        // finds and checks library and daemon
//   auto target = setup->OpenSimulated(Transport::kShm);
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "conformance/targets/daemon/service_probe.h"
#include "conformance/targets/target.h"
#include "sim/core/error_or.h"
#include "tools/commands/core/command_line.h"
#include "tools/commands/core/target/library.h"

namespace cmapsim {
inline namespace tools {

struct TargetOptions {
  std::string library;               // empty: the machine's
  std::string corosync;              // empty: the machine's
  std::string corosync_library_dir;  // empty: the system's libraries
  std::string driver;                // a shell command that makes the calls instead of a library
  std::string service_command;       // starts another service than corosync; empty: none
  bool real_time = false;            // live targets run on the machine's clock
  // Not an option: run cmapsim's own service instead of the daemon.
  bool served = false;
  // Not an option either: whether the command needs the library's version.
  bool versioned = true;
  // Nor this: what the user has named must be tested, so TestSetup::unused is no mere note.
  bool is_check = false;
  // Nor this: false if only the simulated service is used.
  bool runs_service = true;
};

void AddTargetOptions(CommandLine& command, TargetOptions& options);

// The transports for a value of --transport: shm, socket, or both for any other word.
[[nodiscard]] std::vector<Transport> TransportsOf(const std::string& name);

using OpenedTarget = ErrorOr<std::unique_ptr<Target>>;

// Everything that is needed to open targets. It is found and checked once.
struct TestSetup {
  LibraryFile library;   // with a driver, `path` is its command
  std::string driver;    // empty: the library is called directly
  std::string corosync;  // empty: there is none
  bool served = false;   // `corosync` is cmapsim's own service
  std::string corosync_library_dir;
  std::string service_command;  // empty: the service is corosync, or ours
  bool real_time = false;
  ProbedService service;  // the properties of that service
  // Why live runs are not possible, and what to do. Empty if they are.
  std::string no_live;
  // Why a directory of --corosync-library-dir has no effect. Empty if each has one.
  std::string unused;

  // Whether the service supports the transport. corosync supports all. If another service lacks it,
  // OpenLive uses its first one.
  [[nodiscard]] bool SupportsTransport(Transport transport) const;
  [[nodiscard]] OpenedTarget OpenSimulated(Transport transport) const;
  [[nodiscard]] OpenedTarget OpenLive(Transport transport, bool patient = false) const;
};

// Finds and checks the library and the service. The error says what is missing. Fails if a given
// corosync does not exist, or if the service of --service-command accepts no clients.
[[nodiscard]] ErrorOr<TestSetup> PrepareTestSetup(const TargetOptions& options);

}  // namespace tools
}  // namespace cmapsim
