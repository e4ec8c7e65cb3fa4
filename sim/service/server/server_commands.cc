// Carries out the commands of the leader.
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>

#include "sim/core/process/files.h"
#include "sim/plan/plan_codec.h"
#include "sim/plan/trace/trace.h"
#include "sim/service/cmap/configuration/configuration.h"
#include "sim/service/cmap/peer_step.h"
#include "sim/service/server/server.h"

namespace cmapsim::server {

std::string Framed(std::string_view bytes) {
  const auto size = static_cast<uint32_t>(bytes.size());
  std::string framed(reinterpret_cast<const char*>(&size), sizeof size);
  return framed.append(bytes);
}

std::optional<std::string> TakeFrame(std::string& buffer) {
  uint32_t size = 0;
  if (buffer.size() < sizeof size) return std::nullopt;
  std::memcpy(&size, buffer.data(), sizeof size);
  if (buffer.size() - sizeof size < size) return std::nullopt;
  std::string frame = buffer.substr(sizeof size, size);
  buffer.erase(0, sizeof size + size);
  return frame;
}

void Server::ReadCommands() {
  std::array<char, 65536> bytes;
  const ssize_t size = recv(options_.control, bytes.data(), bytes.size(), MSG_DONTWAIT);
  if (size < 0 && (errno == EAGAIN || errno == EINTR)) return;
  if (size <= 0) {  // the leader is gone
    ending_ = true;
    return;
  }
  commands_.append(bytes.data(), static_cast<size_t>(size));
  while (const auto command = TakeFrame(commands_)) {
    // The leader always reads, so this does not block for long.
    if (!SendAll(options_.control, Framed(CarryOutCommand(*command)))) return;
  }
}

void Server::SendNotice(Notice kind, std::string_view bytes) const {
  if (options_.control < 0) return;
  const std::string notice(reinterpret_cast<const char*>(&kind), sizeof kind);
  static_cast<void>(SendAll(options_.control, Framed(notice + std::string(bytes))));
}

void Server::OnChangeOfOtherNodes(const Step& change) {
  Plan plan;
  plan.steps.push_back(change);
  std::string bytes;
  EncodePlan(plan, bytes);
  SendNotice(Notice::kChangeOfOtherNodes, bytes);
}

cmap::CsError Server::TakeStep(const Step& step) {
  if (const auto result = cluster_.TakeStep(step)) return *result;
  // Connect only if a step needs it, because the statistics show each connection.
  if (step.by != Actor::kService && !service_.IsConnected(kLeader))
    service_.Connect(kLeader, options_.transport, cmap::kVirtualPeer);
  const cmap::CsError result = cmap::CarryOut(service_, kLeader, step);
  if (step.op == Op::kReload) cluster_.OnReload(step);
  return result;
}

void Server::ReportStepResult(const Step& step, cmap::CsError result) {
  if (options_.environment == nullptr) return;
  options_.environment->OnStep(step, CsErrorName(static_cast<int32_t>(result)));
}

std::vector<FirstKey> Server::Keys() const {
  std::vector<FirstKey> keys;
  service_.ForEachKey(kIcmap, [&keys](std::string_view key, const cmap::ValueView& value) {
    keys.push_back({std::string(key), cmap::OfMap(value)});
  });
  return keys;
}

const std::string& Server::EncodedKeys() {
  if (encoded_keys_.empty()) encoded_keys_ = EncodeKeys(Keys());
  return encoded_keys_;
}

std::string Server::CarryOutCommand(std::string_view command) {
  cmap::CsError result = cmap::CsError::kOk;
  std::vector<FirstKey> told;
  if (command.starts_with('D')) told = Keys();
  if (command.starts_with('L')) options_.environment->OnLastKeys(EncodedKeys());
  int64_t first = 0;
  std::optional<Plan> plan;
  if (command.size() > sizeof first) std::memcpy(&first, command.data() + 1, sizeof first);
  if (command.starts_with('Q')) {
    return std::string(reinterpret_cast<const char*>(&result), sizeof result) +
           cluster_.AnswerQuestion(first);
  }
  if (command.starts_with('P') && command.size() > sizeof first)
    plan = DecodePlan(command.substr(1 + sizeof first));
  if (plan) {
    for (Step& step : plan->steps) step.id += first;
    for (const Fault& fault : plan->faults) {
      options_.faults.push_back({fault, state_.counts.Of(RowOf(fault.kind).counts)});
      faults_.OnFaultAdded();
    }
    const auto is_connected = [](const auto& one) { return one.second->channel != nullptr; };
    // Inject an immediate fault only over shared memory. Over sockets, libqb would never wake a
    // client that polls the descriptor of a dead connection.
    if (const auto client = std::ranges::find_if(clients_, is_connected);
        first == kAtOnce && client != clients_.end() && options_.transport == Transport::kShm) {
      static_cast<void>(endpoint_.Admit(client->first));
    }
    for (const Step& step : plan->steps) {
      if (step.op == Op::kSync) {
        BeginSync(step.duration_ns);
        ReportStepResult(step, result);
        continue;
      }
      if (step.op != Op::kGet || step.by != Actor::kClient) {
        result = TakeStep(step);
        ReportStepResult(step, result);
        continue;
      }
      const std::string key = step.key.value_or("");
      service_.ForEachKey(MapOfKey(key), [&](std::string_view held, const cmap::ValueView& value) {
        if (held == key) told.push_back({key, cmap::OfMap(value)});
      });
      result = told.empty() ? cmap::CsError::kNotExist : cmap::CsError::kOk;
    }
  }
  return std::string(reinterpret_cast<const char*>(&result), sizeof result) +
         EncodeKeys(std::move(told));
}

}  // namespace cmapsim::server
