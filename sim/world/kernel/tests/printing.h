// Helpers for the test programs that must print the same on Linux and in a world.
#pragma once

#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstring>

inline void Print(const char* what, long result) {
  std::printf("%s: %ld %s\n", what, result, result < 0 ? std::strerror(errno) : "");
  std::fflush(stdout);
}

// Forks a child that exits with the result of `body()`. Returns its pid.
template <typename Body>
pid_t Child(Body body) {
  std::fflush(stdout);
  const pid_t child = fork();
  if (child == 0) _exit(body());
  return child;
}

// Waits for the child, and returns its wait status, or -1.
inline int StatusOf(pid_t child) {
  int status = 0;
  return waitpid(child, &status, 0) == child ? status : -1;
}
