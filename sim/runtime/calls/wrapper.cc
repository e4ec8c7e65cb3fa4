#include "sim/runtime/calls/wrapper.h"

#include <unistd.h>

#include <cerrno>
#include <cstddef>
#include <cstdio>
#include <cstdlib>

namespace cmapsim {
inline namespace runtime {

CallLine::CallLine(CallWrapper& wrapper, char mark, std::optional<int64_t> call,
                   ClientLibrary library)
    : wrapper_(wrapper), library_(library), text_(call ? wrapper.BeginLine(mark) : nullptr) {
  if (text_ != nullptr) text_->Int(*call);
}

CallLine::~CallLine() {
  if (text_ != nullptr) wrapper_.EndLine(*text_);
}

CallLine& CallLine::Word(std::string_view word) {
  text_->Word(word);
  return *this;
}

CallLine& CallLine::Field(std::string_view name, std::string_view value) {
  text_->Field(name, value);
  return *this;
}

CallLine& CallLine::Field(std::string_view name, int64_t number) {
  text_->Field(name, number);
  return *this;
}

CallLine& CallLine::Handle(HandleKind kind, uint64_t value) {
  auto& numbers = wrapper_.numbers_[static_cast<size_t>(kind)];
  const auto [at, is_new] = numbers.try_emplace({library_, value});
  if (is_new) at->second = wrapper_.NumberHandle(kind, static_cast<int64_t>(numbers.size()));
  text_->Named(WordsFor(kind).field, WordsFor(kind).prefix, at->second);
  return *this;
}

void OnlySender::Enter(uint64_t connection) {
  const HarnessScope harness;
  const RunningCall* const other = std::exchange(wrapper_->senders_[connection], &t_running_call);
  if (other == nullptr || other == &t_running_call) return;
  dprintf(STDERR_FILENO, "cmapsim: %s\n", kConcurrentMulticast);
  wrapper_->OnAbort(kConcurrentMulticast);
  std::abort();
}

void OnlySender::Leave(CallWrapper& wrapper) {
  for (auto& [connection, sender] : wrapper.senders_) {
    if (sender == &t_running_call) sender = nullptr;
  }
}

void CallWrapper::Begin(LibraryCall& call) {
  call.outer = t_running_call;
  call.is_of_client = InClient() && !(gets_inner_calls_ && call.outer.function != nullptr);
  if (call.is_of_client) call.number = NumberCall(call);
}

void CallWrapper::EnterLibrary(LibraryCall& call) {
  if (call.number)
    call.injected = static_cast<cs_error_t>(BeginFaults(call.function.id, call.arguments.key));
  if (call.is_of_client || call.outer.function == nullptr)
    t_running_call = {&call.function, call.frame, call.arguments.opened};
}

void CallWrapper::RecordHandles(const LibraryCall& call, cs_error_t result) {
  const WrappedFunction& function = call.function;
  if (function.effect == HandleEffect::kUses || call.IsPartOfConnecting()) return;
  const HarnessScope harness;
  const int error = errno;
  HandleId id = call.used();
  if (function.effect == HandleEffect::kCloses) {
    if (result != CS_ERR_BAD_HANDLE) handles_.Close(id, call.origin(), result == CS_OK);
  } else if (result == CS_OK) {
    id.kind = function.kind;
    (function.Connects() ? id.connection : id.object) = *call.arguments.opened;
    handles_.Open(id, call.origin(), call.arguments.user_data);
    // NOLINTNEXTLINE(readability-container-size-empty): this tests for a callback that is not null
    if (call.callbacks != ConnectionCallbacks()) callbacks_by_connection_[id] = call.callbacks;
  } else if (function.Connects() && call.injected == 0 && call.arguments.opened != nullptr) {
    handles_.FailToOpen({id.library, *call.arguments.opened});
  }
  errno = error;
}

void CallWrapper::End(const LibraryCall& call) {
  if (call.number) EndFaults();
}

void CallWrapper::BeforeJump(uintptr_t stack) {
  if (t_running_call.function == nullptr || stack < t_running_call.frame) return;
  const WrappedFunction& function = *std::exchange(t_running_call, {}).function;
  if (function.id == kMulticastFunction) OnlySender::Leave(TheCallWrapper());
  if (InClient()) TheCallWrapper().OnJumpOutOf(function);
}

ClientCallback& CallWrapper::AddCallback(const LibraryCall& call, std::string_view role,
                                         void* function) {
  const HarnessScope harness;
  ClientCallback& callback = callbacks_.emplace_front(function, call);
  OnCallbackAdded(role, callback);
  return callback;
}

ConnectionCallbacks CallWrapper::CallbacksOf(const HandleId& connection) const {
  const auto at = callbacks_by_connection_.find(connection);
  return at == callbacks_by_connection_.end() ? ConnectionCallbacks() : at->second;
}

int64_t CallWrapper::NumberInTrace(const HandleId& connection) const {
  const auto& numbers = numbers_[static_cast<size_t>(HandleKind::kConnection)];
  const auto at = numbers.find({connection.library, connection.connection});
  return at == numbers.end() ? 0 : at->second;
}

void CallWrapper::Reset() {
  handles_ = {};
  numbers_ = {};
  callbacks_.clear();
  callbacks_by_connection_.clear();
  senders_.clear();
}

}  // namespace runtime
}  // namespace cmapsim
