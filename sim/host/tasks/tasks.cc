#include "sim/host/tasks/tasks.h"

#include <cxxabi.h>

#include <algorithm>

#include "sim/core/invariant.h"
#include "sim/host/calls/real_calls.h"
#include "sim/host/memory/target_memory.h"
#include "sim/injection/caller.h"
#include "sim/plan/client/build_library.h"

namespace cmapsim {
inline namespace host {
namespace {

constexpr char kTwoTasksRun[] = "a task is running while another task is scheduled";

void RunDestructor(void (*destructor)(void*), void* object) {
  SetClient(Caller::kClient);
  destructor(object);
  SetClient(Caller::kHarness);
}

// The C library reuses the stack of an earlier thread, which a run may have ended within frames
// that ASan has poisoned.
void UnmarkOwnStack() {
  pthread_attr_t attributes;
  void* begin = nullptr;
  size_t size = 0;
  if (pthread_getattr_np(pthread_self(), &attributes) != 0) return;
  pthread_attr_getstack(&attributes, &begin, &size);
  pthread_attr_destroy(&attributes);
  Unmark(begin, size);
}

}  // namespace

Tasks::Tasks() {
  tasks_.push_back(std::make_unique<ClientThread>());
  Real().sem_init(&first().own_turn, 0, 0);
  current_ = &first();
}

Tasks::~Tasks() { Real().sem_destroy(&first().own_turn); }

void Tasks::BeginRun() {
  CheckInvariant(tasks_.size() == 1, "a task from the previous case still exists");
  ClientThread& me = first();
  me.thread = pthread_self();
  me.waiting = nullptr;
  me.locking = nullptr;
  me.awaited = nullptr;
  me.joining = nullptr;
  me.finished = me.leave = me.keeps_turn = false;
  me.blocked_signals = me.pending_signals.mask = 0;
  me.running_handlers = me.raises_in_libcmap = 0;
  me.interrupted = {};
  me.polled_files.clear();
  me.read_locks.clear();
  me.values.clear();
  me.destructors.clear();
  current_ = &me;
  alive_ = 1;
  keys_.clear();
}

std::unique_ptr<ClientThread> Tasks::MakeThread(int number, std::function<void()> body) {
  auto task = std::make_unique<ClientThread>();
  task->number = number;
  task->tasks = this;
  task->body = std::move(body);
  task->blocked_signals = current_->blocked_signals;
  task->values.resize(current_->values.size());
  Real().sem_init(&task->own_turn, 0, 0);
  return task;
}

ClientThread* Tasks::Add(std::unique_ptr<ClientThread> task) {
  ++alive_;
  const int number = task->number;
  const auto after = std::find_if(tasks_.begin(), tasks_.end(),
                                  [number](const auto& other) { return other->number > number; });
  return tasks_.insert(after, std::move(task))->get();
}

ClientThread* Tasks::Create(int number, std::function<void()> body) {
  ReleaseJoined();
  std::unique_ptr<TaskThread>& kept = kept_[number];
  if (kept == nullptr || !kept->lives()) {
    kept = nullptr;  // the old thread must first unmap its stack, whose address is fixed
    kept = std::make_unique<TaskThread>(number);
    if (!kept->Start()) return nullptr;
  }
  return CreateOn(*kept, number, std::move(body));
}

ClientThread* Tasks::CreateOn(TaskThread& thread, int number, std::function<void()> body) {
  auto task = MakeThread(number, std::move(body));
  task->kept = &thread;
  task->turn = &thread.turn();
  task->thread = thread.id();
  thread.Prepare([this, &me = *task] { RunBody(me); });
  return Add(std::move(task));
}

ClientThread* Tasks::CreateOnNewThread(int number, std::function<void()> body, size_t stack_size) {
  ReleaseJoined();
  auto task = MakeThread(number, std::move(body));
  pthread_attr_t attributes;
  pthread_attr_init(&attributes);
  const size_t usual_size = DefaultStackSize();
  pthread_attr_setstacksize(&attributes, std::max(stack_size, usual_size));
  const bool is_small = stack_size != 0 && stack_size < usual_size;
  const bool has_started =
      (!is_small || task->stack.emplace(stack_size).AddTo(attributes)) &&
      Real().pthread_create(&task->thread, &attributes, ThreadMain, task.get()) == 0;
  pthread_attr_destroy(&attributes);
  return has_started ? Add(std::move(task)) : nullptr;
}

void* Tasks::ThreadMain(void* argument) {
  auto& me = *static_cast<ClientThread*>(argument);
  AwaitPost(*me.turn);
  TouchTargetLocals();
  if (me.stack) me.stack->UseSignalStack();
  if (MarksShadow()) UnmarkOwnStack();
  me.tasks->RunBody(me);
  return nullptr;
}

void Tasks::RunBody(ClientThread& me) {
  if (me.leave || setjmp(me.base) != 0) return;
  CheckInvariant(current_ == &me, kTwoTasksRun);
  try {
    me.body();
  } catch (abi::__forced_unwind&) {  // pthread_exit
    PassTurnForGood(me);
    throw;
  }
  PassTurnForGood(me);
}

void Tasks::PassTurnForGood(ClientThread& me) {
  ClientThread& next = choose_(me);
  current_ = &next;
  me.ended = true;
  Real().sem_post(next.turn);
}

void Tasks::NoteFinished(ClientThread& task) {
  task.finished = true;
  --alive_;
}

// Objects are destroyed in the reverse order of their construction.
void Tasks::DestroyLocals() {
  for (ClientThread& me = *current_; !me.destructors.empty();) {
    const LocalDestructor last = me.destructors.back();
    me.destructors.pop_back();
    RunDestructor(last.run, last.object);
  }
}

// Destroys thread_local objects, then the values of keys, in rounds (pthread_key_create(3)).
void Tasks::RunDestructors() {
  ClientThread& me = *current_;
  DestroyLocals();
  constexpr int kRounds = 4;  // PTHREAD_DESTRUCTOR_ITERATIONS
  for (int round = 0; round < kRounds; ++round) {
    bool any = false;
    for (size_t key = 0; key < me.values.size(); ++key) {
      void* const value = me.values[key];
      me.values[key] = nullptr;
      if (value == nullptr || keys_[key].destructor == nullptr) continue;
      any = true;
      RunDestructor(keys_[key].destructor, value);
    }
    for (const auto& [key, destructor] : std::map(lasting_keys_)) {
      void* const value = Real().pthread_getspecific(key);
      if (value == nullptr) continue;
      Real().pthread_setspecific(key, nullptr);
      any = true;
      RunDestructor(destructor, value);
    }
    if (!any) break;
  }
}

void Tasks::SwitchTo(ClientThread& next) {
  ClientThread& me = *current_;
  current_ = &next;
  Real().sem_post(next.turn);
  AwaitPost(*me.turn);
  if (me.leave) longjmp(me.base, 1);
  CheckInvariant(current_ == &me, kTwoTasksRun);
}

void Tasks::Leave() {
  if (current_ == &first()) longjmp(first().base, 1);
  first().leave = true;
  SwitchTo(first());
  __builtin_unreachable();
}

// Wakes one task after the other. Each leaves its frames and ends before the next one is woken.
void Tasks::EndOthers() {
  current_ = &first();
  while (tasks_.size() > 1) {
    ClientThread& task = *tasks_.back();
    // Wake a finished task too: it still waits if the run ended while it was choosing the next task
    // (Waits::Finish).
    if (!task.ended) {
      task.leave = true;
      Real().sem_post(task.turn);
    }
    Release(task);
    tasks_.pop_back();
  }
  alive_ = 1;
}

void Tasks::Release(ClientThread& task) {
  if (task.kept != nullptr) {
    task.kept->AwaitEnd();
  } else {
    Real().pthread_join(task.thread, nullptr);
  }
  Real().sem_destroy(&task.own_turn);
}

void Tasks::ReleaseJoined() {
  std::erase_if(tasks_, [this](const auto& task) {
    if (task->number == 0 || !task->finished || !(task->joined || task->detached)) return false;
    if (task.get() == current_) return false;
    Release(*task);
    return true;
  });
}

ClientThread* Tasks::Find(int number) {
  for (const auto& task : tasks_) {
    if (task->number == number) return task.get();
  }
  return nullptr;
}

ClientThread* Tasks::FindThread(pthread_t thread) {
  for (const auto& task : tasks_) {
    if (pthread_equal(task->thread, thread) != 0 && !task->joined) return task.get();
  }
  return nullptr;
}

}  // namespace host
}  // namespace cmapsim
