#include "sim/runtime/calls/traced_handles.h"

#include <cstdint>
#include <map>
#include <utility>

#include "sim/core/text.h"
#include "sim/plan/trace/line.h"

namespace cmapsim {
inline namespace runtime {
namespace {

// Returns 0 if the line has no handle of this kind.
uint64_t HandleNumberIn(const TraceLine& line, HandleKind kind) {
  const std::string_view name = FieldIn(line.rest, WordsFor(kind).field);
  return name.starts_with(WordsFor(kind).prefix)
             ? ParseNumber<uint64_t>(name.substr(WordsFor(kind).prefix.size())).value_or(0)
             : 0;
}

class HandleReader {
 public:
  void OnCall(const TraceLine& line, int64_t line_number) {
    const WrappedFunction* const function = FindWrapped(line.Word(1));
    if (function == nullptr) return;
    Begun call = {function, {.function = function->name, .line = line_number}, {}, {}};
    call.id = {.connection = HandleNumberIn(line, HandleKind::kConnection), .kind = function->kind};
    if (function->kind != HandleKind::kConnection)
      call.id.object = HandleNumberIn(line, function->kind);
    if (const auto closed = handles_.record.FindClosed(call.id)) {
      call.use = {line.Word(0), call.origin, *closed};
      if (closed->id.kind == HandleKind::kConnection && !handles_.first_of_connection)
        handles_.first_of_connection = call.use;
    }
    if (call.use || function->effect != HandleEffect::kUses) begun_[line.Word(0)] = call;
  }

  void OnReturn(const TraceLine& line) {
    auto node = begun_.extract(line.Word(0));
    if (!node) return;
    Begun& call = node.mapped();
    const std::string_view result = line.Word(1);
    if (result == "CS_ERR_BAD_HANDLE") {
      if (!handles_.first_refused) handles_.first_refused = call.use;
    } else if (call.function->effect == HandleEffect::kCloses) {
      handles_.record.Close(call.id, call.origin, result == "CS_OK");
    } else if (call.function->effect == HandleEffect::kOpens && result == "CS_OK") {
      (call.function->Connects() ? call.id.connection : call.id.object) =
          HandleNumberIn(line, call.id.kind);
      handles_.record.Open(call.id, call.origin);
    }
  }

  [[nodiscard]] TracedHandles& handles() { return handles_; }

 private:
  struct Begun {
    const WrappedFunction* function;
    CallOrigin origin;
    HandleId id;
    std::optional<UseOfClosedHandle> use;
  };

  TracedHandles handles_;
  std::map<std::string_view, Begun> begun_;  // by the numbers of the calls
};

}  // namespace

TracedHandles HandlesIn(std::string_view trace) {
  HandleReader reader;
  for (int64_t number = 1; !trace.empty(); ++number) {
    const TraceLine line = TakeLine(trace);
    if (line.mark == '>') reader.OnCall(line, number);
    if (line.mark == '<') reader.OnReturn(line);
  }
  return std::move(reader.handles());
}

std::string NameInTrace(const HandleId& id) {
  const HandleWords& words = WordsFor(id.kind);
  return std::string(words.noun) + " " + std::string(words.prefix) +
         std::to_string(id.kind == HandleKind::kConnection ? id.connection : id.object);
}

std::string SentenceOnClosedHandle(std::string_view trace) {
  const std::optional<UseOfClosedHandle> use = HandlesIn(trace).first_refused;
  if (!use) return {};
  return "Call " + std::string(use->number) + ", " + std::string(use->call.function) + ", used " +
         NameInTrace(use->handle.id) + ", which " + std::string(use->handle.closer.function) +
         " had already closed, and returned CS_ERR_BAD_HANDLE.";
}

}  // namespace runtime
}  // namespace cmapsim
