// A comment that names a tool marks the line that the tool must report.
#include "client.h"

#include <corosync/cmap.h>
#include <pthread.h>
#include <unistd.h>

#include <climits>
#include <cstdlib>

namespace {

enum Defect { None, ASan, LSan, UBSan, TSan };
#ifndef DEFECT
#define DEFECT None
#endif
const volatile Defect kDefect = DEFECT;

// UBSan checks each virtual call by writing into a pipe.
struct Counter {
  virtual ~Counter() = default;
  virtual void Add() {
    if (kDefect != TSan) pthread_mutex_lock(&mutex);
    count = count + 1;  // TSan
    if (kDefect != TSan) pthread_mutex_unlock(&mutex);
  }
  pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
  int count = 0;
  void (*between)() = nullptr;
};

void* AddFirst(void* given) {
  auto* const counter = static_cast<Counter*>(given);
  counter->Add();
  counter->between();
  return nullptr;
}

void CountInTwoThreads(void (*between)()) {
  Counter counter;
  counter.between = between;
  pthread_t thread;
  if (pthread_create(&thread, nullptr, AddFirst, &counter) != 0) return;
  sleep(1);
  between();
  counter.Add();
  pthread_join(thread, nullptr);
}

}  // namespace

extern "C" void UseMemory() {
  volatile int number = kDefect == UBSan ? INT_MAX : 0;                // gdb, gcov, llvm-cov
  number = number + 1;                                                 // UBSan
  auto* volatile block = static_cast<volatile char*>(std::malloc(4));  // LSan
  if (block != nullptr) block[kDefect == ASan ? 4 : 3] = 0;            // ASan
  if (kDefect != LSan) std::free(const_cast<char*>(block));
}

bool ReadsKey() {
  cmap_handle_t handle = 0;
  if (cmap_initialize(&handle) != CS_OK) return false;
  char* name = nullptr;
  const bool has_name = cmap_get_string(handle, "totem.cluster_name", &name) == CS_OK;
  if (has_name) std::free(name);
  cmap_finalize(handle);
  return has_name;
}

bool UseCmap(void (*between)()) {
  CountInTwoThreads(between);
  UseMemory();
  return ReadsKey();
}
