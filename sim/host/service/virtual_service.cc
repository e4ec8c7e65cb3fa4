#include "sim/host/service/virtual_service.h"

#include <sys/mman.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>

#include "sim/host/calls/real_calls.h"
#include "sim/service/cmap/cluster/cluster.h"
#include "sim/service/cmap/peer_step.h"

namespace cmapsim {
inline namespace host {
namespace {

constexpr int kFirstPid = 1000;
constexpr cmap::ConnectionId kPeerConnection = -1;  // the first peer; others are below it

}  // namespace

bool VirtualService::HasHadPid(int pid) const { return pid >= kFirstPid && pid <= pid_; }

VirtualService::VirtualService(Timeline& time, HostLines& lines, Injector& injector)
    : time_(time),
      lines_(lines),
      service_(cmap::FreshCorosyncKeys()),
      inject_([this, &injector](FaultKind kind, int64_t nth, const wire::Changes& changes) {
        return plan_->faults.empty() ? nullptr : injector.Inject(kind, nth, time_.Now(), changes);
      }),
      refusal_(wire::kSetupResponseSize, '\0') {
  service_.SetNotify([this](cmap::ConnectionId to, const cmap::Notification& n) {
    if (to >= 0) Notify(to, n);
  });
  void* pages = Real().mmap(nullptr, kServiceConnections * kControlPage, PROT_READ | PROT_WRITE,
                            MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  if (pages == MAP_FAILED) {
    std::perror("cmapsim: cannot allocate control pages");
    std::abort();
  }
  control_pages_ = static_cast<char*>(pages);
}

VirtualService::~VirtualService() {
  Real().munmap(control_pages_, kServiceConnections * kControlPage);
}

void VirtualService::BeginRun(const Plan& plan, const cmap::KeyTable& keys) {
  plan_ = &plan;
  keys_ = &keys;
  pid_ = kFirstPid;
  alive_ = true;
  stopped_ = stats_scheduled_ = false;
  counts_ = {};
  full_ = false;
  kept_.clear();
  reloads_.clear();
  service_.Reset(keys);
  BeginProcess();
}

// The map already has its first keys. This adds the statistics and the first peer.
void VirtualService::BeginProcess() {
  sync_until_ns_ = 0;
  begun_ns_ = time_.Now();
  cmap::SetFirstStatistics(service_, *plan_);
  service_.Connect(kPeerConnection, plan_->transport, cmap::kVirtualPeer);
}

void VirtualService::EndRun() {
  endpoint_.ForgetAll();
  connection_count_ = 0;
  any_closed_ = false;
  rings_.ReleaseAll();
}

void VirtualService::Kill() {
  if (!alive_) return;
  alive_ = false;
  stopped_ = false;
  kept_.clear();
  for (int i = 0; i < connection_count_; ++i) {
    VirtualConnection& c = connection(i);
    if (c.stage == VirtualConnection::Stage::kGone) continue;
    c.stage = VirtualConnection::Stage::kGone;
    if (c.stream != nullptr) c.stream->End(c.wakeups > 0 || !c.received.empty());
    c.unsent_wakeups = 0;
  }
  endpoint_.ForgetAll();
  others_.after_death();
}

void VirtualService::Stop() { stopped_ = alive_; }

void VirtualService::Continue() {
  if (!stopped_) return;
  stopped_ = false;
  for (const Scheduler::Entry& entry : kept_) {
    time_.At(time_.Now(), static_cast<TimelineEventKind>(entry.kind), entry.a);
  }
  kept_.clear();
}

void VirtualService::Start() {
  if (alive_) return;
  alive_ = true;
  stats_scheduled_ = false;
  ++pid_;
  service_.Restart(*keys_);
  cmap::StartAfter(service_, reloads_);
  BeginProcess();
  others_.after_restart();
}

bool VirtualService::RunEvent(const Scheduler::Entry& event) {
  const auto due = static_cast<TimelineEventKind>(event.kind);
  // Another process continues or restarts the service, so these events happen even while it is
  // stopped.
  const bool passes =
      due == TimelineEventKind::kServiceContinue || due == TimelineEventKind::kServiceStart;
  if (!passes && PostponeIfStopped(event)) return false;

  const auto which = static_cast<int>(event.a);  // a connection or a pid
  if (due == TimelineEventKind::kServiceReadable) ReadFromClient(which);
  if (due == TimelineEventKind::kAccept) Accept(which);
  if (due == TimelineEventKind::kDelayed && alive_) endpoint_.Wake(which);
  if (due == TimelineEventKind::kServiceStart) Start();
  if (due == TimelineEventKind::kServiceContinue && which == pid_) Continue();
  if (due == TimelineEventKind::kStats && alive_ && which == pid_) UpdateStats();
  if (due == TimelineEventKind::kSyncEnd) EndSync();
  if (due == TimelineEventKind::kOtherServices) others_.run_event(event.a);
  return true;
}

// Statistics that count with time would keep a plan's run from ending. So they stand still, unless
// the plan has a clock reading.
void VirtualService::UpdateUptime() {
  if (plan_->clock_reading_ns.value_or(0) > 0) {
    service_.SetUptime(time_.Now() - begun_ns_);
  }
}

void VirtualService::ScheduleStats() {
  if (!alive_ || stats_scheduled_ || !service_.StatsUpdateDue()) return;
  stats_scheduled_ = true;
  const Nanos next_ns = (time_.Now() / cmap::kStatsPeriod + 1) * cmap::kStatsPeriod;
  time_.At(next_ns, TimelineEventKind::kStats, pid_);
}

void VirtualService::UpdateStats() {
  stats_scheduled_ = false;
  UpdateUptime();
  service_.UpdateStats();
  ScheduleStats();
}

bool VirtualService::PostponeIfStopped(const Scheduler::Entry& entry) {
  if (stopped_) kept_.push_back(entry);
  return stopped_;
}

void VirtualConnection::SetFlowControl(int32_t flow) {
  if (shm) {
    rings[kRequestRing].SetFlowControl(flow);
  } else {
    control[1] = flow;
  }
}

bool VirtualService::IsSynchronising() const { return sync_until_ns_ > time_.Now(); }

void VirtualService::Sync(Nanos duration_ns) {
  sync_until_ns_ = std::max(sync_until_ns_, time_.Now() + duration_ns);
  SetFlowControl(wire::kReadsNoRequests);
  time_.At(sync_until_ns_, TimelineEventKind::kSyncEnd, pid_);
}

void VirtualService::SetFlowControl(int32_t flow) {
  for (int i = 0; i < connection_count_; ++i) {
    VirtualConnection& c = connection(i);
    if (c.stage == VirtualConnection::Stage::kEstablished) c.SetFlowControl(flow);
  }
}

void VirtualService::EndSync() {
  if (IsSynchronising()) return;  // a later synchronisation is still going on
  SetFlowControl(0);
  for (int i = 0; i < connection_count_; ++i) {
    if (connection(i).stage == VirtualConnection::Stage::kEstablished) ScheduleReadable(i);
  }
}

cmap::CsError VirtualService::CarryOut(const Step& step) {
  if (!alive_) return cmap::CsError::kLibrary;
  if (step.op == Op::kSync) {
    Sync(step.duration_ns);
    return cmap::CsError::kOk;
  }
  UpdateUptime();
  const cmap::CsError result = cmap::CarryOut(service_, kPeerConnection, step);
  if (step.op == Op::kReload) {
    reloads_.push_back(step);
    others_.after_reload();
  }
  ScheduleStats();
  return result;
}

}  // namespace host
}  // namespace cmapsim
