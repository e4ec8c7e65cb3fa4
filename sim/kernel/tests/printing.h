// What the programs share that print the same on Linux and in a world.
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

template <typename Body>
pid_t Child(Body body) {
  std::fflush(stdout);
  const pid_t child = fork();
  if (child == 0) _exit(body());
  return child;
}

inline int StatusOf(pid_t child) {
  int status = 0;
  return waitpid(child, &status, 0) == child ? status : -1;
}
