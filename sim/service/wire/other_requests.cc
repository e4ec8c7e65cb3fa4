#include "sim/service/wire/other_requests.h"

#include "sim/core/text.h"
#include "sim/service/wire/setup.h"

namespace cmapsim::wire {
namespace {

// By model::Service, and in the order of their numbers. "*" marks those that need the ring, and "!"
// those that are not simulated.
constexpr std::string_view kRequests[] = {
    "*ring_status_get *ring_reenable *kill_node *try_shutdown *replyto_shutdown get_node_addrs "
    "local_get *reload_config reopen_log_files node_status_get *trackstart *trackstop",
    "*join *leave mcast membership_get local_get iteration_initialize iteration_next "
    "iteration_finalize *finalize *!zcb_alloc *!zcb_free *!zcb_mcast *partial_mcast",
    "getquorate trackstart trackstop gettype model_gettype",
    "getinfo setexpected setvotes trackstart trackstop qdevice_register qdevice_unregister "
    "qdevice_update qdevice_poll qdevice_master_wins !set_qdevice_extra_info "
    "!get_qdevice_extra_info"};

bool TakeMark(char mark, std::string_view& name) {
  const bool has_mark = name.starts_with(mark);
  if (has_mark) name.remove_prefix(1);
  return has_mark;
}

}  // namespace

std::string OtherRequest::FullName() const {
  return std::string(NameOf(service)).append("_").append(name);
}

std::string OtherRequest::Refusal() const {
  return FullName() + (name == "zcb_mcast" ? "_joined" : "") +
         " is not simulated; use --corosync to run the program with the real corosync";
}

OtherRequest ClassifyRequest(model::Service service, std::string_view message) {
  const int32_t id = message.size() < sizeof(int32_t) ? -1 : Load<int32_t>(message.data(), 0);
  std::string_view names = kRequests[static_cast<size_t>(service)];
  for (int32_t at = 0; !names.empty(); ++at) {
    std::string_view name = TakeTo(names, " ");
    if (at != id) continue;
    const bool needs_ring = TakeMark('*', name);
    const bool is_simulated = !TakeMark('!', name);
    return {service, id, name, needs_ring, is_simulated};
  }
  return {service, id, "unknown", /*needs_ring=*/false, /*is_simulated=*/true};
}

}  // namespace cmapsim::wire
