#include "sim/plan/client/client_task.h"

#include <poll.h>

#include <algorithm>
#include <array>
#include <csignal>

#include "sim/plan/client/client_call.h"
#include "sim/plan/host_calls.h"

namespace cmapsim {
inline namespace client {
namespace {

// The running task. Notify functions have no other way to find it, because user_data is under test.
ClientTask* g_running = nullptr;

// user_data of tracker slot i is &g_cookies[i]. So any pointer that the library passes back can be
// checked without reading its target.
constexpr int32_t kTrackerSlots = 4096;
std::array<char, kTrackerSlots> g_cookies;

void Trampoline(cmap_handle_t handle, cmap_track_handle_t track, int32_t event, const char* key,
                cmap_notify_value new_value, cmap_notify_value old_value, void* user_data) {
  if (g_running != nullptr) {
    g_running->OnNotify(handle, track, event, key, new_value, old_value, user_data);
  }
}

void OnSignalCaught(int signal) {
  if (g_running != nullptr) g_running->OnSignal(signal);
}

// The library's buffer takes a notification of at most 1 MiB, and 336 bytes stand before the
// values. If a value claims to be longer, it is not read.
constexpr size_t kLongestNotified = (size_t{1} << 20) - 336;

std::string_view EventName(int32_t event) {
  switch (event) {
    case CMAP_TRACK_ADD:
      return "ADD";
    case CMAP_TRACK_DELETE:
      return "DELETE";
    case CMAP_TRACK_MODIFY:
      return "MODIFY";
    default:
      return {};
  }
}

bool IsReadable(const cmap_notify_value& v, size_t capacity) {
  return v.len <= capacity && (v.data != nullptr || v.len == 0) &&
         static_cast<uint32_t>(v.type) <= 255;
}

// In the message the old value follows the new one. If the length of the new one is wrong, the old
// one may lie outside the message.
size_t LongestOldValue(const cmap_notify_value& new_value) {
  return kLongestNotified - std::min(new_value.len, kLongestNotified);
}

std::string_view KeyOfCallback(const char* key) { return {key, strnlen(key, 512)}; }

// The hashes of what a callback's pointers point to: the key, the new value and the old one.
std::array<size_t, 3> HashCallbackArguments(const char* key, const cmap_notify_value& new_value,
                                            const cmap_notify_value& old_value) {
  const std::hash<std::string_view> hash;
  const auto of_value = [&hash](const cmap_notify_value& v, size_t most) {
    return IsReadable(v, most) ? hash({static_cast<const char*>(v.data), v.len}) : 0;
  };
  return {key != nullptr ? hash(KeyOfCallback(key)) : 0, of_value(new_value, kLongestNotified),
          of_value(old_value, LongestOldValue(new_value))};
}

// Does not read a value that is longer than `capacity` bytes.
void AppendNotifyValue(const cmap_notify_value& v, size_t capacity, std::string& out) {
  const auto type = static_cast<uint32_t>(v.type);
  if (type == 0 && v.len == 0) {
    out += v.data == nullptr ? "unset" : "unset!data";
    return;
  }
  if (!IsReadable(v, capacity)) {
    out += "invalid(type=" + std::to_string(type) + ",len=" + std::to_string(v.len) +
           (v.data == nullptr ? ",data=null)" : ")");
    return;
  }
  AppendTraceValue(static_cast<ValueType>(type), {static_cast<const char*>(v.data), v.len}, out);
}

template <typename T>
T& Slot(std::deque<T>& slots, int32_t index) {
  if (slots.size() <= static_cast<size_t>(index)) slots.resize(static_cast<size_t>(index) + 1);
  return slots[static_cast<size_t>(index)];
}

}  // namespace

ClientTask::ClientTask(const CmapApi& api, ClientEnvironment& world, TraceWriter& trace)
    : api_(api), world_(world), trace_(trace) {}

int64_t ClientTask::Names::Of(uint64_t raw) {
  const auto at = std::find(seen_.begin(), seen_.end(), raw);
  if (at != seen_.end()) return at - seen_.begin() + 1;
  seen_.push_back(raw);
  return static_cast<int64_t>(seen_.size());
}

void ClientTask::Reset() {
  handles_.clear();
  trackers_.clear();
  iterators_.clear();
  handle_names_.Clear();
  track_names_.Clear();
  iter_names_.Clear();
  fd_names_.Clear();
  process_names_.Clear();
  address_names_.Clear();
  handlers_.fill({});
  open_.clear();
  has_rested_ = false;
  outputs_.Reset();
  process_.reset();
  running_handlers_ = 0;
  g_stack_filling = 0;
}

void ClientTask::Run(const Plan& plan) {
  g_running = this;
  plan_ = &plan;
  g_errno_before_calls = ErrnoBeforeCalls(plan);
  // Limit the checks of the process's state, because a long plan only repeats its calls.
  constexpr int kMostLooks = 200;
  looks_left_ = plan.watch_process && !api_.is_driver ? kMostLooks : 0;
  RunSteps(plan.steps);
  AwaitRest();  // a thread of the library may still have to free a connection's resources
  g_running = nullptr;
}

void ClientTask::RunSteps(const std::vector<Step>& steps) {
  for (const Step& step : steps) RunStep(step);
}

void ClientTask::RunStep(const Step& step) {
  if (IsOtherStep(step)) {
    // Pause (RestPeriod) before scheduling the step, so that the step happens during the call for
    // which it was timed.
    if (step.after_ns) AwaitRest();
    has_rested_ = has_rested_ && step.after_ns;
    world_.OtherStep(step);
    return;
  }
  if (step.op != Op::kDispatch && step.op != Op::kPoll) has_rested_ = false;
  const bool typed = RowOf(step.op).type != ValueType::kUnset;
  switch (PageOf(step.op)) {
    case Page::kInitialize:
    case Page::kInitializeMap:
      return Initialize(step);
    case Page::kFinalize:
    case Page::kDispatch:
    case Page::kContextSet:
      return CallOnConnection(step);
    case Page::kFdGet:
      return FdGet(step);
    case Page::kContextGet:
      return ContextGet(step);
    case Page::kSet:
      return typed ? SetTyped(step) : ChangeKey(step);
    case Page::kDelete:
    case Page::kInc:
    case Page::kDec:
      return ChangeKey(step);
    case Page::kGet:
      return typed ? GetTyped(step) : Get(step);
    case Page::kIterInit:
      return IterInit(step);
    case Page::kIterNext:
      return IterNext(step);
    case Page::kIterFinalize:
      return IterFinalize(step);
    case Page::kTrackAdd:
      return TrackAdd(step);
    case Page::kTrackDelete:
      return TrackDelete(step);
    case Page::kPoll:
      return PollStep(step);
    case Page::kSleep:
      return Sleep(step);
    case Page::kStart:
      return StartTask(step);
    case Page::kJoin:
      BeginCall(step).Field("task", step.task).End();
      BeginReturn(step, world_.JoinTask(step.task) ? CS_OK : CS_ERR_NOT_EXIST).End();
      return;
    case Page::kSigaction:
      return Sigaction(step);
    case Page::kFork:
      return Fork(step);
    case Page::kOpenFiles:
      return OpenFiles(step);
    case Page::kCancelDispatch:
      return CancelDispatch(step);
    case Page::kService:
    case Page::kSignal:
    case Page::kInput:
    case Page::kReload:
    case Page::kMember:
    case Page::kSync:
    case Page::kCut:
    case Page::kHeal:
    case Page::kReset:
    case Page::kJoinGroup:
    case Page::kSay:
    case Page::kLeaveGroup:
      return;
  }
}

Nanos ClientTask::AwaitRest() {
  constexpr int kMostPauses = 8;  // a repeating fault could prolong the rest for ever
  RestPeriod rest = world_.RestNeeded();
  if (rest.duration_ns == 0) return 0;
  Nanos since_ns = world_.Now() - (has_rested_ ? rest.duration_ns : 0);
  for (int i = 0; i < kMostPauses; ++i) {
    since_ns = std::max(since_ns, rest.recovered_ns);
    const Nanos left_ns = since_ns + rest.duration_ns - world_.Now();
    if (left_ns <= 0) break;
    world_.Sleep(left_ns);
    rest = world_.RestNeeded();
  }
  has_rested_ = true;
  return rest.duration_ns;
}

cmap_handle_t ClientTask::Handle(const Step& step) {
  return step.raw_handle ? *step.raw_handle : Slot(handles_, step.connection);
}

TraceWriter& ClientTask::BeginLine(char mark) {
  return trace_.BeginLine(world_.Now(), mark).By(world_.RunningTask());
}

TraceWriter& ClientTask::BeginCall(const Step& step) {
  SaveProcessState(step);
  return BeginLine('>').Int(step.id).Word(OpName(step.op));
}

TraceWriter& ClientTask::BeginCallOnConnection(const Step& step) {
  TraceWriter& line = BeginCall(step);
  step.raw_handle ? line.Word("connection=raw") : line.Named("connection", "", step.connection);
  MarkIfIssued(line, {Handle(step)}, step.raw_handle ? kNoSlot : step.connection);
  return line;
}

void ClientTask::MarkIfIssued(TraceWriter& call, const OpenHandle& handle, int32_t slot) {
  const auto [first, last] = open_.equal_range(handle);
  const auto is_own = [slot](const auto& one) { return slot != kNoSlot && one.second == slot; };
  if (first == last || std::any_of(first, last, is_own)) return;
  switch (handle.kind) {
    case OpenHandle::kConnection:
      call.Named("issued", "h", handle_names_.Of(handle.connection));
      return;
    case OpenHandle::kTracker:
      call.Named("issued", "k", track_names_.Of(handle.number));
      return;
    case OpenHandle::kIterator:
      call.Named("issued", "i", iter_names_.Of(handle.number));
  }
}

void ClientTask::MarkIfIteratorIsIssued(TraceWriter& call, const Step& step) {
  MarkIfIssued(call, {Handle(step), OpenHandle::kIterator, IterHandle(step)},
               step.raw_iterator ? kNoSlot : step.iterator);
}

TraceWriter& ClientTask::BeginReturn(const Step& step, int64_t result) {
  TraceWriter& line = BeginLine('<').Int(step.id);
  if (result == kNotOffered) return line.Word("NOT_OFFERED");
  if (!IsLibraryCall(step.op)) process_.reset();
  return AppendProcessChanges(line.Word(CsErrorName(result)));
}

std::string_view ClientTask::ListOf(std::initializer_list<Listed> names) {
  scratch_.clear();
  for (const auto& [name, is_listed] : names) {
    if (is_listed) scratch_.append(scratch_.empty() ? "" : ",").append(name);
  }
  return scratch_;
}

void ClientTask::EndReturn(TraceWriter& line, int64_t result,
                           std::initializer_list<Listed> outputs) {
  const std::string_view touched = result != CS_OK && result != kNotOffered ? ListOf(outputs) : "";
  if (!touched.empty()) line.Field("touched", touched);
  line.End();
}

void ClientTask::Initialize(const Step& step) {
  BeginCall(step).Named("connection", "", step.connection).End();
  const Output<cmap_handle_t> handle(outputs_);
  cmap_handle_t* out = step.null_output ? nullptr : handle.Place();
  const bool is_other_user = step.user != 0 || step.group != 0;
  if (is_other_user && (api_.is_driver || !world_.ActAs(step.user, step.group)))
    return BeginReturn(step, kNotOffered).End();
  const int64_t result = step.op == Op::kInitialize ? Call(world_, api_.cmap_initialize, out)
                                                    : Call(world_, api_.cmap_initialize_map, out,
                                                           static_cast<cmap_map_t>(step.mode));
  if (is_other_user) static_cast<void>(world_.ActAs(0, 0));
  if (result != CS_OK) world_.AfterFailedConnect();
  TraceWriter& line = BeginReturn(step, result);
  if (result == CS_OK && out != nullptr) {
    Slot(handles_, step.connection) = handle.Get();
    open_.emplace(OpenHandle{handle.Get()}, step.connection);
    line.Named("handle", "h", handle_names_.Of(handle.Get()));
  }
  EndReturn(line, result, {{"handle", handle.Touched()}});
}

void ClientTask::CallOnConnection(const Step& step) {
  const Nanos rest_ns = step.op == Op::kDispatch ? AwaitRest() : 0;
  has_rested_ = false;
  const cmap_handle_t handle = Handle(step);
  TraceWriter& call = BeginCallOnConnection(step);
  if (step.op == Op::kDispatch) call.Field("mode", DispatchModeName(step.mode));
  if (rest_ns > 0) call.Field("rest", rest_ns);
  call.End();
  int64_t result = kNotOffered;
  if (step.op == Op::kFinalize) {
    result = Call(world_, api_.cmap_finalize, handle);
    if (result == CS_OK) {
      open_.erase(open_.lower_bound({handle}),
                  open_.upper_bound({handle, OpenHandle::kIterator, UINT64_MAX}));
    }
  } else if (step.op == Op::kDispatch) {
    result = Call(world_, api_.cmap_dispatch, handle, static_cast<cs_dispatch_flags_t>(step.mode));
  } else {
    // NOLINTNEXTLINE(performance-no-int-to-ptr): a context is any pointer
    result =
        Call(world_, api_.cmap_context_set, handle, reinterpret_cast<const void*>(step.context));
  }
  has_rested_ = false;  // a callback or another task may have set it during the call
  BeginReturn(step, result).End();
}

void ClientTask::FdGet(const Step& step) {
  const cmap_handle_t handle = Handle(step);
  BeginCallOnConnection(step).End();
  const Output<int> out(outputs_);
  const int64_t result =
      Call(world_, api_.cmap_fd_get, handle, step.null_output ? nullptr : out.Place());
  TraceWriter& line = BeginReturn(step, result);
  if (result == CS_OK && !step.null_output) {
    const int fd = out.Get();
    if (fd < 0) {
      line.Field("fd", fd);
    } else {
      line.Named("fd", "fd", fd_names_.Of(static_cast<uint64_t>(fd)));
    }
  }
  EndReturn(line, result, {{"fd", out.Touched()}});
}

void ClientTask::ContextGet(const Step& step) {
  const cmap_handle_t handle = Handle(step);
  BeginCallOnConnection(step).End();
  const Output<const void*> out(outputs_);
  const int64_t result =
      Call(world_, api_.cmap_context_get, handle, step.null_output ? nullptr : out.Place());
  TraceWriter& line = BeginReturn(step, result);
  if (result == CS_OK && !step.null_output) {
    line.Field("context", static_cast<int64_t>(reinterpret_cast<uintptr_t>(out.Get())));
  }
  EndReturn(line, result, {{"context", out.Touched()}});
}

void ClientTask::StartTask(const Step& step) {
  BeginCall(step).Field("task", step.task).End();
  const auto task = std::ranges::find(plan_->tasks, step.task, &Task::task);
  const bool started =
      task != plan_->tasks.end() &&
      world_.StartTask(step.task, [this, &steps = task->steps] { RunSteps(steps); });
  BeginReturn(step, started ? CS_OK : CS_ERR_EXIST).End();
}

// Calls sigaction as client code does, so that the world installs the handler.
void ClientTask::Sigaction(const Step& step) {
  BeginCall(step)
      .Field("signal", SignalName(step.signal))
      .Field("restart", step.restart ? "true" : "false")
      .End();
  handlers_[static_cast<size_t>(step.signal)] = {&step, 0};
  struct sigaction action = {};
  action.sa_handler = OnSignalCaught;
  action.sa_flags = step.restart ? SA_RESTART : 0;
  const int64_t result = Call(world_, &::sigaction, step.signal, &action, nullptr);
  BeginReturn(step, result == 0 ? CS_OK : CS_ERR_INVALID_PARAM).End();
}

void ClientTask::OnSignal(int signal) {
  world_.LeaveClient();
  Handler& handler = handlers_[static_cast<size_t>(signal)];
  const Step& step = *handler.step;
  BeginLine('!').Int(step.id).Field("signal", SignalName(signal)).End();
  ++running_handlers_;
  RunReaction(step.on_callback, ++handler.runs);
  --running_handlers_;
  BeginLine('~').Int(step.id).End();
  world_.EnterClient();
}

void ClientTask::RunReaction(const std::vector<Reaction>& reactions, int64_t nth) {
  for (const Reaction& reaction : reactions) {
    if (reaction.nth == 0 || reaction.nth == nth) return RunSteps(reaction.steps);
  }
}

cmap_iter_handle_t ClientTask::IterHandle(const Step& step) {
  return step.raw_iterator.value_or(Slot(iterators_, step.iterator));
}

void ClientTask::IterInit(const Step& step) {
  const cmap_handle_t handle = Handle(step);
  BeginCallWithKey(step, "prefix").End();
  const Output<cmap_iter_handle_t> iter(outputs_);
  const InputText prefix(outputs_, step.key);
  const int64_t result = Call(world_, api_.cmap_iter_init, handle, prefix.Place(),
                              step.null_output ? nullptr : iter.Place());
  TraceWriter& line = BeginReturn(step, result);
  if (result == CS_OK && !step.null_output) {
    Slot(iterators_, step.iterator) = iter.Get();
    open_.emplace(OpenHandle{handle, OpenHandle::kIterator, iter.Get()}, step.iterator);
    line.Named("iter", "i", iter_names_.Of(iter.Get()));
  }
  EndReturn(line, result, {{"iter", iter.Touched()}});
}

void ClientTask::IterNext(const Step& step) {
  const cmap_handle_t handle = Handle(step);
  TraceWriter& call = BeginCallOnConnection(step);
  MarkIfIteratorIsIssued(call, step);
  if (step.null_value_len) call.Field("value_len", kTraceNull);
  if (step.null_type) call.Field("type", kTraceNull);
  call.End();
  const OutputBytes key(outputs_, CMAP_KEYNAME_MAXLEN + 1);
  const Output<size_t> len(outputs_);
  const Output<uint32_t> type(outputs_);
  const int64_t result =
      Call(world_, api_.cmap_iter_next, handle, IterHandle(step),
           step.null_output ? nullptr : key.Place(), step.null_value_len ? nullptr : len.Place(),
           step.null_type ? nullptr : type.Place<cmap_value_types_t>());
  const bool has_key = result == CS_OK && !step.null_output;
  const std::string_view name(key.Place(),
                              has_key ? strnlen(key.Place(), CMAP_KEYNAME_MAXLEN + 1) : 0);
  const ListedValue read = has_key && step.buffer_size ? GetIteratedKey(step, std::string(name))
                                                       : ListedValue{kNotOffered};
  TraceWriter& line = BeginReturn(step, result);
  if (result == CS_OK) {
    if (has_key) line.Field("key", TraceTextOfKey(name));
    if (!step.null_type) line.Field("type", ValueTypeName(static_cast<ValueType>(type.Get())));
    if (!step.null_value_len) line.Field("len", static_cast<int64_t>(len.Get()));
  }
  if (read.result != kNotOffered) line.Field("get", CsErrorName(read.result));
  if (read.result == CS_OK) {
    line.Field("get_type", ValueTypeName(read.type)).Field("get_len", read.size);
    if (read.text_length) line.Field("get_strlen", *read.text_length);
    if (read.counter) line.Field("get_value", *read.counter);
  }
  EndReturn(line, result,
            {{"key", key.Touched()}, {"value_len", len.Touched()}, {"type", type.Touched()}});
}

void ClientTask::IterFinalize(const Step& step) {
  const cmap_handle_t handle = Handle(step);
  const cmap_iter_handle_t iter = IterHandle(step);
  TraceWriter& call = BeginCallOnConnection(step);
  MarkIfIteratorIsIssued(call, step);
  call.End();
  const int64_t result = Call(world_, api_.cmap_iter_finalize, handle, iter);
  if (result == CS_OK) open_.erase({handle, OpenHandle::kIterator, iter});
  BeginReturn(step, result).End();
}

void ClientTask::TrackAdd(const Step& step) {
  const cmap_handle_t handle = Handle(step);
  BeginCallWithKey(step).Field("track", step.track).End();
  const int32_t slot = step.tracker % kTrackerSlots;
  Slot(trackers_, slot) = Tracker{&step, 0, 0};
  // Detach the slot from any old tracker whose handle is 0. If the call fails, the slot holds 0 as
  // well, and MarkIfIssued must not mistake that for the slot's own handle.
  for (auto [at, end] = open_.equal_range({handle, OpenHandle::kTracker}); at != end; ++at) {
    if (at->second == slot) at->second = kNoSlot;
  }
  const Output<cmap_track_handle_t> track(outputs_);
  const InputText key(outputs_, step.key);
  const int64_t result = Call(world_, api_.cmap_track_add, handle, key.Place(), step.track,
                              step.null_notify ? nullptr : &Trampoline,
                              static_cast<void*>(&g_cookies[static_cast<size_t>(slot)]),
                              step.null_output ? nullptr : track.Place());
  TraceWriter& line = BeginReturn(step, result);
  if (result == CS_OK && !step.null_output) {
    Slot(trackers_, slot).handle = track.Get();
    open_.emplace(OpenHandle{handle, OpenHandle::kTracker, track.Get()}, slot);
    line.Named("track", "k", track_names_.Of(track.Get()));
  }
  EndReturn(line, result, {{"track", track.Touched()}});
}

void ClientTask::TrackDelete(const Step& step) {
  const cmap_handle_t handle = Handle(step);
  TraceWriter& call = BeginCallOnConnection(step);
  if (step.raw_track) {
    call.Word("tracker=raw");
  } else {
    call.Field("tracker", step.tracker);
  }
  const int32_t slot = step.raw_track ? kNoSlot : step.tracker % kTrackerSlots;
  const cmap_track_handle_t track = step.raw_track ? *step.raw_track : Slot(trackers_, slot).handle;
  MarkIfIssued(call, {handle, OpenHandle::kTracker, track}, slot);
  call.End();
  const int64_t result = Call(world_, api_.cmap_track_delete, handle, track);
  if (result == CS_OK) open_.erase({handle, OpenHandle::kTracker, track});
  BeginReturn(step, result).End();
}

void ClientTask::PollStep(const Step& step) {
  const Nanos rest_ns = AwaitRest();
  has_rested_ = false;
  const cmap_handle_t handle = Handle(step);
  TraceWriter& call = BeginCallOnConnection(step).Field("timeout", step.duration_ns);
  if (rest_ns > 0) call.Field("rest", rest_ns);
  call.End();
  int fd = -1;
  const int64_t result = Call(world_, api_.cmap_fd_get, handle, &fd);
  if (result != CS_OK) {
    BeginReturn(step, result).End();
    return;
  }
  if (rest_ns == 0) AwaitRest();  // cmap_fd_get may have started the library's first thread
  struct pollfd entry = {fd, POLLIN, 0};
  const int ready = world_.Poll(&entry, 1, step.duration_ns);
  has_rested_ = false;
  const std::string_view events = ListOf({{"in", (entry.revents & POLLIN) != 0},
                                          {"err", (entry.revents & POLLERR) != 0},
                                          {"hup", (entry.revents & POLLHUP) != 0},
                                          {"nval", (entry.revents & POLLNVAL) != 0}});
  BeginReturn(step, CS_OK)
      .Field("ready", ready > 0    ? events
                      : ready == 0 ? "none"
                                   : "failed")
      .End();
}

void ClientTask::OnNotify(cmap_handle_t handle, cmap_track_handle_t track, int32_t event,
                          const char* key, const cmap_notify_value& new_value,
                          const cmap_notify_value& old_value, void* user_data) {
  world_.LeaveClient();
  const char* cookie = static_cast<const char*>(user_data);
  const bool known = cookie >= g_cookies.data() && cookie < g_cookies.data() + trackers_.size();
  const size_t slot = known ? static_cast<size_t>(cookie - g_cookies.data()) : 0;
  const Step* step = known ? trackers_[slot].step : nullptr;

  TraceWriter& line = BeginLine('!');
  step != nullptr ? line.Int(step->id) : line.Word("?");
  line.Named("handle", "h", handle_names_.Of(handle)).Named("track", "k", track_names_.Of(track));
  const std::string_view event_name = EventName(event);
  event_name.empty() ? line.Field("event", event) : line.Field("event", event_name);
  line.Field("key", key != nullptr ? TraceTextOfKey(KeyOfCallback(key)) : kTraceNull);
  scratch_.clear();
  AppendNotifyValue(new_value, kLongestNotified, scratch_);
  line.Field("new", scratch_);
  scratch_.clear();
  AppendNotifyValue(old_value, LongestOldValue(new_value), scratch_);
  AppendProcessChanges(line.Field("old", scratch_)).End();

  // Hash the arguments before and after the callback's steps, because only these steps let other
  // code of the library run and overwrite the arguments.
  std::array<size_t, 3> before = {};
  std::array<size_t, 3> after = {};
  if (step != nullptr && !step->on_callback.empty()) {
    before = HashCallbackArguments(key, new_value, old_value);
    RunReaction(step->on_callback, ++trackers_[slot].callbacks);
    after = HashCallbackArguments(key, new_value, old_value);
  }
  TraceWriter& end = BeginLine('~');
  step != nullptr ? end.Int(step->id) : end.Word("?");
  const std::string_view changed = ListOf({{"key", before[0] != after[0]},
                                           {"new", before[1] != after[1]},
                                           {"old", before[2] != after[2]}});
  if (!changed.empty()) end.Field("changed", changed);
  end.End();
  world_.EnterClient();
}

}  // namespace client
}  // namespace cmapsim
