#include "sim/service/server/planned_service.h"

#include <poll.h>
#include <signal.h>
#include <sys/signalfd.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <optional>
#include <utility>
#include <vector>

#include "sim/core/real_machine.h"
#include "sim/core/text.h"
#include "sim/plan/corosync/read_only_keys.h"
#include "sim/plan/plan_codec.h"
#include "sim/plan/trace/trace.h"
#include "sim/plan/yaml/plan_yaml.h"
#include "sim/service/model/configured_keys.h"

namespace cmapsim::server {
namespace {

std::string NameOf(const Step& step) {
  return "step " + std::to_string(step.id) + ", " + std::string(OpName(step.op)) +
         (step.key ? " " + *step.key : "");
}

// Parses one line of a user as a plan. The error says what is wrong with the line.
tl::expected<Plan, std::string> ParseLine(std::string line) {
  // Accept a line that was copied from a plan's list with its dash, or that lacks its braces.
  if (line.starts_with("- ")) line.erase(0, line.find_first_not_of("- "));
  if (line.starts_with("op: ") || line.starts_with("fault: ")) line = "{" + line + "}";
  auto plan = ParsePlan("cmapsim: 1\nfaults:\n- " + line + "\n", "line");
  if (!plan && line.find("op:") != line.npos) {
    plan = ParsePlan("cmapsim: 1\nsteps:\n- " + line + "\n", "line");
  }
  // Drop the position: it refers to the text of the plan, which the user does not see.
  if (!plan) return tl::unexpected(plan.error().substr(plan.error().find(' ') + 1));
  for (const Fault& planned : plan->faults) {
    if (RowOf(planned.kind).OfHost())
      return tl::unexpected(FaultName(planned) +
                            " is a client-side fault; expected a service.* fault");
  }
  for (const Step& step : plan->steps) {
    const bool of_host = step.op == Op::kSignal || step.op == Op::kInput;
    if (step.op == Op::kGet || ChangesKey(step.op) || (IsOtherStep(step) && !of_host)) continue;
    return tl::unexpected(std::string(OpName(step.op)) +
                          " is a client-side operation; expected get, set, delete, inc, dec, or an "
                          "external step such as reload");
  }
  return plan;
}

// A step has its number within its own plan, so the command also tells the whole plan's.
std::string PlanCommand(const Plan& plan, int64_t step = 0) {
  std::string command = "P";
  command.append(reinterpret_cast<const char*>(&step), sizeof step);
  EncodePlan(plan, command);
  return command;
}

}  // namespace

PlannedService::PlannedService(PlannedServiceOptions options)
    : options_(std::move(options)),
      keys_(model::FirstKeysWithCluster(options_.plan)),
      service_({.name = options_.name,
                .transport = options_.plan.transport,
                .first_keys = &keys_,
                .seed = options_.plan.seed,
                .plan = &options_.plan,
                .serves_others = options_.serves_others,
                .serves_all = options_.serves_all,
                .has_guest = options_.has_guest,
                .has_plan_client = options_.has_plan_client,
                .tells_last_keys = options_.tells_last_keys,
                .environment = options_.environment,
                .spare_directory = options_.spare_directory}) {
  for (const Fault& fault : options_.plan.faults) service_.Arm(fault);
}

void PlannedService::Prepare() { static_cast<void>(cmap::Service(cmap::FreshCorosyncKeys())); }

PlannedService::~PlannedService() {
  for (const auto& [fd, user] : users_) close(fd);
  for (const int fd : {signals_, listener_}) {
    if (fd >= 0) close(fd);
  }
  if (!options_.control.empty() && listener_ >= 0) unlink(options_.control.c_str());
}

void PlannedService::Say(const std::string& line) const {
  if (options_.say) options_.say(line);
}

tl::expected<void, std::string> PlannedService::Start() {
  sigset_t set;
  sigemptyset(&set);
  for (const int signal : {SIGCHLD, SIGTERM, SIGINT, SIGHUP}) sigaddset(&set, signal);
  sigprocmask(SIG_BLOCK, &set, nullptr);
  signals_ = signalfd(-1, &set, SFD_CLOEXEC | SFD_NONBLOCK);
  if (auto listens = ListenOnControlSocket(); !listens) return listens;
  return service_.Start();
}

tl::expected<void, std::string> PlannedService::ListenOnControlSocket() {
  if (options_.control.empty()) return {};
  const auto failed = [this](const std::string& why) {
    return tl::unexpected("cannot create the control socket " + options_.control + ": " + why);
  };
  sockaddr_un address = {};
  address.sun_family = AF_UNIX;
  if (options_.control.size() >= sizeof address.sun_path) {
    return failed("the path is longer than " + std::to_string(sizeof address.sun_path - 1) +
                  " bytes");
  }
  std::memcpy(address.sun_path, options_.control.data(), options_.control.size());
  const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  if (fd < 0 || bind(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0 ||
      listen(fd, SOMAXCONN) != 0) {
    const std::string why = std::strerror(errno);
    if (fd >= 0) close(fd);
    return failed(why);
  }
  listener_ = fd;
  return {};
}

void PlannedService::ScheduleStepsOfPlan() {
  const std::vector<Step>& steps = options_.plan.steps;
  for (size_t i = 0; i < steps.size(); ++i) {
    scheduler_.At(begin_ns_ + steps[i].after_ns.value_or(0), kStep, static_cast<int64_t>(i));
  }
}

void PlannedService::ReplacePlan(int user, Plan plan) {
  service_.Kill();
  options_.plan = std::move(plan);
  keys_ = model::FirstKeysWithCluster(options_.plan);
  service_.Reconfigure(options_.plan.transport, options_.plan.seed);
  for (const Fault& fault : options_.plan.faults) service_.Arm(fault);
  ScheduleStepsOfPlan();
  const auto started = service_.Start();
  SendToUser(user, started ? "CS_OK" : "error: " + started.error());
}

bool PlannedService::Run(std::optional<Nanos> begin) {
  begin_ns_ = begin.value_or(RealNow());
  ScheduleStepsOfPlan();
  const std::vector<Step>& steps = options_.plan.steps;
  while (!failed_) {
    const Nanos now_ns = RealNow();
    while (const auto due = scheduler_.PopDue(now_ns)) {
      if (due->kind == kStep) CarryOut(steps[static_cast<size_t>(due->a)], -1);
      if (due->kind == kOrdered) CarryOut(ordered_[static_cast<size_t>(due->a)], -1);
      if (due->kind == kStart) ActOnService(ServiceAction::kStart);
      if (due->kind == kContinue) ActOnService(ServiceAction::kContinue);
    }
    std::vector<pollfd> polled = {
        {signals_, POLLIN, 0}, {service_.fd(), POLLIN, 0}, {listener_, POLLIN, 0}};
    for (const auto& [fd, user] : users_) {
      if (!user.waits) polled.push_back({fd, POLLIN, 0});
    }
    const auto next_ns = scheduler_.NextTime();
    const Nanos wait_ns = next_ns ? *next_ns - now_ns : 0;
    const timespec wait = ToTimespec(wait_ns);
    ServerEnvironment* const of_guest = options_.has_guest ? options_.environment : nullptr;
    // The service sends notices unasked if there are peers.
    const bool has_peers = !service_.other_nodes().peers().empty();
    if (of_guest != nullptr) of_guest->OnListening(users_.empty() && asked_.empty() && !has_peers);
    ppoll(polled.data(), polled.size(), next_ns ? &wait : nullptr, nullptr);
    if (of_guest != nullptr) of_guest->OnListening(false);
    if (polled[1].revents != 0) ReadAnswers();
    signalfd_siginfo signal = {};
    while (read(signals_, &signal, sizeof signal) == sizeof signal) {
      if (signal.ssi_signo == SIGCHLD) continue;
      ReportPlanAndTrace();
      return true;
    }
    HandleProcessChange();
    if (polled[2].revents != 0) {
      const int user = accept4(listener_, nullptr, nullptr, SOCK_CLOEXEC);
      if (user >= 0) users_[user];
    }
    for (size_t i = 3; i < polled.size(); ++i) {
      if (polled[i].revents != 0) ReceiveFromUser(polled[i].fd);
    }
    ExecuteInputOfAllUsers();
  }
  return false;
}

// Returns false if the frame is an answer.
bool PlannedService::TakeNotice(std::string_view frame) {
  Notice kind = {};
  frame.copy(reinterpret_cast<char*>(&kind), sizeof kind);
  if (kind > Notice::kChangeOfOtherNodes) return false;
  frame.remove_prefix(sizeof kind);
  if (kind == Notice::kLine) Say(std::string(frame));
  if (kind == Notice::kFailure) {
    refusal_ = frame;
    failed_ = true;
  }
  if (kind != Notice::kChangeOfOtherNodes) return true;
  const Step change = DecodePlan(frame).value().steps.front();
  model::OtherNodes& others = service_.other_nodes();
  change.op == Op::kSay
      ? others.Store(change.peer,
                     {change.node, static_cast<uint32_t>(change.context), change.bytes})
      : void(others.Take(change));
  return true;
}

void PlannedService::ReadAnswers() {
  while (const auto answer = service_.alive() ? service_.TakeAnswer() : std::nullopt) {
    if (TakeNotice(*answer)) continue;
    if (asked_.empty()) break;
    const Question question = asked_.front();
    asked_.pop_front();
    DeliverAnswer(question, *answer);
  }
}

// Waits for the answers to earlier steps, so that steps keep their order. It does not wait for a
// stopped service, which cannot answer.
void PlannedService::AwaitAnswers() {
  pollfd polled = {service_.fd(), POLLIN, 0};
  while (!asked_.empty() && !service_.stopped() && poll(&polled, 1, 1) > 0 &&
         (polled.revents & POLLHUP) == 0) {
    ReadAnswers();
  }
}

void PlannedService::HandleProcessChange() {
  PersistentCounters& state = service_.state();
  const ServiceProcess::Change change = service_.PollChange();
  if (change == ServiceProcess::Change::kNone) return;
  if (change == ServiceProcess::Change::kStopped) {
    const Nanos after_ns = std::exchange(state.continue_after_ns, 0);
    if (after_ns > 0) scheduler_.At(RealNow() + after_ns, kContinue);
    return;
  }
  FailOpenQuestions();
  const Nanos after_ns = std::exchange(state.restart_after_ns, 0);
  if (after_ns > 0) scheduler_.At(RealNow() + after_ns, kStart);
  if (change != ServiceProcess::Change::kFailed) return;
  Say("the service exited unexpectedly; this is a bug in cmapsim, so please report it with this "
      "command line");
  failed_ = true;
}

void PlannedService::FailOpenQuestions() {
  for (const Question& question : std::exchange(asked_, {})) DeliverAnswer(question, {});
}

void PlannedService::ActOnService(ServiceAction action) {
  const bool ends = action == ServiceAction::kKill || action == ServiceAction::kStop;
  if (ends && options_.tells_last_keys && service_.alive() && !service_.stopped()) {
    AskService("L", {});
    AwaitAnswers();
  }
  switch (action) {
    case ServiceAction::kKill:
      if (service_.state().cluster.has_model_run()) ReadAnswers();  // for the notices
      service_.Kill();
      return FailOpenQuestions();
    case ServiceAction::kStop:
      return service_.Stop();
    case ServiceAction::kContinue:
      return service_.Continue();
    case ServiceAction::kStart:
      if (auto started = service_.Start(); !started) Say(started.error());
  }
}

bool PlannedService::OutlivesService(const Step& step) {
  return OutlivesCorosync(step, options_.plan, {service_.other_nodes(), service_.state().cluster});
}

void PlannedService::TakeStepWithoutService(const Step& step, int user) {
  const cmap::CsError result = service_.other_nodes().TakeWhileDead(step, keys_);
  const std::string name = CsErrorName(static_cast<int32_t>(result));
  if (options_.environment != nullptr) options_.environment->OnStep(step, name);
  if (user < 0 && result != cmap::CsError::kOk) TraceStep(step, name);
  if (model::RestartsLocalNode(step, keys_)) ActOnService(ServiceAction::kStart);
  SendToUser(user, name);
}

void PlannedService::CarryOut(const Step& step, int user) {
  ServerEnvironment* const environment = options_.environment;
  if (user < 0 || step.op == Op::kService) TraceStep(step, "CS_OK");
  if (step.op == Op::kService || step.op == Op::kSignal || step.op == Op::kInput) {
    if (user < 0) AwaitAnswers();
    if (environment != nullptr) environment->OnStep(step, "CS_OK");
  }
  if (step.op == Op::kSignal || step.op == Op::kInput) {
    if (environment != nullptr) environment->Reach(step);
    return;
  }
  if (step.op == Op::kService) {
    ActOnService(step.action);
    if (user >= 0) SendToUser(user, "CS_OK");
    return;
  }
  if (!service_.alive() && OutlivesService(step)) return TakeStepWithoutService(step, user);
  if (step.op == Op::kReload && service_.alive()) service_.RememberReload(step);
  if (service_.alive() && (ChangesMembership(step) || IsOfGroupPeer(step.op)))
    static_cast<void>(service_.other_nodes().Take(step));
  Plan plan;
  plan.steps.push_back(step);
  AskService(PlanCommand(plan, step.id), {.user = user, .step = user < 0 ? &step : nullptr});
}

void PlannedService::ScheduleOrCarryOut(const Step& step, int user) {
  if (step.after_ns) {
    scheduler_.At(RealNow() + *step.after_ns, kOrdered, std::ssize(ordered_) - 1);
    return SendToUser(user, "CS_OK");
  }
  const bool asks = step.op != Op::kService && step.op != Op::kSignal && step.op != Op::kInput;
  if (asks && (service_.alive() ? !service_.stopped() : OutlivesService(step)))
    return CarryOut(step, user);
  if (step.op != Op::kGet || step.by != Actor::kClient) CarryOut(step, -1);
  SendToUser(user, !asks ? "CS_OK" : service_.alive() ? "stopped" : "dead");
}

void PlannedService::AskService(const std::string& command, const Question& question) {
  if (!service_.alive()) return DeliverAnswer(question, {});
  if (question.user >= 0) users_[question.user].waits = true;
  asked_.push_back(question);
  service_.Ask(command);
}

// An empty answer means that the service has ended.
void PlannedService::DeliverAnswer(const Question& question, std::string_view answer) {
  auto result = static_cast<int32_t>(cmap::CsError::kLibrary);
  if (question.wants_text)
    return SendToUser(question.user,
                      answer.empty() ? "dead" : std::string(answer.substr(sizeof result)));
  Plan told;
  if (answer.size() >= sizeof result) {
    std::memcpy(&result, answer.data(), sizeof result);
    told.keys = DecodeKeys(answer.substr(sizeof result));
  }
  const std::string name = CsErrorName(result);
  if (question.step != nullptr) {
    if (options_.environment != nullptr) {
      // Report the result only if the service died. Otherwise the service has reported the result
      // itself, before its clients could act on the step.
      if (answer.empty()) options_.environment->OnStep(*question.step, name);
    } else if (result != static_cast<int32_t>(cmap::CsError::kOk)) {
      Say(NameOf(*question.step) + ": " + name);
      TraceStep(*question.step, name);
    }
    return;
  }
  const bool has_keys = told.keys && !told.keys->empty();
  ProtectKeysOfCorosync(told);
  if (question.dump && has_keys) return SendToUser(question.user, FormatPlan(told) + name);
  const std::string value = has_keys ? " " + FormatValue(told.keys->front().value) : "";
  SendToUser(question.user, name + value);
}

void PlannedService::SendToUser(int user, const std::string& text) {
  const auto found = users_.find(user);
  if (found == users_.end()) return;
  const std::string line = text + "\n";
  for (size_t sent = 0; sent < line.size();) {
    // Wait at most kPatienceMs for a user who does not read.
    pollfd writable = {user, POLLOUT, 0};
    constexpr int kPatienceMs = 1000;
    const bool can = poll(&writable, 1, kPatienceMs) > 0;
    const ssize_t n =
        can ? send(user, line.data() + sent, line.size() - sent, MSG_NOSIGNAL | MSG_DONTWAIT) : -1;
    if (n <= 0) {
      shutdown(user, SHUT_RDWR);
      break;
    }
    sent += static_cast<size_t>(n);
  }
  found->second.waits = false;
}

void PlannedService::ReceiveFromUser(int fd) {
  std::array<char, 65536> bytes;
  const ssize_t size = recv(fd, bytes.data(), bytes.size(), MSG_DONTWAIT);
  if (size < 0 && (errno == EAGAIN || errno == EINTR)) return;
  User& user = users_[fd];
  if (size > 0) user.lines.append(bytes.data(), static_cast<size_t>(size));
  if (size > 0 && (user.lines.size() <= kMaxPlanTextSize || options_.has_guest)) return;
  // At the end of the input, complete a last line that lacks its newline.
  if (size == 0 && !user.lines.empty() && !user.lines.ends_with('\n')) {
    return user.lines.push_back('\n');
  }
  users_.erase(fd);
  close(fd);
}

void PlannedService::ExecuteInputOfAllUsers() {
  std::vector<int> all;
  for (const auto& [fd, user] : users_) all.push_back(fd);
  for (const int fd : all) ExecuteInputOf(fd);
}

void PlannedService::ExecuteInputOf(int fd) {
  while (true) {
    const auto user = users_.find(fd);
    if (user == users_.end() || user->second.waits) return;
    std::string& lines = user->second.lines;
    if (options_.has_guest && lines.starts_with('\0')) {
      lines.erase(0, 1);
      const auto order = TakeFrame(lines);
      if (!order) return void(lines.insert(0, 1, '\0'));
      ExecuteEncodedOrder(fd, *order);
      continue;
    }
    const size_t end = lines.find('\n');
    if (end == lines.npos) return;
    const std::string line(Trimmed(lines.substr(0, end)));
    lines.erase(0, end + 1);
    if (!line.empty() && line[0] != '#') ExecuteLine(fd, line);
  }
}

void PlannedService::ExecuteLine(int user, const std::string& line) {
  if (line == "dump") return AskService("D", {.user = user, .dump = true});
  const auto plan = ParseLine(line);
  if (!plan) return SendToUser(user, "error: " + plan.error());
  if (plan->steps.empty()) return ArmFaults(user, *plan);
  const Step& given = plan->steps.front();
  const bool is_later = given.after_ns.value_or(0) > 0;
  if (!is_later && given.op != Op::kService) return CarryOut(given, user);
  Step& step = ordered_.emplace_back(given);
  step.id = static_cast<int32_t>(options_.plan.steps.size() + ordered_.size() - 1);
  is_later ? ScheduleOrCarryOut(step, user) : CarryOut(step, user);
}

void PlannedService::ExecuteEncodedOrder(int user, std::string_view order) {
  int64_t number = 0;
  auto plan = order.size() < sizeof number ? std::nullopt : DecodePlan(order.substr(sizeof number));
  if (!plan) return SendToUser(user, "error: cannot decode the request");
  std::memcpy(&number, order.data(), sizeof number);
  if (number == kReplacesPlan) return ReplacePlan(user, *std::move(plan));
  if (!plan->faults.empty()) return ArmFaults(user, *plan, number == kAtOnce);
  if (plan->steps.empty()) {
    const PersistentCounters& state = service_.state();
    return SendToUser(
        user, "CS_OK " + std::to_string(state.clients) + " " + std::to_string(state.damaged));
  }
  if (number <= kAsksForMembers) return AnswerQuestionOfTest(user, number, plan->steps.front());
  Step& step = ordered_.emplace_back(std::move(plan->steps.front()));
  step.id = static_cast<int32_t>(number);
  ScheduleOrCarryOut(step, user);
}

void PlannedService::AnswerQuestionOfTest(int user, int64_t question, const Step& step) {
  if (question == kAsksForMessages) {
    ReadAnswers();
    return SendToUser(user, service_.other_nodes().TextOfMessages(step.peer, step.context));
  }
  if (service_.stopped()) return SendToUser(user, "stopped");
  AskService(std::string("Q").append(reinterpret_cast<const char*>(&question), sizeof question),
             {.user = user, .wants_text = true});
}

void PlannedService::ArmFaults(int user, const Plan& plan, bool at_once) {
  if (service_.faults().size() + plan.faults.size() > kMostFaults) {
    return SendToUser(user,
                      "error: too many faults; expected at most " + std::to_string(kMostFaults));
  }
  for (const Fault& fault : plan.faults) service_.Arm(fault);
  added_faults_.insert(added_faults_.end(), plan.faults.begin(), plan.faults.end());
  const bool waits = !options_.has_guest || !service_.stopped();
  if (service_.alive())
    AskService(PlanCommand(plan, at_once ? kAtOnce : 0), {.user = waits ? user : -1});
  if (!service_.alive() || !waits) SendToUser(user, "CS_OK");
}

void PlannedService::TellLastKeys() {
  static_cast<void>(service_.PollChange());
  if (!service_.alive()) return;
  if (service_.stopped()) service_.Continue();
  service_.Ask("L");
  // The service answers in order, so first skip its answers to the questions that are still open.
  for (size_t left = asked_.size() + 1; left > 0; --left) {
    for (bool has_ended = false;;) {
      const auto frame = service_.TakeAnswer();
      if (frame && TakeNotice(*frame)) continue;
      if (frame) break;
      if (has_ended) return;
      pollfd polled = {service_.fd(), POLLIN, 0};
      poll(&polled, 1, -1);
      has_ended = polled.revents != POLLIN;
    }
  }
}

void PlannedService::TraceStep(const Step& step, std::string_view result) {
  if (!options_.conclude) return;
  traced_steps_.append("0 @ " + std::to_string(step.id) + " ").append(OpName(step.op));
  traced_steps_.append(" ").append(result).append("\n");
}

// Only the service knows when a fault was injected, so the faults come first.
void PlannedService::ReportPlanAndTrace() {
  if (!options_.conclude) return;
  AwaitAnswers();
  Plan plan = options_.plan;
  plan.steps.insert(plan.steps.end(), ordered_.begin(), ordered_.end());
  plan.faults.insert(plan.faults.end(), added_faults_.begin(), added_faults_.end());
  std::string trace;
  for (size_t i = 0; i < plan.faults.size(); ++i) {
    if (service_.state().injections[i] == 0) continue;
    trace += "0 * " + std::to_string(i) + " " + FaultName(plan.faults[i]) + "\n";
  }
  options_.conclude(plan, trace + traced_steps_);
}

}  // namespace cmapsim::server
