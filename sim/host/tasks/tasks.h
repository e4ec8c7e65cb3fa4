// Tasks: threads of client code, of which one runs at a time.
//
//   Tasks tasks;
//   tasks.BeginRun();                               // whoever calls it is task 0
//   auto& other = *tasks.Create(1, [] { ... });     // waits for its first turn
//   tasks.SwitchTo(other);                          // returns when this task has the turn again
//   tasks.EndOthers();  // by task 0: the others end, and run no code of theirs
//
// Each is a real thread with a stack of its own, so that errno, thread_local and stacks are what
// client code expects. The threads of a plan's tasks are kept for the next run (task_thread.h). A
// thread runs only while it has the turn, so the kernel's scheduler does not decide the order of
// events. waits.h decides which task is next. When a run ends, each task leaves its
// frames by longjmp.
#pragma once

#include <poll.h>
#include <pthread.h>
#include <semaphore.h>

#include <array>
#include <csetjmp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "sim/core/time.h"
#include "sim/host/tasks/small_stack.h"
#include "sim/host/tasks/task_thread.h"

namespace cmapsim {
inline namespace host {

class VirtualFile;
struct FileLock;

// How a wait ended.
enum class WakeReason : uint8_t {
  kReady,        // the condition holds
  kTimeout,      // the deadline came first
  kInterrupted,  // a signal's handler ran (signal(7))
};

// What a signal's handler does to a call that waits.
enum class OnSignal : uint8_t {
  kResume,      // the waiting goes on
  kCancelOnly,  // likewise, but pthread_cancel(3) ends it, as it ends the following kinds
  kRestart,     // it goes on where the handler was set with SA_RESTART
  kInterrupt,   // it ends
};

// Who can end a wait that has no deadline. A fuzzer decides by this what is a deadlock.
enum class EndedBy : uint8_t {
  kAnyone,         // also the service, a timer or another process
  kProgramOrFork,  // a thread or a signal's handler of the program, or the other side of a fork
  kProgram,        // a thread or a signal's handler
  kThread,         // only another thread, as with a lock
};

struct ReadWriteLockWait {
  const pthread_rwlock_t* lock;
  bool writes;
};
// The descriptors or the lock of a wait, where other tasks need to know them.
using WaitSubject =
    std::variant<std::monostate, std::span<pollfd>, ReadWriteLockWait, const FileLock*>;

// What a task waits for. Lives on the stack of the task.
struct TaskWait {
  const char* what;
  Nanos deadline_ns;
  bool (*holds)(void* condition);
  void* condition;
  OnSignal on_signal;
  bool planned;  // the plan asked for this deadline, so the wait is no stall
  bool alone;    // there was no other task when it began
  EndedBy ended_by;
  WaitSubject subject;
  bool may_be_cancelled = false;
  // The fuzzer's check for deadlocks sets this, to see later whether it is still the same wait.
  mutable bool is_marked = false;
};

// The signals that are pending for a task, or for the process.
struct PendingSignals {
  uint64_t mask = 0;                     // bit n-1 for signal n
  std::array<uint32_t, 65> counts = {};  // by signal; valid only for those in the mask
};

// A destructor of a thread_local object.
struct LocalDestructor {
  void (*run)(void*);
  void* object;
};

// One task: a thread of client code, with its wait, its signals and its thread-specific data.
struct ClientThread {
  int number = 0;
  std::function<void()> body;
  const TaskWait* waiting = nullptr;         // null: it can go on
  const pthread_mutex_t* locking = nullptr;  // while it is in a call that locks this
  const ClientThread* joining = nullptr;     // likewise
  const void* awaited = nullptr;             // the semaphore or condition, likewise
  void* fake_stack = nullptr;                // where AddressSanitizer keeps its local variables
  bool finished = false;
  bool joined = false;
  bool detached = false;
  bool is_cancelled = false;     // by pthread_cancel(3)
  bool exits_at_return = false;  // a cancellation has ended the wait of its current call
  bool keeps_turn = false;       // the plan's schedule does not take the turn from it
  void* result = nullptr;        // of a library's thread

  // Null unless the task waits for a subject of this type.
  template <typename Subject>
  [[nodiscard]] const Subject* AwaitedSubject() const {
    return waiting == nullptr ? nullptr : std::get_if<Subject>(&waiting->subject);
  }
  [[nodiscard]] bool WaitsToWrite(const pthread_rwlock_t* lock) const {
    const auto* const wait = AwaitedSubject<ReadWriteLockWait>();
    return wait != nullptr && wait->writes && wait->lock == lock;
  }
  std::map<int, VirtualFile*> polled_files;  // of descriptors that were closed during its poll
  std::vector<const pthread_rwlock_t*> read_locks;  // those that it holds

  uint64_t blocked_signals = 0;  // bit n-1 for signal n
  PendingSignals pending_signals;
  int running_handlers = 0;
  // The wait during which a signal is being handled. It is stale after a longjmp from the handler.
  struct Interrupted {
    const TaskWait* wait = nullptr;
    void* return_address = nullptr;  // of the frame that has the wait
  } interrupted;
  int raises_in_libcmap = 0;  // the signal of a fault, which the next wait of that call gets

  // A buffer in which calls such as writev(2) and readv(2) join the parts of a message. A signal
  // handler gets another one, because the call that it interrupts may go on with its own.
  [[nodiscard]] std::string& ScratchBuffer() { return buffers[running_handlers]; }

  // Thread-specific data.
  std::vector<void*> values;  // by key
  std::vector<LocalDestructor> destructors;

  pthread_t thread{};
  // The target of the longjmp at the end of a run. Task 0's owner sets it for task 0, and RunBody
  // for the others.
  std::jmp_buf base;

 private:
  friend class Tasks;
  class Tasks* tasks = nullptr;
  std::map<int, std::string> buffers;  // by the number of running handlers
  sem_t own_turn;
  sem_t* turn = &own_turn;
  bool leave = false;
  bool ended = false;  // it has given its turn away for good
  std::optional<SmallStack> stack;
  TaskThread* kept = nullptr;  // null: a thread of its own
};

// All tasks of a run. It creates and ends them, and passes the turn from one to another.
class Tasks {
 public:
  Tasks();
  ~Tasks();
  Tasks(const Tasks&) = delete;
  Tasks& operator=(const Tasks&) = delete;

  // Sets what a thread does when its body is done, before it gives its turn away for good. `choose`
  // returns the next task. It is called by the thread that has the turn.
  void OnFinish(std::function<ClientThread&(ClientThread&)> choose) { choose_ = std::move(choose); }

  void BeginRun();
  // A task of a plan, number 1 to kMaxTask. Null if the machine cannot start another thread.
  ClientThread* Create(int number, std::function<void()> body);
  // A task on this thread, which the caller keeps.
  ClientThread* CreateOn(TaskThread& thread, int number, std::function<void()> body);
  // A task on a new thread, which a library starts. A size of 0 gives the default stack.
  ClientThread* CreateOnNewThread(int number, std::function<void()> body, size_t stack_size = 0);
  void SwitchTo(ClientThread& next);  // which is not the current task
  // Leaves the run from any task. Task 0 goes to its base.
  [[noreturn]] void Leave();
  void EndOthers();

  [[nodiscard]] ClientThread& current() { return *current_; }
  // The task whose wait is being checked, or else the current one.
  [[nodiscard]] const ClientThread& polled_task() {
    return polled_task_ != nullptr ? *polled_task_ : *current_;
  }
  void SetPolledTask(const ClientThread* task) { polled_task_ = task; }
  [[nodiscard]] ClientThread& first() { return *tasks_.front(); }
  // Whether there is an unfinished task besides the current one.
  [[nodiscard]] bool several() const { return alive_ > 1; }
  [[nodiscard]] ClientThread* Find(int number);
  [[nodiscard]] ClientThread* FindThread(pthread_t thread);
  // By number.
  [[nodiscard]] const std::vector<std::unique_ptr<ClientThread>>& all() const { return tasks_; }
  void NoteFinished(ClientThread& task);

  struct Key {  // of pthread_key_create(3)
    bool used;
    void (*destructor)(void*);
  };
  [[nodiscard]] std::vector<Key>& keys() { return keys_; }
  // Keys of the C library, which outlast the run. Their destructors run here too.
  [[nodiscard]] std::map<pthread_key_t, void (*)(void*)>& lasting_keys() { return lasting_keys_; }
  // Call this at the end of the current task.
  void RunDestructors();
  // Destroys only the current task's thread_local objects, as exit(3) does.
  void DestroyLocals();

 private:
  static void* ThreadMain(void* argument);
  void RunBody(ClientThread& me);
  [[nodiscard]] std::unique_ptr<ClientThread> MakeThread(int number, std::function<void()> body);
  ClientThread* Add(std::unique_ptr<ClientThread> task);
  void PassTurnForGood(ClientThread& me);
  void Release(ClientThread& task);
  void ReleaseJoined();

  std::vector<std::unique_ptr<ClientThread>> tasks_;
  std::map<int, std::unique_ptr<TaskThread>> kept_;  // by the task's number
  ClientThread* current_ = nullptr;
  const ClientThread* polled_task_ = nullptr;
  int alive_ = 1;
  std::vector<Key> keys_;
  std::map<pthread_key_t, void (*)(void*)> lasting_keys_;
  std::function<ClientThread&(ClientThread&)> choose_;
};

}  // namespace host
}  // namespace cmapsim
