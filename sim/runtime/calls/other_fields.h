// Formats the arguments and outputs of libcpg, libquorum, libvotequorum and libcfg for the trace.
#pragma once

#include <corosync/cpg.h>
#include <corosync/votequorum.h>
#include <sys/uio.h>

#include <algorithm>
#include <cstdint>
#include <string>

#include "sim/core/lists.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace runtime {

inline std::string GroupText(const cpg_name* group) {
  if (group == nullptr) return std::string(kTraceNull);
  std::string text;
  AppendTraceKey({group->value, std::min<size_t>(group->length, sizeof group->value)}, text);
  return text;
}

inline int64_t SizeOfMessage(const iovec* parts, size_t count) {
  size_t size = 0;
  for (size_t i = 0; parts != nullptr && i < count; ++i) size += parts[i].iov_len;
  return static_cast<int64_t>(size);
}

// "1.9", as in corosync-quorumtool, but with decimal numbers.
std::string RingText(const auto& ring) {
  return std::to_string(ring.nodeid) + "." + std::to_string(ring.seq);
}

inline std::string EntryText(uint32_t node) { return std::to_string(node); }
inline std::string EntryText(const cpg_address& process) {
  return std::to_string(process.nodeid) + "/" + std::to_string(process.pid);
}
inline std::string EntryText(const votequorum_node_t& node) {
  return std::to_string(node.nodeid) + "/" + std::to_string(node.state);
}

// "1,2,3", or "none".
std::string ListText(const auto* entries, auto count) {
  std::string text;
  for (decltype(count) i = 0; i < count; ++i) AddListed(text, EntryText(entries[i]), ",");
  return text.empty() ? "none" : text;
}

}  // namespace runtime
}  // namespace cmapsim
