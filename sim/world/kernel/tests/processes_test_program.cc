// Prints what Linux tells of processes, by their numbers, and of children that end.
// run_processes_test runs it with and without a world: both must print the same.
#include <dirent.h>
#include <sched.h>
#include <signal.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>

#include <array>
#include <cmath>
#include <cstdlib>
#include <fstream>
#include <string>
#include <thread>

#include "sim/world/kernel/tests/printing.h"

namespace {

std::string Target(const std::string& link) {
  std::array<char, 4096> text = {};
  return readlink(link.c_str(), text.data(), text.size()) < 0 ? std::strerror(errno) : text.data();
}

std::string FileOf(pid_t pid, const std::string& name) {
  return "/proc/" + std::to_string(pid) + "/" + name;
}

// The one with this number, counted from 1.
std::string WordOf(const std::string& file, int number) {
  std::ifstream words(file);
  std::string word;
  while (number-- > 0) words >> word;
  return word;
}

bool Lists(const std::string& directory, pid_t pid) {
  DIR* const entries = opendir(directory.c_str());
  int found = 0;
  while (const dirent* const entry = readdir(entries)) {
    found += entry->d_name == std::to_string(pid) ? 1 : 0;
  }
  closedir(entries);
  return found == 1;
}

// Returns when the child runs the program.
pid_t StartSleep() {
  const pid_t child = Child([] { return execl("/bin/sleep", "sleep", "100", nullptr); });
  while (WordOf(FileOf(child, "comm"), 1) != "sleep") usleep(1000);
  return child;
}

void Links() {
  Print("self", Target("/proc/self") == std::to_string(getpid()));
  std::thread([] {
    const std::string task = std::to_string(getpid()) + "/task/" + std::to_string(gettid());
    Print("thread-self", Target("/proc/thread-self") == task);
    Print("its stat", WordOf("/proc/thread-self/stat", 1) == std::to_string(gettid()));
    Print("listed thread", Lists("/proc/self/task", gettid()));
  }).join();
  Print("own program", Target(FileOf(getpid(), "exe")) == Target("/proc/self/exe"));
  Print("chdir", chdir("/proc/self"));
  std::array<char, 64> directory = {};
  const std::string own = "/proc/" + std::to_string(getpid());
  Print("getcwd", getcwd(directory.data(), directory.size()) != nullptr && directory.data() == own);
  Print("its link", Target("/proc/self/cwd") == own);
  const pid_t child = StartSleep();
  const std::string link = FileOf(child, "exe");
  std::printf("program: %s\n", Target(link).c_str());
  struct stat file = {};
  struct stat linked = {};
  stat("/bin/sleep", &file);
  Print("its file", stat(link.c_str(), &linked) == 0 && linked.st_ino == file.st_ino);
  Print("a link", lstat(link.c_str(), &linked) == 0 && S_ISLNK(linked.st_mode));
  kill(child, SIGKILL);
  siginfo_t end = {};
  waitid(P_PID, static_cast<id_t>(child), &end, WEXITED | WNOWAIT);
  std::printf("zombie: %s, %s\n", WordOf(FileOf(child, "stat"), 3).c_str(), Target(link).c_str());
  Print("listed zombie", Lists("/proc", child));
  StatusOf(child);
  Print("listed after the wait", Lists("/proc", child));
}

void Numbers() {
  const pid_t child = StartSleep();
  const auto descriptor = static_cast<int>(syscall(SYS_pidfd_open, child, 0));
  void* head = nullptr;
  size_t size = 0;
  Print("robust list", syscall(SYS_get_robust_list, getpid(), &head, &size));
  Print("by a descriptor", syscall(SYS_pidfd_send_signal, descriptor, SIGTERM, nullptr, 0));
  kill(child, SIGKILL);
  Print("it has ended", WIFSIGNALED(StatusOf(child)));
  Print("again", syscall(SYS_pidfd_send_signal, descriptor, SIGTERM, nullptr, 0));
  cpu_set_t processors;
  Print("getpriority", getpriority(PRIO_PROCESS, static_cast<id_t>(child)));
  Print("setpriority", setpriority(PRIO_PROCESS, static_cast<id_t>(child), 19));
  Print("sched_getaffinity", sched_getaffinity(child, sizeof processors, &processors));
  Print("getpgid", getpgid(child));
  const pid_t queued = StartSleep();
  Print("SIGSTOP by sigqueue", sigqueue(queued, SIGSTOP, {}));
  int status = 0;
  waitpid(queued, &status, WUNTRACED);
  Print("SIGKILL by sigqueue", sigqueue(queued, SIGKILL, {}));
  Print("its end", StatusOf(queued));
}

// Its parent is already waiting when it exits.
pid_t StartLateChild(int status) {
  return Child([status] {
    usleep(30'000);
    return status;
  });
}

void Waits() {
  pid_t child = StartLateChild(5);
  siginfo_t end = {};
  Print("waitid", waitid(P_PID, static_cast<id_t>(child), &end, WEXITED | WNOWAIT));
  Print("its status", end.si_pid == child ? end.si_status : 0);
  Print("waitid for any child", waitid(P_ALL, 0, &end, WEXITED) == 0 && end.si_pid == child);
  Print("none is left", waitpid(-1, nullptr, WNOHANG));
  child = StartLateChild(6);
  int status = 0;
  while (waitpid(child, &status, WNOHANG) == 0) usleep(10'000);
  Print("polled", status);
  child = StartSleep();
  kill(child, SIGSTOP);
  Print("stopped", waitpid(child, &status, WUNTRACED) == child && WIFSTOPPED(status));
  kill(child, SIGCONT);
  Print("continued", waitpid(child, &status, WCONTINUED) == child && WIFCONTINUED(status));
  kill(child, SIGTERM);
  Print("terminated", wait(&status) == child ? status : 0);
}

volatile sig_atomic_t handled_status = 0;

void SignalsOfChildren() {
  struct sigaction action = {};
  action.sa_sigaction = [](int, siginfo_t* end, void*) { handled_status = end->si_status; };
  action.sa_flags = SA_SIGINFO;
  sigaction(SIGCHLD, &action, nullptr);
  pid_t child = StartLateChild(7);
  while (handled_status == 0) sleep(1);
  Print("a handler gets the status", handled_status);
  StatusOf(child);
  sigset_t ends;
  sigemptyset(&ends);
  sigaddset(&ends, SIGCHLD);
  sigprocmask(SIG_BLOCK, &ends, nullptr);
  child = StartLateChild(8);
  siginfo_t end = {};
  Print("sigwaitinfo", sigwaitinfo(&ends, &end));
  Print("its status", end.si_pid == child ? end.si_status : 0);
  StatusOf(child);
  child = StartLateChild(9);
  signalfd_siginfo record = {};
  Print("signalfd", read(signalfd(-1, &ends, 0), &record, sizeof record));
  Print("its status", record.ssi_pid == static_cast<uint32_t>(child) ? record.ssi_status : 0);
  StatusOf(child);
}

void InheritedActions() {
  signal(SIGHUP, SIG_IGN);
  Print("ignored after exec", std::system("kill -HUP $$; exit 1"));
  signal(SIGUSR2, [](int) { _exit(12); });
  Print("handled after fork", StatusOf(Child([] { return raise(SIGUSR2); })));
}

void Uptime() {
  const double uptime = std::stod(WordOf("/proc/uptime", 1));
  timespec boot = {};
  clock_gettime(CLOCK_BOOTTIME, &boot);
  struct sysinfo machine = {};
  sysinfo(&machine);
  const auto is_near = [&](double seconds) { return std::fabs(seconds - uptime) < 100; };
  Print("CLOCK_BOOTTIME", is_near(static_cast<double>(boot.tv_sec)));
  Print("sysinfo", is_near(static_cast<double>(machine.uptime)));
  Print("own start", is_near(std::stod(WordOf("/proc/self/stat", 22)) / 100));
}

}  // namespace

int main(int /*argc*/, char** argv) {
  Links();
  Numbers();
  Waits();
  SignalsOfChildren();
  InheritedActions();
  Uptime();
  argv[0][0] = '!';
  Print("a changed title", WordOf("/proc/self/cmdline", 1)[0] == '!');
  return 0;
}
