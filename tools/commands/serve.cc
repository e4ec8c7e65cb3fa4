// cmapsim serve: serves CMAP over real IPC, for clients that cannot run in a world.

#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "conformance/report/terminal/wrap.h"
#include "sim/core/process/files.h"
#include "sim/core/process/process.h"
#include "sim/core/text.h"
#include "sim/plan/fault.h"
#include "sim/plan/plan.h"
#include "sim/service/model/configured_keys.h"
#include "sim/service/server/planned_service.h"
#include "sim/world/sandbox/isolation/isolation.h"
#include "tools/commands/commands.h"
#include "tools/commands/core/command_start.h"
#include "tools/commands/core/exit_status.h"
#include "tools/commands/core/options/nearest.h"
#include "tools/commands/core/options/option_rules.h"
#include "tools/commands/plan_options.h"
#include "tools/commands/program/find_program.h"
#include "tools/commands/service_companion.h"

namespace cmapsim {
inline namespace tools {
namespace {

// The variable that gives the control socket's path to the command, and to --tell.
constexpr char kControlVariable[] = "CMAPSIM_CONTROL";
// A path in the command's own /dev/shm.
constexpr char kOwnControl[] = "/dev/shm/cmapsim-control";

struct ServeOptions {
  std::string plan;
  std::string transport;
  std::string name = "cmap";
  std::string control;
  std::vector<std::string> tell;
  std::vector<std::string> command;
};

void PrintServiceMessage(const std::string& line) { Inform("cmapsim: " + line); }

// Refuses steps of clients and faults of their hosts, because the clients are real.
ErrorOr<void> CheckServedPlan(const Plan& plan, const std::string& file) {
  for (const Step& step : plan.steps) {
    if (IsOtherStep(step) && step.op != Op::kSignal && step.op != Op::kInput) continue;
    return Error(file + ": step " + std::to_string(step.id) + " (" + std::string(OpName(step.op)) +
                 ") is a client step, but here the clients are real programs; use only peer steps "
                 "(`by: peer`) and service steps");
  }
  if (!plan.tasks.empty()) {
    return Error(
        file +
        ": tasks are client threads, but here the clients are real programs; remove `tasks`");
  }
  for (const Fault& fault : plan.faults) {
    if (!RowOf(fault.kind).OfHost()) continue;
    return Error(file + ": " + FaultName(fault) +
                 " is a host fault, which cannot be injected into real clients; use only service "
                 "faults, or use `cmapsim run`");
  }
  return {};
}

ErrorOr<server::PlannedServiceOptions> ServiceOptionsOf(const ServeOptions& options) {
  server::PlannedServiceOptions service;
  if (!options.plan.empty()) {
    auto plan = ReadPlanWithCluster(options.plan);
    if (!plan) return Error(std::move(plan.error()));
    if (auto fits = CheckServedPlan(*plan, options.plan); !fits) return Error(fits.error());
    if (auto valid = model::CheckCluster(plan->cluster); !valid)
      return Error(options.plan + ": " + valid.error());
    service.plan = std::move(*plan);
  }
  if (!options.transport.empty()) {
    service.plan.transport = options.transport == "shm" ? Transport::kShm : Transport::kSocket;
  }
  service.name = options.name;
  service.serves_others = !options.command.empty() || options.name == "cmap";
  service.control = options.control;
  service.say = &PrintServiceMessage;
  service.conclude = [](const Plan& plan, std::string_view trace) {
    PrintPlanNotes("", plan, trace, {.service = PlanService::kOfServe, .shows_switches = true});
  };
  return service;
}

int ServeInThisProcess(const server::PlannedServiceOptions& options) {
  server::PlannedService service(options);
  if (auto begun = service.Start(); !begun) return FailWith(begun.error());
  PrintServiceMessage("serving " + options.name + " over " +
                      std::string(TransportName(options.plan.transport)) +
                      " until this process is terminated");
  if (service.Run()) return kConforms;
  return service.refusal().empty() ? kProblem : FailWith(service.refusal());
}

int StatusOf(const std::string& program, const IsolatedEnd& end) {
  if (end.lost)
    return FailWith("the sandbox's supervisor process was killed, which also killed " + program);
  if (end.execution_error != 0) {
    return FailWith("cannot start " + program + ": " + std::strerror(end.execution_error));
  }
  if (!WIFSIGNALED(end.status)) return WEXITSTATUS(end.status);
  const int signal = WTERMSIG(end.status);
  const char* name = sigabbrev_np(signal);
  PrintServiceMessage(program + " was killed by SIG" +
                      (name != nullptr ? name : std::to_string(signal)));
  return ShellStatus(end.status);
}

int ServeCommand(server::PlannedServiceOptions options, const std::vector<std::string>& command) {
  if (const auto outside = CheckOutsideWorld(); !outside) return FailWith(outside.error());
  const auto program = FindProgram(command.front());
  if (!program) return FailWith(program.error());
  if (options.control.empty()) options.control = kOwnControl;
  const ServiceCompanion service(options);
  const auto isolation =
      Isolation::Enter({.companion = std::cref(service), .companion_first = true});
  if (!isolation) {
    return FailWith(
        "cannot create namespaces for " + command.front() + ": " + isolation.error() +
        "; allow namespaces in the container (docker run --security-opt seccomp=unconfined "
        "--cap-add SYS_ADMIN), or run `cmapsim serve` without a command");
  }
  const IsolatedStart start = {
      .program = *program,
      .arguments = command,
      .variables = OwnVariables({std::string(kControlVariable) + "=" + options.control})};
  if (const auto begun = (*isolation)->Start(start); !begun) return FailWith(begun.error());
  IsolatedEnd end;
  while (!(*isolation)->Ended(end, -1)) {
  }
  if (const auto intact = service.Check(); !intact) return FailWith(intact.error());
  return StatusOf(command.front(), end);
}

// The lines that the service answers: all but empty ones and comments.
std::vector<std::string> ControlLinesToSend(const std::vector<std::string>& texts) {
  std::vector<std::string> lines;
  for (const std::string& text : texts) {
    for (const std::string_view whole : SplitAt(text, '\n')) {
      const std::string_view line = Trimmed(whole);
      if (!line.empty() && !line.starts_with('#')) lines.emplace_back(line);
    }
  }
  return lines;
}

// Sends the lines to a running `cmapsim serve`, and prints the answers.
int SendControlLines(const ServeOptions& options) {
  const std::vector<std::string> lines = ControlLinesToSend(options.tell);
  if (lines.empty())
    return FailWith("--tell: the line is empty; expected a step, a fault or \"dump\"");
  const char* variable = std::getenv(kControlVariable);
  const std::string path =
      options.control.empty() && variable != nullptr ? variable : options.control;
  if (path.empty()) {
    return FailWith(
        std::string("--tell needs a control socket: pass --control=PATH, or run this command under "
                    "`cmapsim serve -- COMMAND`"));
  }
  sockaddr_un address = {};
  address.sun_family = AF_UNIX;
  if (path.size() >= sizeof address.sun_path) {
    return FailWith("cannot reach the control socket " + path + ": the path is longer than " +
                    Count(sizeof address.sun_path - 1, "byte") +
                    "; use a shorter one, such as a relative path");
  }
  path.copy(address.sun_path, path.size());
  const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (connect(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0) {
    const std::string why = std::strerror(errno);
    close(fd);
    return FailWith("cannot connect to the control socket " + path + ": " + why);
  }
  std::string text;
  for (const std::string& line : lines) text += line + "\n";
  const bool sent = SendAll(fd, text);
  // The last line of an answer begins with the result. `dump` has other lines before it.
  size_t answered = 0;
  size_t done = 0;
  std::string said;
  std::array<char, 65536> bytes;
  while (sent && answered < lines.size()) {
    const ssize_t size = recv(fd, bytes.data(), bytes.size(), 0);
    if (size <= 0) break;
    said.append(bytes.data(), static_cast<size_t>(size));
    for (size_t end = said.find('\n'); end != said.npos; end = said.find('\n')) {
      const std::string line = said.substr(0, end);
      said.erase(0, end + 1);
      std::puts(line.c_str());
      if (!line.starts_with("CS_") && !line.starts_with("error: ")) continue;
      ++answered;
      if (line.starts_with("CS_OK")) ++done;
    }
  }
  close(fd);
  if (answered < lines.size()) return FailWith("the service at " + path + " did not answer");
  return done == lines.size() ? kConforms : kFinding;
}

int Run(const ServeOptions& options) {
  if (!options.tell.empty()) return SendControlLines(options);
  auto service = ServiceOptionsOf(options);
  if (!service) return FailWith(service.error());
  return options.command.empty() ? ServeInThisProcess(*service)
                                 : ServeCommand(std::move(*service), options.command);
}

}  // namespace

Command AddServe(CommandLine& line) {
  auto options = std::make_shared<ServeOptions>();
  CommandLine& serve =
      line.AddSubcommand("serve", "Run the simulated CMAP service in real time, for real clients");
  serve.AddOption("--plan", takes::kInputFile, options->plan,
                  "Plan with initial keys, service faults and steps of simulated clients, or - for "
                  "standard input");
  serve.AddChoice("--transport", {"shm", "socket"}, options->transport,
                  "IPC transport of libqb (default: as in the plan)");
  serve.AddOption("--name", "NAME", options->name,
                  "Name under which the service listens (default: cmap)");
  serve.AddOption("--control", takes::kPath, options->control,
                  "Create a socket at PATH that accepts steps, faults and `dump`, one per line");
  serve.AddOption(
      "--tell", "LINE", options->tell,
      "Send LINE to the control socket of a running service and print the answer; repeatable");
  serve.AddOption("command", "COMMAND ARG...", options->command,
                  "Command to run with the service in private namespaces, given after --");
  DeclareServeRules(serve);
  serve.SetFooter(
      "With a command, the service stops when the command exits, and cmapsim returns its status.\n"
      "Without a command, the service runs until it receives SIGINT or SIGTERM.\n"
      "With --tell, the exit status is 0 if every answer is CS_OK, and 1 otherwise.\n"
      "The exit status is 2 if the service cannot start, or does not answer.\n\n"
      "Examples:\n"
      "  cmapsim serve -- sh -c 'corosync-cmapctl -s test.a u8 1; corosync-cmapctl -g test.a'\n"
      "  cmapsim serve --plan=PLAN --transport=socket -- ./my-tests\n"
      "  cmapsim serve --name=cmap --control=/tmp/control");
  return {&serve, [options] { return Run(*options); }};
}

}  // namespace tools
}  // namespace cmapsim
