#include "sim/world/kernel/clock.h"

#include <elf.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/time.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <string_view>
#include <utility>

#include "sim/core/random.h"
#include "sim/world/kernel/names.h"
#include "sim/world/kernel/scheduler.h"
#include "sim/world/kernel/scheduling/timer_times.h"
#include "sim/world/kernel/signals.h"
#include "sim/world/kernel/syscall.h"
#include "sim/world/kernel/work.h"

namespace cmapsim {
inline namespace kernel {
namespace {

// Makes kOwnCall from outside the kernel, so that it is caught.
void (*call_kernel)(uint64_t argument, int number) = nullptr;

// What a clock shows at the instant 0.
Nanos StartOf(int clock) {
  if (IsCpuTimeClock(clock)) return TheProgram().worked - CpuTimeBeforeFork() - TheClock().now;
  if (IsRealtime(clock)) return kEpoch + TheClock().jumped + MachineAt(Me().node).clock_ahead;
  // A world's `init` and its forks rely on this clock being equal to TheClock().now.
  if (IsOwn(Me()) && !TheConfig().init.empty()) return 0;
  const bool is_behind = Me().process == TheClock().suspended && clock != CLOCK_BOOTTIME;
  return UptimeOf(Me().node) - TheClock().now - (is_behind ? TheClock().suspended_for : 0);
}

// Whether the timer's last signal has not been taken yet.
bool IsPending(const Timer& timer) {
  const int signal = timer.signal;
  std::array<char, 4096> bytes;
  const long size =
      ReadBeginning(FileOfProcess(timer.tid == 0 ? timer.pid : timer.tid, "status").c_str(), bytes);
  const std::string_view name = timer.tid == 0 ? "ShdPnd:\t" : "SigPnd:\t";
  constexpr size_t kDigits = 16;
  const std::string_view text(bytes.data(), static_cast<size_t>(std::max(size, 0L)));
  const size_t at = text.find(name);
  if (at == text.npos || signal < 1 || at + name.size() + kDigits > text.size()) return false;
  const char digit = text[at + name.size() + kDigits - 1 - static_cast<size_t>(signal - 1) / 4];
  return ((digit <= '9' ? digit - '0' : digit - 'a' + 10) >> (signal - 1) % 4 & 1) != 0;
}

void SendTimerSignal(const Timer& timer) {
  BlockSignalsNow();
  siginfo_t information = {};
  information.si_code = SI_TIMER;
  information.si_timerid = timer.id;
  information.si_value.sival_ptr = reinterpret_cast<void*>(timer.value);
  if (!timer.tells) {
    Syscall(SYS_kill, timer.pid, timer.signal);
  } else if (timer.tid == 0) {
    Syscall(SYS_rt_sigqueueinfo, timer.pid, timer.signal, &information);
  } else {
    Syscall(SYS_rt_tgsigqueueinfo, timer.pid, timer.tid, timer.signal, &information);
  }
}

// The following functions replace those of the vDSO. They run on the program's stack.
timespec ReadInProgram(int clock) {
  if (const uint64_t request = CountReading()) call_kernel(request, kOwnCall);
  return ReadClock(clock);
}

int ClockGettime(int clock, timespec* time) {
  if (!IsClock(clock)) return -EINVAL;
  *time = ReadInProgram(clock);
  return 0;
}

int Gettimeofday(timeval* time, void* /*zone*/) {
  const timespec now = ReadInProgram(CLOCK_REALTIME);
  if (time != nullptr) *time = {now.tv_sec, now.tv_nsec / 1000};
  return 0;
}

time_t Time(time_t* time) {
  const timespec now = ReadInProgram(CLOCK_REALTIME);
  if (time != nullptr) *time = now.tv_sec;
  return now.tv_sec;
}

int GetCpu(unsigned* cpu, unsigned* node, void* /*unused*/) {
  if (cpu != nullptr) *cpu = 0;
  if (node != nullptr) *node = 0;
  return 0;
}

uint64_t ReplacementInVdso(std::string_view name) {
  if (name == "__vdso_clock_gettime") return reinterpret_cast<uint64_t>(&ClockGettime);
  if (name == "__vdso_gettimeofday") return reinterpret_cast<uint64_t>(&Gettimeofday);
  if (name == "__vdso_time") return reinterpret_cast<uint64_t>(&Time);
  if (name == "__vdso_getcpu") return reinterpret_cast<uint64_t>(&GetCpu);
  return 0;
}

}  // namespace

timespec ReadClock(int clock) {
  PayReading();
  return ToTimespec(TheClock().now + StartOf(clock));
}

Nanos DateNow() { return TheClock().now + StartOf(CLOCK_REALTIME); }

Nanos UptimeOf(int node) {
  const Boot& boot = TheClock().boots[static_cast<size_t>(node)];
  return TheClock().now - boot.at + (boot.restarts == 0 ? kFirstUptime : kUptimeAfterBoot);
}

Nanos& CpuTimeBeforeFork() {
  static Nanos worked = 0;
  return worked;
}

bool IsClock(int clock) {
  constexpr int kRemoved = 10;
  constexpr int kKindBits = 3;  // the other bits of a negative clock id encode the pid
  if (clock >= 0) return clock <= CLOCK_TAI && clock != kRemoved;
  const int process = ~(clock >> kKindBits);
  return (clock & kKindBits) != kKindBits && (process <= 1 || PidFor(process) != 0);
}

// Numbers below 0 are clocks of a process or thread (clock_getcpuclockid(3)).
bool IsCpuTimeClock(int clock) {
  return clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID || clock < 0;
}

std::string_view NameOfCpuTimeClock(int clock) {
  constexpr int kOfThread = 4;  // in a negative clock id, this bit marks a thread's CPU clock
  const bool of_thread = clock < 0 ? (clock & kOfThread) != 0 : clock == CLOCK_THREAD_CPUTIME_ID;
  return of_thread ? "CLOCK_THREAD_CPUTIME_ID" : "CLOCK_PROCESS_CPUTIME_ID";
}

void RefuseCpuTimer(std::string_view function, std::string_view clock) {
  Text<256> message(Me().program.data());
  message << " calls " << function << " with " << clock
          << ", but CPU-time timers are not supported in a world; use ITIMER_REAL, or a clock such "
             "as CLOCK_MONOTONIC";
  GiveUp(message.view());
}

bool IsTime(const timespec& time) {
  return time.tv_sec >= 0 && time.tv_nsec >= 0 && time.tv_nsec < kSecond;
}

bool IsTime(const itimerspec& spec) { return IsTime(spec.it_value) && IsTime(spec.it_interval); }

Nanos NanosOf(const timespec& time) {
  return std::min(time.tv_sec, kNever / kSecond / 2) * kSecond + time.tv_nsec;
}

Nanos NanosOf(const timeval& time) {
  return NanosOf(timespec{time.tv_sec, time.tv_usec * kMicrosecond});
}

Nanos After(const timespec* duration) {
  if (duration == nullptr || duration->tv_sec > kNever / kSecond / 2) return kNever;
  return TheClock().now + NanosOf(*duration);
}

Nanos AfterMs(int64_t duration_ms) {
  return duration_ms < 0 ? kNever : TheClock().now + duration_ms * kMillisecond;
}

Nanos AtTime(int clock, const timespec& time) {
  if (time.tv_sec > kNever / kSecond / 2) return kNever;
  return NanosOf(time) - StartOf(clock);
}

Nanos NextTimer() { return FirstDueOf(UsedTimers()); }

Nanos NextTimerWithEffect() {
  Nanos first = kNever;
  for (const Timer& timer : UsedTimers()) {
    if (timer.pid == 0 || timer.due >= first) continue;
    // IsPending is slow, so it is asked only about a timer that has overrun.
    const bool only_counts =
        timer.interval != 0 && (timer.signal < 0 || (timer.overruns > 0 && IsPending(timer)));
    if (!only_counts) first = timer.due;
  }
  return first;
}

void FireTimers() {
  for (Timer& timer : UsedTimers()) {
    if (timer.pid == 0 || timer.due > TheClock().now) continue;
    for (Thread& thread : UsedThreads()) {
      if (thread.pid == timer.pid && thread.state == State::kWaits) MarkForPoll(thread);
    }
    ++TheScheduler().signals;
    if (timer.signal == 0) {
      Expire(timer);
      continue;
    }
    const bool pending = timer.rang && timer.signal > 0 && IsPending(timer);
    timer.rang = true;
    if (!pending && timer.signal > 0) SendTimerSignal(timer);
    timer.interval == 0 ? FreeTimer(timer) : BeginNextPeriod(timer, TheClock().now, pending);
  }
}

void Expire(Timer& timer) {
  timer.expired = std::exchange(timer.due, kNever);
  timer.rang = false;
}

Timer* FindTimer(int id, bool descriptor) {
  for (Timer& timer : UsedTimers()) {
    if (timer.pid == Me().pid && timer.id == id && (timer.signal == 0) == descriptor) return &timer;
  }
  return nullptr;
}

Timer& NewTimer() {
  auto& timers = TheClock().timers;
  Timer* const timer = std::ranges::find(timers, 0, &Timer::pid);
  if (timer == timers.end()) {
    GiveUp(
        (Text<128>("too many timers: a world supports at most ") << timers.size() << " at a time")
            .view());
  }
  int& top = TheClock().timer_top;
  top = std::max(top, static_cast<int>(timer - timers.data()) + 1);
  return *timer;
}

void FreeTimer(Timer& timer) {
  timer.pid = 0;
  while (!UsedTimers().empty() && UsedTimers().back().pid == 0) --TheClock().timer_top;
}

TimerSetting SettingOf(const itimerspec& spec, bool absolute, int clock) {
  Nanos left = NanosOf(spec.it_value);
  if (clock == kUnknownClock) clock = left >= kEpoch / 2 ? CLOCK_REALTIME : CLOCK_MONOTONIC;
  if (left > 0 && absolute) {
    left -= StartOf(clock) + TheClock().now;
    if (left == 0) left = -1;
  }
  return {left, NanosOf(spec.it_interval)};
}

itimerspec SpecOf(TimerSetting setting) {
  return {.it_interval = ToTimespec(setting.interval), .it_value = ToTimespec(setting.left)};
}

TimerSetting TimerOf(int id) {
  const Timer* const timer = FindTimer(id, false);
  if (timer == nullptr) return {};
  return {std::max<Nanos>(timer->due - TheClock().now, 1), timer->interval};
}

int OverrunsOf(int id) {
  const Timer* const timer = FindTimer(id, false);
  return timer == nullptr ? 0 : timer->overruns;
}

void AddOverruns(siginfo_t& information) {
  if (information.si_code == SI_TIMER) information.si_overrun = OverrunsOf(information.si_timerid);
}

TimerSetting SetTimer(Timer wanted, TimerSetting setting) {
  const TimerSetting before = TimerOf(wanted.id);
  Timer* timer = FindTimer(wanted.id, false);
  if (setting.left == 0) {
    if (timer != nullptr) FreeTimer(*timer);
    return before;
  }
  if (timer == nullptr) timer = &NewTimer();
  wanted.pid = Me().pid;
  wanted.due = TheClock().now + setting.left;
  wanted.interval = setting.interval;
  *timer = wanted;
  return before;
}

uint64_t RandomNumber() {
  return NextRandom(Me().of_init ? TheScheduler().random_of_init : TheScheduler().random);
}

void YieldAsProgram() {
  if (call_kernel != nullptr) call_kernel(0, SYS_sched_yield);
}

void WorkAsProgram(Nanos duration) {
  Me().work.owed += duration;
  if (call_kernel != nullptr) call_kernel(kSpins, kOwnCall);
}

uint64_t CopyVdso(const char* vdso, uint64_t copy) {
  if (vdso == nullptr) return 0;
  const auto* const header = reinterpret_cast<const Elf64_Ehdr*>(vdso);
  const auto* const segments = reinterpret_cast<const Elf64_Phdr*>(vdso + header->e_phoff);
  uint64_t size = 0;
  uint64_t dynamic = 0;
  for (int i = 0; i < header->e_phnum; ++i) {
    if (segments[i].p_type == PT_LOAD) size = segments[i].p_vaddr + segments[i].p_memsz;
    if (segments[i].p_type == PT_DYNAMIC) dynamic = segments[i].p_vaddr;
  }
  // mov %esi, %eax; syscall; ret
  constexpr std::array<unsigned char, 5> kAsk = {0x89, 0xf0, 0x0f, 0x05, 0xc3};
  Syscall(SYS_mmap, copy, size + kAsk.size(), PROT_READ | PROT_WRITE | PROT_EXEC,
          MAP_PRIVATE | MAP_ANONYMOUS | MAP_FIXED, -1, 0);
  std::memcpy(reinterpret_cast<void*>(copy), vdso, size);
  // Clear the section header fields: the copy has no sections, and a debugger would complain.
  auto& copied = *reinterpret_cast<Elf64_Ehdr*>(copy);
  copied.e_shoff = copied.e_shnum = copied.e_shstrndx = 0;
  std::memcpy(reinterpret_cast<void*>(copy + size), kAsk.data(), kAsk.size());
  call_kernel = reinterpret_cast<decltype(call_kernel)>(copy + size);
  char* names = nullptr;
  Elf64_Sym* symbol = nullptr;
  for (const auto* entry = reinterpret_cast<const Elf64_Dyn*>(copy + dynamic); entry->d_tag != 0;
       ++entry) {
    if (entry->d_tag == DT_STRTAB) names = reinterpret_cast<char*>(copy + entry->d_un.d_ptr);
    if (entry->d_tag == DT_SYMTAB) symbol = reinterpret_cast<Elf64_Sym*>(copy + entry->d_un.d_ptr);
  }
  // The string table follows the symbol table, and so marks its end.
  for (; symbol != nullptr && reinterpret_cast<char*>(symbol + 1) <= names; ++symbol) {
    char* const name = names + symbol->st_name;
    const uint64_t own = ReplacementInVdso(name);
    // Hide clock_getres and getrandom, so that the C library makes system calls for them.
    if (std::string_view(name).find("getr") != std::string_view::npos) *name = '-';
    if (own == 0 || symbol->st_value == 0) continue;
    unsigned char jump[12] = {0x48, 0xb8, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xe0};  // mov, jmp *%rax
    std::memcpy(jump + 2, &own, sizeof own);
    std::memcpy(reinterpret_cast<void*>(copy + symbol->st_value), jump, sizeof jump);
  }
  return copy;
}

}  // namespace kernel
}  // namespace cmapsim
