#include "testing/fuzz/openers.h"

#include <map>
#include <vector>

namespace cmapsim {
inline namespace fuzz {
namespace {

struct Opener {
  HandleKind kind;
  uint64_t connection;
  uint64_t handle;
  const char* call;
};

constinit std::vector<Opener> g_openers;

}  // namespace

void ResetOpeners() { g_openers.clear(); }

void RecordOpened(HandleKind kind, uint64_t connection, uint64_t handle,
                  const void* return_address) {
  g_openers.push_back({kind, connection, handle, static_cast<const char*>(return_address) - 1});
}

void RecordClosed(HandleKind kind, uint64_t connection, uint64_t handle) {
  std::erase_if(g_openers, [=](const Opener& one) {
    return one.connection == connection &&
           (kind == HandleKind::kConnection || (one.kind == kind && one.handle == handle));
  });
}

Frames MostFrequentOpener(HandleKind kind) {
  std::map<const char*, size_t> counts;
  const char* best = nullptr;
  for (const Opener& one : g_openers) {
    if (one.kind == kind && ++counts[one.call] > counts[best]) best = one.call;
  }
  return best == nullptr ? Frames() : Frames().Add(best);
}

}  // namespace fuzz
}  // namespace cmapsim
