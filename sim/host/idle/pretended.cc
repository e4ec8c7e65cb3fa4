#include "sim/host/idle/pretended.h"

namespace cmapsim {
inline namespace host {
namespace {

// An entry without a plural is printed without a count.
struct PretenceWords {
  const char* one;
  const char* several = nullptr;
};
constexpr PretenceWords kPretenceWords[] = {
    {"file in memory", "files in memory"},
    {"directory in memory", "directories in memory"},
    {"file from CMAPSIM_FUZZ_FILES", "files from CMAPSIM_FUZZ_FILES"},
    {"idle socket", "idle sockets"},
    {"idle device", "idle devices"},
    {"refused connection", "refused connections"},
    {"failed command", "failed commands"},
    {"mount operation", "mount operations"},
    {"priority change", "priority changes"},
    {"a fork (continued as the child)"},
    {"a fork (continued as the parent)"},
    {"running as root"},
    {"the node's host name"},
    {"a quorum device"},
    {"a reboot"},
};
static_assert(std::size(kPretenceWords) == kPretences);

}  // namespace

void Pretended::Include(const Pretended& other) {
  for (size_t i = 0; i < kPretences; ++i) {
    if (other.counts_[i] > counts_[i]) counts_[i] = other.counts_[i];
  }
}

void Pretended::Print(FILE* out) const {
  bool is_first = true;
  for (size_t i = 0; i < kPretences; ++i) {
    if (counts_[i] == 0) continue;
    const auto& [one, several] = kPretenceWords[i];
    std::fputs(is_first ? "cmapsim: simulated: " : ", ", out);
    is_first = false;
    if (several == nullptr) {
      std::fputs(one, out);
    } else {
      std::fprintf(out, "%u %s", counts_[i], counts_[i] == 1 ? one : several);
    }
  }
  if (!is_first) std::fputs("\n", out);
}

}  // namespace host
}  // namespace cmapsim
