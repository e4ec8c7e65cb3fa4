#include <sys/uio.h>

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <utility>

#include "sim/cluster/init/calls/connection.h"
#include "sim/world/init/corosync_types.h"
#include "sim/world/init/node_backend.h"
#include "sim/world/kernel/shared/memory.h"

namespace cmapsim {
inline namespace init {
namespace {

std::string MessageOfSize(size_t size) {
  std::string message(size, '\0');
  for (size_t i = 0; i < size; ++i) message[i] = static_cast<char>(i % 251);
  return message;
}

// The node of each process. `with_reasons`: as "2/leave".
std::vector<std::string> NodesOfProcesses(std::span<const Address> processes, bool with_reasons) {
  constexpr std::array kReasons = {"undefined", "join", "leave", "nodedown", "nodeup", "procdown"};
  std::vector<std::string> nodes;
  for (const Address& one : processes) {
    nodes.push_back(std::to_string(one.node));
    if (!with_reasons) continue;
    nodes.back().append("/").append(kReasons[one.reason < kReasons.size() ? one.reason : 0]);
  }
  std::ranges::sort(nodes);
  return nodes;
}

void OnDelivery(uint64_t /*handle*/, const GroupName* group, uint32_t node, uint32_t /*pid*/,
                void* bytes, size_t size) {
  const bool is_whole = MessageOfSize(size) == std::string_view(static_cast<char*>(bytes), size);
  LastCallback() = (is_whole ? "message" : "damaged") + Field("group", {group->text()}) +
                   Field("from", node) + Field("bytes", size);
}

void OnGroupChange(uint64_t /*handle*/, const GroupName* group, const Address* members,
                   size_t count, const Address* left, size_t left_count, const Address* joined,
                   size_t joined_count) {
  LastCallback() = "change" + Field("group", {group->text()}) +
                   Field("members", NodesOfProcesses({members, count}, false)) +
                   Field("left", NodesOfProcesses({left, left_count}, true)) +
                   Field("joined", NodesOfProcesses({joined, joined_count}, true));
}

cs_error_t SendWithoutCopy(Connection& cpg, const std::string& message) {
  void* buffer = nullptr;
  cs_error_t result = cpg.Call("cpg_zcb_alloc", message.size(), &buffer);
  if (result != CS_OK) return result;
  message.copy(static_cast<char*>(buffer), message.size());
  result = cpg.Call("cpg_zcb_mcast_joined", kAgreed, buffer, message.size());
  return result == CS_OK ? cpg.Call("cpg_zcb_free", buffer) : result;
}

cs_error_t GetMembers(Connection& cpg, const GroupName& group, std::vector<Address>& members) {
  members.resize(kMostInGroup);
  int count = kMostInGroup;
  const cs_error_t result = cpg.Call("cpg_membership_get", &group, members.data(), &count);
  members.resize(static_cast<size_t>(result == CS_OK ? std::min(count, kMostInGroup) : 0));
  return result;
}

// Lists each process as "group/node", except the probes of `talk`, which come and go.
std::string IterateGroups(Connection& cpg, uint32_t type, const GroupName& group) {
  constexpr uint32_t kOneGroup = 2;
  uint64_t iterator = 0;
  cs_error_t result =
      cpg.Call("cpg_iteration_initialize", type, type == kOneGroup ? &group : nullptr, &iterator);
  if (result != CS_OK) return AnswerOf(result);
  std::vector<std::string> found;
  struct {
    GroupName group;
    uint32_t node;
    uint32_t pid;
  } next = {};
  while ((result = cpg.library().Insist("cpg_iteration_next", iterator, &next)) == CS_OK) {
    if (next.group.text() == "cmapsim") continue;
    found.push_back(next.group.text() + "/" + std::to_string(next.node));
  }
  if (result == CS_ERR_NO_SECTIONS)
    result = cpg.library().Insist("cpg_iteration_finalize", iterator);
  std::ranges::sort(found);
  return AnswerOf(result, Field("found", found));
}

}  // namespace

std::string CallCpg(const ClientCall& call) {
  static Connection cpg("libcpg.so.4", [](const CorosyncLibrary& library, uint64_t* handle) {
    struct {
      decltype(&OnDelivery) deliver = &OnDelivery;
      decltype(&OnGroupChange) change = &OnGroupChange;
    } callbacks;
    return library.Call("cpg_initialize", handle, &callbacks);
  });
  static std::optional<GroupName> joining;
  const char* const name = call.function.c_str();
  if (call.function == "cpg_finalize") joining.reset();
  if (call.function == "cpg_dispatch") return cpg.Dispatch("cpg_fd_get", name, DurationOf(call));
  if (call.function == "cpg_finalize") return AnswerOf(cpg.Close(name));
  if (call.function == "cpg_local_get") {
    uint32_t node = 0;
    const cs_error_t result = cpg.Call(name, &node);
    return AnswerOf(result, Field("nodeid", node));
  }
  if (call.function.ends_with("mcast_joined")) {
    std::string message = MessageOfSize(call.number(0));
    const iovec part = {message.data(), message.size()};
    return AnswerOf(call.function == "cpg_mcast_joined" ? cpg.Call(name, kAgreed, &part, 1U)
                                                        : SendWithoutCopy(cpg, message));
  }
  const GroupName group = GroupName::Of(call.arguments.back());
  if (call.function == "cpg_iteration_initialize") return IterateGroups(cpg, call.number(0), group);
  std::vector<Address> members;
  if (call.function == "cpg_membership_get") {
    const cs_error_t result = GetMembers(cpg, group, members);
    return AnswerOf(result, Field("members", NodesOfProcesses(members, false)));
  }
  // Wait until the join is delivered: before that, libcpg would retry a leave in a busy loop.
  const auto is_own = [](const Address& one) {
    return one.node == MachineAt(Backend().OwnNode()).id && std::cmp_equal(one.pid, getpid());
  };
  while (call.function == "cpg_leave" && joining && GetMembers(cpg, *joining, members) == CS_OK &&
         std::ranges::none_of(members, is_own)) {
    Sleep(kReconnect);
  }
  const cs_error_t result = cpg.Call(name, &group);
  if (result == CS_OK) joining = call.function == "cpg_join" ? std::optional(group) : std::nullopt;
  return AnswerOf(result);
}

}  // namespace init
}  // namespace cmapsim
