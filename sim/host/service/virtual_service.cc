#include "sim/host/service/virtual_service.h"

#include <sys/mman.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <utility>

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
  cluster_.reset();
  other_nodes_ = {};
  if (lasting_.has_model_run()) lasting_ = {};
  ended_ns_.reset();
  service_.Reset(keys);
  BeginProcess();
}

// The map already has its first keys. This adds the statistics and the first peer.
void VirtualService::BeginProcess() {
  sync_until_ns_ = 0;
  begun_ns_ = time_.Now();
  cmap::SetFirstStatistics(service_, *plan_);
  service_.Connect(kPeerConnection, plan_->transport, cmap::kVirtualPeer);
  if (!serves_other_services()) return;
  is_cluster_synchronising_ = has_held_requests_ = false;
  cluster_.emplace(static_cast<Host&>(*this), endpoint_, service_, *plan_,
                   server::LastingCluster{other_nodes_, lasting_});
  cluster_->BeginProcess(ended_ns_ ? std::optional(time_.Now() - *ended_ns_) : std::nullopt,
                         reloads_);
}

void VirtualService::ServeOtherServices(void (*refuse)(std::string_view function)) {
  refuse_ = refuse;
  service_.SetWatch([this](std::string_view key, const cmap::ValueView* value) {
    if (cluster_) cluster_->OnKeyChanged(key, value);
  });
}

std::string VirtualService::AnswerQuestion(int64_t question, const Step& step) {
  if (question == server::kAsksForMessages)
    return other_nodes_.TextOfMessages(step.peer, step.context);
  return !alive_ ? "dead" : stopped_ ? "stopped" : cluster_->AnswerQuestion(question);
}

bool VirtualService::OutlivesProcess(const Step& step) {
  return serves_other_services() &&
         OutlivesCorosync(step, *plan_, server::LastingCluster{other_nodes_, lasting_});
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
  ended_ns_ = time_.Now();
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
  cluster_.reset();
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
  if (due == TimelineEventKind::kOtherServices && alive_ && cluster_) cluster_->RunDueTimers();
  FollowCluster();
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

// As in corosync, votequorum answers during a synchronisation.
bool VirtualService::IsInSyncStep(const VirtualConnection& c) const {
  return sync_until_ns_ > time_.Now() && c.service != model::Service::kVotequorum;
}

bool VirtualService::IsHeld(const VirtualConnection& c) const {
  return IsInSyncStep(c) || (cluster_ && cluster_->Holds(c.service));
}

void VirtualService::SetFlowControl(VirtualConnection& c) const {
  if (c.stage != VirtualConnection::Stage::kEstablished) return;
  const bool is_held =
      IsInSyncStep(c) || (is_cluster_synchronising_ && c.service != model::Service::kVotequorum);
  c.SetFlowControl(is_held ? wire::kReadsNoRequests : 0);
}

void VirtualService::Sync(Nanos duration_ns) {
  sync_until_ns_ = std::max(sync_until_ns_, time_.Now() + duration_ns);
  for (int i = 0; i < connection_count_; ++i) SetFlowControl(connection(i));
  time_.At(sync_until_ns_, TimelineEventKind::kSyncEnd, pid_);
}

void VirtualService::EndSync() {
  if (sync_until_ns_ > time_.Now()) return;  // a later synchronisation is still going on
  for (int i = 0; i < connection_count_; ++i) {
    SetFlowControl(connection(i));
    if (connection(i).stage == VirtualConnection::Stage::kEstablished) ScheduleReadable(i);
  }
}

void VirtualService::FollowCluster() {
  if (!cluster_ || !cluster_->has_started() || !alive_) return;
  const bool is_synchronising = cluster_->IsSynchronising();
  const bool has_changed =
      std::exchange(is_cluster_synchronising_, is_synchronising) != is_synchronising;
  if (!has_changed && !has_held_requests_) return;
  has_held_requests_ = false;
  for (int i = 0; i < connection_count_; ++i) {
    VirtualConnection& c = connection(i);
    SetFlowControl(c);
    if (c.stage != VirtualConnection::Stage::kEstablished || (c.wakeups == 0 && c.requests.empty()))
      continue;
    has_held_requests_ = has_held_requests_ || IsHeld(c);
    if (!IsHeld(c)) ScheduleReadable(i);
  }
}

cmap::CsError VirtualService::CarryOut(const Step& step) {
  if (!alive_) {
    if (!OutlivesProcess(step)) return cmap::CsError::kLibrary;
    const cmap::CsError result = other_nodes_.TakeWhileDead(step, *keys_);
    if (model::RestartsLocalNode(step, *keys_)) Start();
    return result;
  }
  if (step.op == Op::kSync) {
    Sync(step.duration_ns);
    return cmap::CsError::kOk;
  }
  UpdateUptime();
  const auto of_cluster = cluster_ ? cluster_->TakeStep(step) : std::nullopt;
  const cmap::CsError result =
      of_cluster ? *of_cluster : cmap::CarryOut(service_, kPeerConnection, step);
  if (step.op == Op::kReload) {
    reloads_.push_back(step);
    others_.after_reload();
    if (cluster_) cluster_->OnReload(step);
  }
  FollowCluster();
  ScheduleStats();
  return result;
}

}  // namespace host
}  // namespace cmapsim
