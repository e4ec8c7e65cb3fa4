#include "sim/host/idle/pretended.h"

#include <string_view>

namespace cmapsim {
inline namespace host {
namespace {

// Neighbours with the same heading share it. A heading without a noun has no count.
struct PretenceWords {
  std::string_view heading;
  const char* one = nullptr;
  const char* several = nullptr;
};

constexpr PretenceWords kPretenceWords[] = {
    {"in memory", "file", "files"},
    {"in memory", "directory", "directories"},
    {"given", "file", "files"},
    {"silent", "socket", "sockets"},
    {"silent", "device", "devices"},
    {"refused", "connection", "connections"},
    {"refused", "command", "commands"},
    {"without effect", "change of mounts", "changes of mounts"},
    {"without effect", "change of priority", "changes of priority"},
    {"continued as the child"},
    {"continued as the parent"},
    {"ran as root"},
    {"had its node's host name"},
    {"registered a quorum device"},
    {"ended at a reboot"},
};
static_assert(std::size(kPretenceWords) == kPretences);

}  // namespace

void Pretended::Include(const Pretended& other) {
  for (size_t i = 0; i < kPretences; ++i) {
    if (other.counts_[i] > counts_[i]) counts_[i] = other.counts_[i];
  }
}

void Pretended::Print(FILE* out) const {
  std::string_view last;
  for (size_t i = 0; i < kPretences; ++i) {
    if (counts_[i] == 0) continue;
    const auto& [heading, one, several] = kPretenceWords[i];
    if (heading != last)
      std::fprintf(out, "%s%s", last.empty() ? "cmapsim: pretended: " : "; ", heading.data());
    if (one != nullptr) {
      std::fprintf(out, "%s %u %s", heading == last ? "," : ":", counts_[i],
                   counts_[i] == 1 ? one : several);
    }
    last = heading;
  }
  if (!last.empty()) std::fputs("\n", out);
}

}  // namespace host
}  // namespace cmapsim
