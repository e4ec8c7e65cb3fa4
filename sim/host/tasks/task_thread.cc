#include "sim/host/tasks/task_thread.h"

#include <cxxabi.h>

#include <cerrno>
#include <csignal>

#include "sim/host/calls/real_calls.h"
#include "sim/host/memory/target_memory.h"

namespace cmapsim {
inline namespace host {
namespace {

constexpr size_t kSignalStackSize = 65536;

}  // namespace

void AwaitPost(sem_t& semaphore) {
  while (Real().sem_wait(&semaphore) != 0 && errno == EINTR) {
  }
}

TaskThread::TaskThread(int number) : TaskThread() {
  stack_.emplace(number);
  signal_stack_ = std::make_unique<char[]>(kSignalStackSize);
}

TaskThread::TaskThread() {
  Real().sem_init(&turn_, 0, 0);
  Real().sem_init(&ended_, 0, 0);
}

TaskThread::~TaskThread() {
  if (lives_) {
    body_ = nullptr;
    Real().sem_post(&turn_);
    Real().pthread_join(id_, nullptr);
  }
  Real().sem_destroy(&turn_);
  Real().sem_destroy(&ended_);
}

bool TaskThread::Start() {
  PrefaultNearStack();
  lives_ =
      (stack_ ? stack_->Start(id_, Main, this) : pthread_create(&id_, nullptr, Main, this)) == 0;
  // Wait until the thread has started, so that its first allocations count as the harness's.
  if (lives_) AwaitPost(ended_);
  return lives_;
}

void TaskThread::AwaitEnd() {
  AwaitPost(ended_);
  if (!lives_) Real().pthread_join(id_, nullptr);
}

void* TaskThread::Main(void* thread) {
  static_cast<TaskThread*>(thread)->Serve();
  return nullptr;
}

void TaskThread::Serve() {
  const stack_t alternative = {signal_stack_.get(), 0, kSignalStackSize};
  if (stack_) sigaltstack(&alternative, nullptr);
  const TargetLocals locals;
  if (stack_) stack_->Watch();
  Real().sem_post(&ended_);
  for (;;) {
    AwaitPost(turn_);
    if (!body_) return;
    locals.Restore();
    errno = 0;
    if (stack_) stack_->ClearBelowCaller();
    try {
      body_();
    } catch (abi::__forced_unwind&) {  // pthread_exit
      lives_ = false;
      Real().sem_post(&ended_);
      throw;
    }
    Real().sem_post(&ended_);
  }
}

}  // namespace host
}  // namespace cmapsim
