// A thread that runs one task after another, because making and ending a thread costs far more than
// most tasks. To each task the thread looks new: the stack below the harness's frames is zero,
// errno is 0, and the target's thread_local variables have their first values.
//
//   TaskThread thread(1);                  // 1 to kMaxTask: each has its place for the stack
//   if (!thread.Start()) ...               // the machine has no more threads
//   thread.Prepare([] { ... });
//   sem_post(&thread.turn());              // the body runs
//   thread.AwaitEnd();                     // the body has returned; another may be prepared
#pragma once

#include <pthread.h>
#include <semaphore.h>

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>

#include "sim/host/memory/stack_memory.h"

namespace cmapsim {
inline namespace host {

// Waits for a post, whatever signals come.
void AwaitPost(sem_t& semaphore);

class TaskThread {
 public:
  explicit TaskThread(int number);
  // On an ordinary stack, which is not cleared. That is for a process without a TargetMemory.
  TaskThread();
  ~TaskThread();
  TaskThread(const TaskThread&) = delete;
  TaskThread& operator=(const TaskThread&) = delete;

  // Creates the thread. If this returns false, no other function may be called.
  [[nodiscard]] bool Start();
  void Prepare(std::function<void()> body) { body_ = std::move(body); }
  void AwaitEnd();
  // The thread waits for this semaphore before each body. The body may wait for it too, for its
  // turn.
  [[nodiscard]] sem_t& turn() { return turn_; }
  [[nodiscard]] pthread_t id() const { return id_; }
  // False once a body has ended the thread itself, by pthread_exit(3).
  [[nodiscard]] bool lives() const { return lives_; }

 private:
  static void* Main(void* thread);
  void Serve();

  std::optional<StackMemory> stack_;
  std::unique_ptr<char[]> signal_stack_;
  std::function<void()> body_;  // none: the thread ends
  pthread_t id_{};
  sem_t turn_;
  sem_t ended_;
  bool lives_ = false;
};

}  // namespace host
}  // namespace cmapsim
