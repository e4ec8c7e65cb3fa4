#include "sim/plan/fairness/leaks.h"

#include <algorithm>

#include "sim/core/text.h"

namespace cmapsim {
inline namespace fairness {

void DescriptorReader::OnHostCall(const TraceLine& line) {
  constexpr std::string_view kOpening[] = {"socket",   "accept",       "open",
                                           "dup",      "eventfd",      "timerfd_create",
                                           "signalfd", "epoll_create", "epoll_create1"};
  const std::string_view call = line.Word(0);
  if (call == "close") return OnClose(ParseNumber<int64_t>(line.Word(1)).value_or(-1));
  if (std::ranges::count(kOpening, call) == 0) return;
  const int64_t fd = NumberIn(line.rest, "result").value_or(-1);
  if (fd < 0) return;
  // Blame the library for an open file of libqb, which needs the descriptor only to map the file.
  open_[fd] = {.call = std::string(call), .concerns_library = IsFileOfLibqb(line.Word(1))};
  if (call != "socket") return;
  // The trace does not say which thread has opened the socket, so it may belong to any connection
  // that is being made.
  for (const auto& [number, begun] : calls_) {
    if (MakesConnection(begun.op)) connections_[number].sockets.insert(fd);
  }
}

void DescriptorReader::OnReturn(int64_t number, const TraceLine& line) {
  const auto begun = calls_.extract(number);
  if (!begun) return;
  const std::string_view result = line.Word(1);
  const bool is_ok = result == "CS_OK";
  const bool ends = begun.mapped().op == Op::kFinalize;
  // After these errors libcmap keeps a reference to the handle (docs/corosync/departures.md).
  const bool keeps = result == "CS_ERR_NO_MEMORY" || result == "CS_ERR_NAME_TOO_LONG";
  for (auto& [made_by, one] : connections_) {
    if (made_by == number) {
      one.handle = FieldIn(line.rest, "handle");
      one.is_held = is_ok;
      one.may_leak = !is_ok;
    } else if (one.is_held && one.handle == begun.mapped().handle) {
      one.may_leak = one.may_leak || keeps || (ends && !is_ok);
      one.is_held = !ends;
    }
  }
}

void DescriptorReader::OnClose(int64_t fd) {
  open_.erase(fd);
  for (auto& [made_by, one] : connections_) one.sockets.erase(fd);
  std::erase_if(connections_, [](const auto& one) { return one.second.sockets.empty(); });
}

std::map<int64_t, OpenDescriptor> DescriptorReader::Open() const {
  auto all = open_;
  for (const auto& [made_by, one] : connections_) {
    for (const int64_t fd : one.sockets) {
      OpenDescriptor& open = all[fd];
      if (one.is_held) open.handle = one.handle;
      open.concerns_library = (open.concerns_library || one.may_leak) && open.handle.empty();
    }
  }
  return all;
}

void DescriptorReader::Read(std::string_view part) {
  while (!part.empty()) {
    const TraceLine line = TakeLine(part);
    if (line.mark == '|') OnHostCall(line);
    if (line.mark != '>' && line.mark != '<') continue;
    const int64_t number = ParseNumber<int64_t>(line.Word(0)).value_or(-1);
    if (line.mark == '<') {
      OnReturn(number, line);
    } else if (const auto op = ParseOp(line.Word(1))) {
      calls_[number] = {*op, std::string(FieldIn(line.rest, "handle"))};
    }
  }
}

std::map<int64_t, OpenDescriptor> OpenDescriptorsIn(std::string_view trace) {
  DescriptorReader reader;
  reader.Read(trace);
  return reader.Open();
}

}  // namespace fairness
}  // namespace cmapsim
