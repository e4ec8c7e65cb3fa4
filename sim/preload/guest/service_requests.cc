#include "sim/preload/guest/service_requests.h"

#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <utility>

#include "sim/core/process/files.h"
#include "sim/plan/plan_codec.h"
#include "sim/service/server/endpoint.h"
#include "sim/service/server/planned_service.h"
#include "sim/world/init/service/corosync_state.h"
#include "sim/world/kernel/shared/record.h"

namespace cmapsim {
inline namespace preload {
namespace {

Nanos DelayOf(const Fault& fault) {
  return fault.kind == FaultKind::kHostClockJump ? 0 : fault.delay_ns;
}

std::string AskService(const Plan& plan, int64_t step) {
  std::string order(reinterpret_cast<const char*>(&step), sizeof step);
  EncodePlan(plan, order);
  const auto size = static_cast<uint32_t>(order.size());
  order.insert(0, reinterpret_cast<const char*>(&size), sizeof size).insert(0, 1, '\0');
  const sockaddr_un address = AbstractAddress(kRequestSocket + 1);
  const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  bool works = connect(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0 &&
               SendAll(fd, order);
  std::string answer;
  while (works && !answer.ends_with('\n')) {
    std::array<char, 4096> bytes;
    const ssize_t n = recv(fd, bytes.data(), bytes.size(), 0);
    works = n > 0 || (n < 0 && errno == EINTR);
    answer.append(bytes.data(), static_cast<size_t>(std::max<ssize_t>(n, 0)));
  }
  answer = works ? answer.substr(0, answer.size() - 1)
                 : std::string("error: the service cannot be reached: ") + std::strerror(errno);
  close(fd);
  return answer;
}

ErrorOr<void> ErrorIn(const std::string& answer) {
  if (answer.starts_with("error: ")) return Error(answer.substr(answer.find(' ') + 1));
  return {};
}

}  // namespace

std::string RequestStep(const Step& step) { return RequestSteps({step}, step.id); }

std::string RequestSteps(std::vector<Step> steps, int64_t first) {
  Plan plan;
  plan.steps = std::move(steps);
  return AskService(plan, first);
}

ErrorOr<void> AddFault(const Fault& fault, bool at_once) {
  Plan all = FaultsOf(TheMemory());
  all.faults.push_back(fault);
  if (HasCorosync() && !RowOf(fault.kind).OfHost()) {
    const CorosyncState& state = CorosyncStateOf(TheMemory());
    if (!state.attached) {
      return Error(
          "cannot inject service faults into this corosync; use a build that is dynamically linked "
          "with libqb.so");
    }
    // Add the occurrences so far to `nth`, because the shim in the daemon counts from its start.
    const FaultCounts counts = RowOf(fault.kind).counts;
    const int64_t before = counts == FaultCounts::kMulticasts
                               ? TheProgram().points[static_cast<size_t>(fault.kind)]
                               : state.lasting.counts.Of(counts);
    if (fault.nth > 0) all.faults.back().nth += before;
  }
  if (auto put = PutFaults(all, TheMemory()); !put) return put;
  ExpectWait(DelayOf(fault));
  if (HasCorosync()) return {};
  Plan one;
  one.faults.push_back(fault);
  return ErrorIn(AskService(one, at_once ? server::kAtOnce : 0));
}

ErrorOr<void> RestartServiceWith(const Plan& plan) {
  for (const Step& step : plan.steps) ExpectWait(step.after_ns.value_or(0));
  for (const Fault& fault : plan.faults) ExpectWait(DelayOf(fault));
  return ErrorIn(AskService(plan, server::kReplacesPlan));
}

std::vector<FirstKey> LastKeys() {
  return DecodeKeys(KeysOf(TheMemory())).value_or(std::vector<FirstKey>());
}

ServiceLeftovers CountServiceLeftovers() {
  ServiceLeftovers left;
  // With a real corosync, count no files: some belong to the daemon or to its other clients.
  if (HasCorosync()) return {.connections = SharedOf(TheMemory()).connections_left};
  std::sscanf(AskService({}, 0).c_str(), "CS_OK %ld %ld", &left.connections, &left.damaged);
  std::error_code error;
  for (const auto& entry : std::filesystem::recursive_directory_iterator("/dev/shm", error)) {
    if (!entry.is_directory(error)) {
      ++left.files;
    } else if (std::filesystem::is_empty(entry.path(), error)) {
      ++left.empty_directories;
    }
  }
  return left;
}

void ExpectWait(Nanos duration_ns) {
  const Nanos end_ns = TheClock().now + std::min(duration_ns, kNever - TheClock().now);
  TheProgram().last_event = std::max(TheProgram().last_event, end_ns);
}

void NoteEnding(std::string_view ending) {
  auto& text = TheAdopted().ending;
  text[ending.copy(text.data(), text.size() - 1)] = '\0';
}

}  // namespace preload
}  // namespace cmapsim
