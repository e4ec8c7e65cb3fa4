#include "tools/commands/program/handle_remarks.h"

#include <vector>

#include "conformance/debug/unwind.h"
#include "sim/core/lists.h"

namespace cmapsim {
inline namespace tools {
namespace {

std::string WithPlace(const NotedCall& call) {
  return call.Text(call.frame.empty() ? "" : PlaceOf(StackOf(std::vector{call.frame})));
}

}  // namespace

std::string OpenersOfConnections(const NotedHandles& handles, size_t left) {
  constexpr size_t kMostNamed = 8;
  if (handles.open.size() != left) return {};
  std::vector<std::string> frames;
  std::string text;
  for (const auto& [number, opener] : handles.open) {
    if (frames.size() < kMostNamed && AddIfNew(opener.frame, frames))
      text += "; opened by " + WithPlace(opener);
  }
  return text;
}

std::string SentenceOnClosedHandleIn(const NotedHandles& handles) {
  if (!handles.use_of_closed) return {};
  return "a handle that " + handles.closer + " had already closed was passed to " +
         WithPlace(*handles.use_of_closed);
}

}  // namespace tools
}  // namespace cmapsim
