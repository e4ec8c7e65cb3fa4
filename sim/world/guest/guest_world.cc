#include "sim/world/guest/guest_world.h"

#include <elf.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/auxv.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <utility>
#include <vector>

#include "sim/init/service/corosync_state.h"
#include "sim/kernel/shared/record.h"
#include "sim/plan/plan_codec.h"
#include "sim/trace/ending.h"

namespace cmapsim {
inline namespace world {
namespace {

constexpr uint64_t kPage = 4096;

uint64_t PageOf(uint64_t address) { return address & ~(kPage - 1); }

bool MapSegment(int fd, const Elf64_Phdr& segment) {
  auto* const begin = reinterpret_cast<char*>(PageOf(segment.p_vaddr));
  const size_t before = segment.p_vaddr - PageOf(segment.p_vaddr);
  const bool writes = (segment.p_flags & PF_W) != 0;
  constexpr int kFlags = MAP_PRIVATE | MAP_FIXED_NOREPLACE;
  if (!writes) {
    return mmap(begin, before + segment.p_memsz, PROT_READ | PROT_EXEC, kFlags, fd,
                static_cast<off_t>(segment.p_offset - before)) == begin;
  }
  return mmap(begin, before + segment.p_memsz, PROT_READ | PROT_WRITE, kFlags | MAP_ANONYMOUS, -1,
              0) == begin &&
         pread(fd, begin + before, segment.p_filesz, static_cast<off_t>(segment.p_offset)) ==
             static_cast<ssize_t>(segment.p_filesz);
}

// Once for a process and its children.
ErrorOr<VisitFunction> MapKernel(const std::string& path) {
  static VisitFunction entry = nullptr;
  if (entry != nullptr) return entry;
  struct {
    Elf64_Ehdr header;
    std::array<Elf64_Phdr, 16> segments;
  } file = {};
  const int fd = open(path.c_str(), O_RDONLY | O_CLOEXEC);
  bool mapped = fd >= 0 && read(fd, &file, sizeof file) == sizeof file &&
                file.header.e_phnum <= file.segments.size();
  for (size_t i = 0; mapped && i < file.header.e_phnum; ++i) {
    mapped = file.segments[i].p_type != PT_LOAD || MapSegment(fd, file.segments[i]);
  }
  const auto error = SystemError("cannot map " + path);
  close(fd);
  if (!mapped) return error;
  return entry = reinterpret_cast<VisitFunction>(file.header.e_entry);
}

const char* Vdso() { return reinterpret_cast<const char*>(getauxval(AT_SYSINFO_EHDR)); }

ErrorOr<void> CopyCorosync(const std::string& from, const std::string& to, Transport transport,
                           World& world) {
  const std::string file = from + "/" + kModelOfWorld;
  const int fd = open(file.c_str(), O_RDONLY | O_CLOEXEC);
  void* const memory =
      fd < 0 ? MAP_FAILED : mmap(nullptr, sizeof world, PROT_READ, MAP_SHARED, fd, 0);
  const auto failure = SystemError("reading " + file);
  close(fd);
  if (memory == MAP_FAILED) return failure;
  World& model = *static_cast<World*>(memory);
  world.corosync = model.corosync;
  world.libraries = model.libraries;
  world.nodes = model.nodes;
  world.node = model.node;
  CorosyncStateOf(world).shim = CorosyncStateOf(model).shim;
  munmap(memory, sizeof world);
  for (int node = 0; node < world.nodes; ++node) {
    const std::string own = "/" + std::to_string(node);
    const std::string source = from + own;
    std::error_code error;
    std::filesystem::copy(source, to + own, std::filesystem::copy_options::recursive, error);
    if (error) return Error("copying " + source + ": " + error.message());
    if (transport != Transport::kSocket) continue;
    std::ofstream(to + own + "/etc/corosync/corosync.conf", std::ios::app)
        << "system {\n  qb_ipc_type: socket\n}\n";
  }
  return {};
}

Nanos DelayOf(const Fault& fault) {
  return fault.kind == FaultKind::kHostClockJump ? 0 : fault.delay_ns;
}

std::string Ask(const Plan& plan, int64_t step) {
  std::string order(reinterpret_cast<const char*>(&step), sizeof step);
  EncodePlan(plan, order);
  const auto size = static_cast<uint32_t>(order.size());
  order.insert(0, reinterpret_cast<const char*>(&size), sizeof size).insert(0, 1, '\0');
  sockaddr_un address = {.sun_family = AF_UNIX, .sun_path = {}};
  std::memcpy(address.sun_path, kRequestSocket, sizeof kRequestSocket);
  const int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
  bool works = connect(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
  for (std::string_view rest = order; works && !rest.empty();) {
    const ssize_t n = send(fd, rest.data(), rest.size(), MSG_NOSIGNAL);
    works = n > 0 || errno == EINTR;
    rest.remove_prefix(static_cast<size_t>(std::max<ssize_t>(n, 0)));
  }
  std::string answer;
  while (works && !answer.ends_with('\n')) {
    std::array<char, 4096> bytes;
    const ssize_t n = recv(fd, bytes.data(), bytes.size(), 0);
    works = n > 0 || (n < 0 && errno == EINTR);
    answer.append(bytes.data(), static_cast<size_t>(std::max<ssize_t>(n, 0)));
  }
  answer = works ? answer.substr(0, answer.size() - 1)
                 : std::string("error: the service cannot be reached: ") + std::strerror(errno);
  close(fd);
  return answer;
}

}  // namespace

std::string SimFolderOf(const std::string& file) {
  std::error_code error;
  return std::filesystem::canonical(std::filesystem::path(file).parent_path() / "..", error);
}

ErrorOr<std::unique_ptr<GuestWorld>> GuestWorld::Begin(const Plan& plan,
                                                       const GuestOptions& options) {
  const std::string kernel = options.folder + "/kernel/kernel";
  if (const auto mapped = MapKernel(kernel); !mapped) return Error(mapped.error());
  const auto folder = MakeWorldFolder();
  if (!folder) return Error(folder.error());
  std::unique_ptr<GuestWorld> made(new GuestWorld);
  const auto started = made->Start(plan, options, kernel, *folder);
  if (started) return made;
  std::error_code error;
  std::filesystem::remove_all(*folder, error);
  return Error(started.error());
}

ErrorOr<void> GuestWorld::Start(const Plan& plan, const GuestOptions& options,
                                const std::string& kernel, const std::string& folder) {
  auto made = NewWorld::Make(folder, options.folder + "/" + options.preload);
  if (!made) return Error(made.error());
  made_ = std::move(*made);
  World& world = *(world_ = &made_->world());
  if (auto put = PutPlan(plan, world); !put) return Error(put.error());
  kernel.copy(world.guest.kernel.data(), world.guest.kernel.size() - 1);
  world.guest.is_plan_client = options.is_plan_client;
  world.has_program = true;
  world.traces = options.traces;
  // Until a step or a delay of the plan is over, something is still to come.
  Nanos planned_ns = 0;
  for (const Step& step : plan.steps) planned_ns = std::max(planned_ns, step.after_ns.value_or(0));
  for (const Fault& fault : plan.faults) planned_ns = std::max(planned_ns, DelayOf(fault));
  world.until = std::min(options.horizon_ns, kNever - planned_ns) + planned_ns;
  world.call_limit = options.call_limit;
  world.idle_limit = options.idle_limit;
  world.output_limit = options.output_limit;
  world.processor_limit = options.processor_limit_ns;
  world.random = plan.seed;
  world.of_program.call_cost = options.call_ns;
  world.of_program.next_call = static_cast<int64_t>(plan.steps.size());
  if (!options.corosync.empty()) {
    if (auto done = CopyCorosync(options.corosync, folder, plan.transport, world); !done)
      return done;
  }
  return Spawn(kernel, options.folder + "/init/first_process");
}

GuestWorld::~GuestWorld() {
  if (keeper_ > 0) {
    shutdown(link_, SHUT_WR);
    static_cast<void>(AwaitKeeper(-1));
  }
  if (link_ >= 0) close(link_);
}

ErrorOr<void> GuestWorld::Spawn(const std::string& kernel, const std::string& first) {
  std::array<int, 2> ends;
  if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) {
    return SystemError("cannot make a socket pair");
  }
  link_ = AboveWorld(ends[0]);
  const auto keeper = made_->Spawn(kernel, KernelWords(first, {"cmapsim-first", "guest", "guest"}),
                                   {"LC_ALL=C", "TZ=UTC"}, ends[1]);
  close(ends[1]);
  if (!keeper) return Error(keeper.error());
  keeper_ = *keeper;
  return {};
}

ErrorOr<void> GuestWorld::Visit() {
  made_->PlaceDescriptors();
  const long result = (*MapKernel({}))(Visit::kBegins, Vdso());
  if (result == 0) return {};
  world_->detail = static_cast<int>(-result);
  End(WorldEnd::kRefused);
  return Error(Read(0).error());
}

void GuestWorld::Join() {
  close(link_);
  setpgid(0, 0);  // signals to its group reach nobody outside
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (!Visit()) _exit(1);
}

ErrorOr<void> GuestWorld::JoinAsOwner() {
  constexpr int kDispatch = 59;  // PR_SET_SYSCALL_USER_DISPATCH: a filter could not be taken back
  if (prctl(kDispatch, 0, 0, 0, 0) != 0) {
    return Error("the kernel has no syscall user dispatch; expected Linux 5.11");
  }
  return Visit();
}

ErrorOr<GuestEnd> GuestWorld::Leave() {
  world_->closed_at = world_->now;
  (*MapKernel({}))(Visit::kEnds, Vdso());
  auto end = Read(0);
  for (int fd = kFirstOwnFd; fd <= kMemoryFd; ++fd) close(fd);
  return end;
}

bool GuestWorld::AwaitKeeper(int timeout_ms) {
  pollfd end = {link_, POLLIN, 0};
  while (poll(&end, 1, timeout_ms) <= 0) {
    if (timeout_ms >= 0) return false;
  }
  while (waitpid(keeper_, nullptr, 0) < 0 && errno == EINTR) {
  }
  keeper_ = -1;
  return true;
}

ErrorOr<GuestEnd> GuestWorld::Await(pid_t guest, const std::function<void()>& look) {
  constexpr int kSliceMs = 50;
  bool never_came = false;
  while (!AwaitKeeper(kSliceMs)) {
    look();
    siginfo_t ended = {};
    waitid(P_PID, static_cast<id_t>(guest), &ended, WEXITED | WNOHANG | WNOWAIT);
    never_came = ended.si_pid != 0 && world_->guest.pid == 0;
    if (never_came) shutdown(link_, SHUT_WR);
  }
  kill(guest, SIGKILL);
  int status = 0;
  while (waitpid(guest, &status, 0) < 0 && errno == EINTR) {
  }
  if (never_came) world_->guest.ended = true;
  return Read(status);
}

const SharedState& GuestWorld::shared() const { return SharedOf(*world_); }

ErrorOr<GuestEnd> GuestWorld::Read(int status) const {
  const World& world = *world_;
  if (world.no_service && world.reason[0] == '\0')
    return Error("the service did not start, and has said why on standard error");
  const WorldEnd how = world.end == WorldEnd::kNone ? world.closing : world.end.load();
  if (how == WorldEnd::kNone && !world.guest.ended && !world.guest.leaves) {
    return Error("a process of the world was killed from outside");
  }
  auto ending = EndingOf(world, status, /*stalls=*/true);
  if (!ending) return Error(ending.error());
  const bool by_itself = how == WorldEnd::kNone && WIFEXITED(status);
  if (by_itself && world.guest.ending[0] != '\0') ending = world.guest.ending.data();
  if (how == WorldEnd::kProcessor) ending = "hang";
  const bool orderly = world.closing != WorldEnd::kNone || world.end == WorldEnd::kNone;
  const Nanos end_ns = (orderly ? world.closed_at : world.now) - world.program_start;
  GuestEnd end = {.ending = *ending, .trace = std::string(TraceOf(world))};
  if (world.traces && !end.ending.starts_with("crash")) {
    const bool has_faults = !FaultsOf(world).faults.empty();
    end.trace += CountLines(world, end_ns, has_faults);
    if (world.guest.left[0] != '\0') {
      end.trace += std::to_string(end_ns) + " | left " + world.guest.left.data() + "\n";
    }
  }
  end.trace += EndingLine(end_ns, end.ending);
  return end;
}

std::string Order(const Step& step) {
  Plan plan;
  plan.steps.push_back(step);
  return Ask(plan, step.id);
}

ErrorOr<void> AddFault(const Fault& fault) {
  Plan all = FaultsOf(TheWorld());
  all.faults.push_back(fault);
  if (HasCorosync() && !RowOf(fault.kind).OfHost()) {
    const CorosyncState& state = CorosyncStateOf(TheWorld());
    if (!state.attached) {
      return Error(
          "faults of the service cannot strike this corosync; expected one that loads libqb.so");
    }
    // The shim in the daemon reads the faults itself, and counts from the start.
    const int64_t before = state.lasting.counts.Of(RowOf(fault.kind).counts);
    if (fault.nth > 0) all.faults.back().nth += before;
  }
  if (auto put = PutFaults(all, TheWorld()); !put) return put;
  ExpectWait(DelayOf(fault));
  if (HasCorosync()) return {};
  Plan one;
  one.faults.push_back(fault);
  const std::string answer = Ask(one, 0);
  if (answer.starts_with("error: ")) return Error(answer.substr(answer.find(' ') + 1));
  return {};
}

std::vector<FirstKey> LastKeys() { return KeysOf(TheWorld()).value_or(std::vector<FirstKey>()); }

ServiceLeft LeftInService() {
  ServiceLeft left;
  // The daemon has other clients, and files of its own.
  if (HasCorosync()) return {.connections = SharedOf(TheWorld()).connections_left};
  std::sscanf(Ask({}, 0).c_str(), "CS_OK %ld %ld", &left.connections, &left.damaged);
  std::error_code error;
  for (const auto& entry : std::filesystem::recursive_directory_iterator("/dev/shm", error)) {
    if (!entry.is_directory(error)) {
      ++left.files;
    } else if (std::filesystem::is_empty(entry.path(), error)) {
      ++left.empty_folders;
    }
  }
  return left;
}

void ExpectWait(Nanos duration_ns) {
  World& world = TheWorld();
  const Nanos end_ns = world.now + std::min(duration_ns, kNever - world.now);
  world.of_program.last_event = std::max(world.of_program.last_event, end_ns);
}

void NoteEnding(std::string_view ending) {
  auto& text = TheWorld().guest.ending;
  text[ending.copy(text.data(), text.size() - 1)] = '\0';
}

}  // namespace world
}  // namespace cmapsim
