#include "conformance/judge/baseline/judge_run.h"

#include <algorithm>
#include <cerrno>
#include <optional>
#include <utility>

#include "conformance/judge/baseline/delivery_diff.h"
#include "conformance/judge/function_clauses.h"
#include "conformance/judge/history.h"
#include "conformance/judge/model/service_model.h"
#include "sim/core/text.h"
#include "sim/core/value.h"
#include "sim/plan/fresh_corosync.h"
#include "sim/plan/operations.h"

namespace cmapsim {
inline namespace judge {
namespace {

// In shared memory: a header and data for each of three rings.
constexpr int64_t kFilesOfConnection = 6;

// A size that is no number stays as the trace has it, so that it equals no known size.
std::string SizeText(std::string_view type, std::string_view size) {
  const auto bytes = ParseNumber<int64_t>(size);
  return std::string(type) + ", " + (bytes ? Count(*bytes, "byte") : std::string(size));
}

// Adds the forms in which traces show a value. cmap_get returns a string with its final NUL.
void AddValue(std::string_view key, ValueType type, const std::string& bytes,
              std::map<std::string, std::set<std::string>, std::less<>>& values,
              std::map<std::string, std::set<std::string>, std::less<>>& sizes) {
  const std::string shown = KeyText(key);
  for (const bool zero : {false, true}) {
    if (zero && type != ValueType::kString) break;
    const std::string held = zero ? bytes + '\0' : bytes;
    values[shown].insert(ValueText(type, held));
    sizes[shown].insert(SizeText(ValueTypeName(type), std::to_string(held.size())));
  }
}

bool HasNoLyingFault(std::span<const Fault> faults) {
  return std::ranges::none_of(faults, [](const Fault& fault) { return RowOf(fault.kind).Lies(); });
}

int64_t CountFaultsOfCalls(std::span<const Fault> faults, std::initializer_list<LibcCall> calls) {
  return std::ranges::count_if(faults, [&](const Fault& fault) {
    return std::find(calls.begin(), calls.end(), fault.call) != calls.end();
  });
}

}  // namespace

// Judges one run.
class RunJudging {
 public:
  RunJudging(const BaselineJudge& judge, std::span<const Fault> faults, const RunRecord& run)
      : judge_(judge),
        baseline_(judge.baseline_),
        faults_(faults),
        run_(run),
        history_(ReadHistory(judge.steps_, faults, run.events)),
        open_step_(CallAt(history_.moments.back())),
        open_(FunctionOf(open_step_)) {}

  std::vector<RunFinding> Judge() {
    FollowServiceAndConnections();
    if (run_.ending != baseline_.ending) JudgeEnding();
    if (!HasNoLyingFault(faults_)) return std::move(findings_);
    for (const WrongDelivery& wrong :
         CompareDeliveries(judge_.steps_, faults_, baseline_, run_, WaitingConnection())) {
      Add(wrong.kind, WaitingConnection() ? open_ : injected_in_, wrong.detail);
    }
    JudgeValues();
    JudgeCalls();
    if (run_.ending == EndingKind::kFinished && baseline_.ending == run_.ending)
      JudgeLeftoverResources();
    return std::move(findings_);
  }

 private:
  void Add(std::string kind, std::string function, std::string detail) {
    for (const RunFinding& one : findings_) {
      if (one.kind == kind && one.function == function) return;
    }
    findings_.push_back({std::move(kind), std::move(function), std::move(detail)});
  }

  static std::string FunctionOf(const Step* step) {
    if (step == nullptr) return "between calls";
    std::string name = NameOfCall(step->op);
    if (step->op == Op::kDispatch) name += " " + DispatchModeName(step->mode);
    return name;
  }

  // Returns the call that the line is about, or that was open at it. Null: there is none.
  const Step* CallAt(const Moment& moment) const {
    return moment.operation ? history_.operations[moment.operation].step : nullptr;
  }

  // Notes the call in which the last fault was injected, and what became of the service and of the
  // connections.
  void FollowServiceAndConnections() {
    // The slots whose connections are open, or are being opened.
    std::set<int32_t> connections;
    for (const Moment& moment : history_.moments) {
      const int32_t epoch = service_.epoch();
      service_.Follow(moment);
      if (service_.epoch() != epoch)
        died_with_service_ += std::ssize(std::exchange(connections, {}));
      if (service_.SurelyDead()) open_one_is_gone_ = true;
      const Step* const call = CallAt(moment);
      if (moment.event->mark == '*') injected_in_ = FunctionOf(call);
      if (call == nullptr) continue;
      const bool returns = moment.kind == Moment::Kind::kReturn;
      if (moment.kind == Moment::Kind::kCall && MakesConnection(call->op)) {
        connections.insert(call->connection);
      }
      if (returns && call->op == Op::kFinalize) connections.erase(call->connection);
      if (open_step_ == nullptr || call->connection != open_step_->connection) continue;
      if (moment.event->word == "service.connection.close") open_one_is_gone_ = true;
      if (returns && call->op == Op::kInitialize && moment.event->word == "CS_OK") {
        open_one_is_gone_ = false;
      }
    }
  }

  void JudgeEnding() {
    const std::string detail(history_.ending_detail);
    switch (run_.ending) {
      case EndingKind::kFinished:
      case EndingKind::kUntil:  // only programs end so, and they are not judged here
      case EndingKind::kLimit:
        return;
      case EndingKind::kLivelock:
        return Add("spins", open_, detail);
      case EndingKind::kHang:
        return Add("hang", open_,
                   "the library keeps running without calling any C library function that cmapsim "
                   "intercepts");
      case EndingKind::kCrash:
      case EndingKind::kExit:
        return Add(std::string(EndingName(run_.ending)), open_, detail);
      case EndingKind::kDeadlock:
      case EndingKind::kStall:
        return JudgeWaiting(detail);
    }
  }

  bool MayWaitForEvents() const {
    if (open_step_ == nullptr) return false;
    if (open_step_->op == Op::kPoll) return true;
    return open_step_->op == Op::kDispatch && MayWait(open_step_->mode, /*callbacks=*/0);
  }

  std::optional<int32_t> WaitingConnection() const {
    const bool waits = run_.ending == EndingKind::kDeadlock || run_.ending == EndingKind::kStall;
    if (!waits || run_.ending == baseline_.ending || !MayWaitForEvents()) return std::nullopt;
    return open_step_->connection;
  }

  void JudgeWaiting(const std::string& detail) {
    if (!HasNoLyingFault(faults_)) return;
    if (open_step_ != nullptr && service_.PerhapsStopped() && AsksService(open_step_->op)) return;
    // A wait for events on an intact connection is correct. CompareDeliveries reports lost events.
    if (MayWaitForEvents() && !open_one_is_gone_) return;
    Add("waits", open_, detail);
  }

  // --- Values ------------------------------------------------------------------------------------

  void CheckKeyAndValue(std::string_view key, std::string_view value, const Step* call) {
    const auto known = judge_.values_.find(key);
    if (known == judge_.values_.end()) {
      return Add("wrong value", FunctionOf(call), "unexpected key " + std::string(key));
    }
    if (value.empty() || value.starts_with("unset") || judge_.counters_.count(key) != 0) return;
    if (known->second.count(std::string(value)) != 0) return;
    Add("wrong value", FunctionOf(call),
        "unexpected value " + std::string(value) + " for " + std::string(key));
  }

  void CheckSize(std::string_view key, const TraceEvent& event, const Step* call) {
    const auto known = judge_.sizes_.find(key);
    if (known == judge_.sizes_.end()) {
      return Add("wrong value", FunctionOf(call), "unexpected key " + std::string(key));
    }
    const std::string size = SizeText(event.Field("type"), event.Field("len"));
    if (known->second.count(size) != 0) return;
    Add("wrong value", FunctionOf(call),
        "unexpected type or length for " + std::string(key) + " (" + size + ")");
  }

  void JudgeValues() {
    // The latest dispatch is blamed for a callback's wrong values.
    const Step* dispatch = nullptr;
    for (const Moment& moment : history_.moments) {
      const TraceEvent& event = *moment.event;
      const Step* const step = moment.step;
      if (event.mark == '!' && !event.Field("key").empty()) {
        CheckKeyAndValue(event.Field("key"), event.Field("new"), dispatch);
        CheckKeyAndValue(event.Field("key"), event.Field("old"), dispatch);
      }
      if (moment.kind == Moment::Kind::kCall && step->op == Op::kDispatch) dispatch = step;
      if (moment.kind != Moment::Kind::kReturn || event.word != "CS_OK") continue;
      if (step->op == Op::kIterNext) CheckSize(event.Field("key"), event, step);
      if (!step->key) continue;
      const std::string key = KeyText(*step->key);
      if (EffectOf(step->op) == OpEffect::kReads) {
        CheckKeyAndValue(key, event.Field("value"), step);
      }
      if (step->op == Op::kGet) CheckSize(key, event, step);
    }
  }

  // --- Handles -----------------------------------------------------------------------------------

  struct Slot {
    bool open = false;       // by what initialize and finalize returned
    bool finalized = false;  // and not initialized again
    std::string error;       // of the last finalize that failed
  };

  std::string_view BaselineResult(int32_t step) const {
    for (const TraceEvent& event : baseline_.events) {
      if (event.mark == '<' && event.step == step) return event.word;
    }
    return {};
  }

  void JudgeReturn(const Step& step, const TraceEvent& event) {
    if (step.raw_handle || step.op == Op::kPoll || step.op == Op::kSleep) return;
    if (EffectOf(step.op) == OpEffect::kOfProcess) return;
    Slot& slot = slots_[step.connection];
    const bool ok = event.word == "CS_OK";
    if (MakesConnection(step.op)) {
      if (ok) slot = {.open = true, .finalized = false, .error = {}};
    } else if (step.op == Op::kFinalize) {
      if (slot.open && !ok) slot.error = event.word;
      if (ok && slot.finalized)
        Add("handle kept", injected_in_, "cmap_finalize succeeded twice on the same handle");
      if (ok) slot = {.open = false, .finalized = true, .error = {}};
    } else if (ok && slot.finalized && BaselineResult(event.step) != "CS_OK") {
      Add("handle kept", injected_in_, FunctionOf(&step) + " succeeded after cmap_finalize");
    }
  }

  void JudgeCalls() {
    ServiceModel service;
    size_t faults_injected = 0;
    // Whether the service was up, and no fault was injected, since the last call began.
    bool undisturbed = true;
    for (const Moment& moment : history_.moments) {
      const TraceEvent& event = *moment.event;
      service.Follow(moment);
      if (event.mark == '*') ++faults_injected;
      if (event.mark == '>') undisturbed = true;
      if (event.mark == '*' || service.SurelyDead() || service.PerhapsStopped())
        undisturbed = false;
      if (moment.kind != Moment::Kind::kReturn) continue;
      // A later connection must work once all faults have been injected and the service is up.
      if (moment.step->op == Op::kInitialize && event.word != "CS_OK" && undisturbed &&
          faults_injected >= faults_.size() && BaselineResult(event.step) == "CS_OK") {
        Add("stays broken", injected_in_,
            "a later cmap_initialize returned " + std::string(event.word));
      }
      JudgeReturn(*moment.step, event);
    }
    for (const auto& [number, slot] : slots_) {
      if (!slot.open || slot.error.empty() || run_.ending != EndingKind::kFinished) continue;
      Add("handle lost", injected_in_,
          "cmap_finalize failed with " + slot.error + " on connection " + std::to_string(number));
      lost_handle_ = true;
    }
  }

  // --- What is left open -------------------------------------------------------------------------

  void CheckLeftover(std::string_view what, std::string_view field, int64_t excused) {
    const int64_t more = run_.Left(field) - baseline_.Left(field);
    if (more <= excused) return;
    Add("left open: " + std::string(what), injected_in_,
        std::to_string(more) + " more than in the baseline run");
  }

  // The client must not change the files of a living service in /dev/shm. The only excuse is a
  // kill(2) that reported the service's process as gone.
  void CheckDamage() {
    const bool told_dead = std::ranges::any_of(faults_, [](const Fault& fault) {
      return fault.kind == FaultKind::kHostErrno && fault.call == LibcCall::kill &&
             fault.number == ESRCH;
    });
    if (run_.Left("damaged") == 0 || told_dead) return;
    Add("damages files", injected_in_,
        "the library removed or truncated a file of the running service in /dev/shm (" +
            Count(run_.Left("damaged"), "time") + ")");
  }

  // Returns how many files may be left because calls of the clean-up failed. If the directory
  // cannot be opened, the two files of a ring stay.
  int64_t CountUnremovableFiles() const {
    constexpr int64_t kFilesOfRing = 2;
    return CountFaultsOfCalls(faults_, {LibcCall::unlink, LibcCall::rmdir}) +
           kFilesOfRing * CountFaultsOfCalls(faults_, {LibcCall::open});
  }

  // Returns how many connections died with the service without the client's knowledge. The client
  // learns of the death from poll (end of the stream) and kill (no such process), unless these
  // fail.
  int64_t CountUnnoticedDeadConnections() const {
    const int64_t misled = CountFaultsOfCalls(faults_, {LibcCall::poll, LibcCall::kill});
    return std::min(misled, died_with_service_);
  }

  void JudgeLeftoverResources() {
    if (!run_.has_summary || !baseline_.has_summary || lost_handle_) return;
    const int64_t closing = CountFaultsOfCalls(faults_, {LibcCall::close, LibcCall::shutdown});
    CheckLeftover("descriptors", "fds", CountFaultsOfCalls(faults_, {LibcCall::close}));
    CheckLeftover("mappings", "maps", 2 * CountFaultsOfCalls(faults_, {LibcCall::munmap}));
    CheckLeftover("memory", "heap_blocks", 0);
    CheckDamage();
    // Skip the remaining checks if the service may be stopped, because it has then not yet removed
    // files, directories and connections. If the service died, the client removes the files once it
    // learns of the death.
    if (service_.PerhapsStopped()) return;
    const int64_t unremoved = closing + CountUnnoticedDeadConnections();
    CheckLeftover("files", "files", kFilesOfConnection * unremoved + CountUnremovableFiles());
    CheckLeftover("empty folders", "empty_folders",
                  unremoved + CountFaultsOfCalls(faults_, {LibcCall::rmdir}));
    CheckLeftover("connections", "connections", closing);
  }

  const BaselineJudge& judge_;
  const RunRecord& baseline_;
  std::span<const Fault> faults_;
  const RunRecord& run_;
  const History history_;
  const Step* const open_step_;  // the call in which the run ended, or null
  const std::string open_;       // its function
  std::string injected_in_ = FunctionOf(nullptr);
  ServiceModel service_;           // at the end of the run
  int64_t died_with_service_ = 0;  // connections
  // The service died, or closed the open call's connection, and the client did not connect again.
  bool open_one_is_gone_ = false;
  bool lost_handle_ = false;
  std::map<int32_t, Slot> slots_;
  std::vector<RunFinding> findings_;
};

CallingLibrary CallerOfFaults(const RunRecord& run) {
  const bool hits_other = std::ranges::any_of(run.events, [](const TraceEvent& event) {
    return event.mark == '*' && CallerIn(event) != CallingLibrary::kLibcmap;
  });
  return hits_other ? CallingLibrary::kLibqb : CallingLibrary::kLibcmap;
}

BaselineJudge::BaselineJudge(const Plan& plan, const RunRecord& baseline)
    : baseline_(baseline), steps_(plan) {
  for (const FirstKey& key : plan.keys ? *plan.keys : KeptFreshKeys(plan)) {
    AddValue(key.key, key.value.type, key.value.bytes, values_, sizes_);
  }
  for (const FirstKey& key : plan.added_keys) {
    AddValue(key.key, key.value.type, key.value.bytes, values_, sizes_);
  }
  for (const Step* step : steps_) {
    if (!step->key) continue;
    if (EffectOf(step->op) == OpEffect::kSets && step->value) {
      AddValue(*step->key, step->value->type, step->value->bytes, values_, sizes_);
    }
    if (EffectOf(step->op) == OpEffect::kCounts) counters_.insert(KeyText(*step->key));
  }
  // Only the baseline shows keys that the service changes itself, such as its counters of
  // connections.
  for (const TraceEvent& event : baseline.events) {
    const std::string_view key = event.Field("key");
    if (key.empty() || (event.mark != '!' && event.mark != '<')) continue;
    auto& values = values_[std::string(key)];
    for (const char* name : {"new", "old"}) values.insert(std::string(event.Field(name)));
    if (event.mark == '<') {
      sizes_[std::string(key)].insert(SizeText(event.Field("type"), event.Field("len")));
    }
  }
}

std::vector<RunFinding> BaselineJudge::Judge(std::span<const Fault> faults,
                                             const RunRecord& run) const {
  return RunJudging(*this, faults, run).Judge();
}

}  // namespace judge
}  // namespace cmapsim
