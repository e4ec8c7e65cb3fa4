// Tests every fault of the table on the system's libcmap. Compares the traces of the plans in
// fixtures/plans/faults with those recorded beside them, in traces/NAME.TRANSPORT.
//
// The faults of the service also hit the service of a world (`cmapsim run`), and its
// client must come to the same.
//
// A plan that names no transport runs on both. To record the traces again after an intended change:
//
//   export CMAPSIM_RECORD=$PWD/fixtures/plans/faults/traces
//   bazel run //conformance/targets:simulated_tests -- --gtest_filter='*FaultPlan*'
#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "conformance/targets/simulated/test_support.h"
#include "sim/core/process/files.h"
#include "sim/plan/fault.h"
#include "sim/plan/trace/line.h"
#include "sim/plan/trace/trace.h"

namespace cmapsim {
inline namespace targets {
namespace {

constexpr char kDirectory[] = "fixtures/plans/faults";

std::string ReadText(const std::string& path) { return ReadWhole(path).value_or(""); }

std::vector<std::string> FaultPlanNames() {
  std::vector<std::string> names;
  for (const auto& entry : std::filesystem::directory_iterator(kDirectory)) {
    if (entry.path().extension() == ".yaml") names.push_back(entry.path().stem());
  }
  std::sort(names.begin(), names.end());
  return names;
}

std::string PlanPath(const std::string& name) {
  return std::string(kDirectory) + "/" + name + ".yaml";
}

bool RunsOver(const std::string& name, Transport transport) {
  const bool only_one = ReadText(PlanPath(name)).find("\ntransport:") != std::string::npos;
  return !only_one || ReadPlan(PlanPath(name)).transport == transport;
}

// A run over sockets has a file of its own only if it differs.
std::string RecordingFile(const std::string& name, Transport transport) {
  const std::string file = std::string(kDirectory) + "/traces/" + name;
  const bool has_own = transport == Transport::kSocket && std::filesystem::exists(file + ".socket");
  return has_own ? file + ".socket" : file;
}

// Runs over shared memory are recorded first.
void Compare(const std::string& name, Transport transport, const std::string& trace) {
  if (const char* const directory = std::getenv("CMAPSIM_RECORD")) {
    const std::string usual = std::string(directory) + "/" + name;
    const std::string own = transport == Transport::kShm ? usual : usual + ".socket";
    std::filesystem::remove(own);
    if (ReadText(usual) != trace) std::ofstream(own) << trace;
    return;
  }
  const std::string file = RecordingFile(name, transport);
  EXPECT_EQ(trace, ReadText(file))
      << file << ": if this was meant, record it anew (see the head of fault_plans_test.cc)";
}

class FaultPlansTest : public SimulatedTest {};

TEST_P(FaultPlansTest, EveryPlanInjectsAndGivesWhatIsRecorded) {
  const Plan harmless = PlanOf("steps: [{op: initialize}, {op: finalize}]");
  for (const std::string& name : FaultPlanNames()) {
    SCOPED_TRACE(name);
    const Plan plan = ReadPlan(PlanPath(name));
    if (!RunsOver(name, GetParam())) continue;
    const auto trace = target_->Run(plan, TraceLevel::kApi);
    ASSERT_TRUE(trace.has_value()) << trace.error();
    EXPECT_TRUE(ParseTrace(*trace) && EndingOf(*trace)) << *trace;
    EXPECT_EQ(NeverInjected(*trace, plan.faults.size()), std::vector<size_t>()) << *trace;
    Compare(name, GetParam(), std::string(*trace));
    EXPECT_EQ(EndingOf(TraceOf(*target_, harmless)).value().words, "finished");
  }
}

TEST_P(FaultPlansTest, AFaultThatChangesNothingIsNotInjected) {
  const std::string steps = "steps: [{op: initialize}, {op: get, key: totem.version, buffer: 4}]";
  const std::string plain = TraceOf(*target_, PlanOf(steps));
  for (const std::string fault :
       {"host.send.short, size: 99999, nth: 0", "host.recvmsg.short, size: 99999",
        "host.connect.delay, delay: 0", "service.reply.delay, delay: 0", "service.reply.reorder",
        "service.reply.truncate, size: 99999", "service.reply.oversize, size: 1",
        "service.reply.length, size: 4", "service.reply.id, number: 2",
        "host.signal, signal: SIGCHLD, nth: 0"}) {
    EXPECT_EQ(TraceOf(*target_, PlanOf("faults: [{fault: " + fault + "}]\n" + steps)), plain)
        << fault;
  }
}

TEST_P(FaultPlansTest, AChangeToAReplyThatIsDroppedIsNotInjected) {
  const std::string trace =
      TraceOf(*target_,
              PlanOf("faults: [{fault: service.reply.id, number: 9}, {fault: service.reply.drop}]\n"
                     "steps: [{op: initialize}, {op: get, key: totem.version, buffer: 4}]"));
  EXPECT_EQ(NeverInjected(trace, 2), std::vector<size_t>{0}) << trace;
}

TEST_P(FaultPlansTest, AnAllocationCanBeLateAndGetASignal) {
  const auto ending = [this](const std::string& fault) {
    const std::string trace =
        TraceOf(*target_, PlanOf("faults: [" + fault + "]\nsteps: [{op: initialize}]"));
    return trace.substr(WithoutEnding(trace).size());
  };
  EXPECT_EQ(ending("{fault: host.calloc.delay, delay: 1s}"), "1000000000 = finished\n");
  EXPECT_EQ(ending("{fault: host.signal, signal: SIGTERM, call: malloc}"), "0 = crash SIGTERM\n");
}

// What the service has of the plan in a world (fixtures/programs/plan_client.cc).
Plan OfService(const Plan& plan, Transport transport) {
  Plan of_service = plan;
  of_service.transport = transport;
  of_service.steps.clear();
  for (Step step : plan.steps) {
    if (!IsOtherStep(step)) continue;
    const auto others = static_cast<Nanos>(of_service.steps.size()) + 1;
    step.after_ns = others * 10 * kMillisecond + step.after_ns.value_or(0);
    of_service.steps.push_back(step);
  }
  return of_service;
}

// The trace of the plan's client in a world, and what the command says at the end.
std::string RunInWorld(const std::string& name, Transport transport) {
  const std::string plan = testing::TempDir() + "/service.yaml";
  const std::string said = testing::TempDir() + "/said";
  std::ofstream(plan) << FormatPlan(OfService(ReadPlan(PlanPath(name)), transport));
  FILE* const pipe = popen(("tools/cmapsim run --until=61m --plan=" + plan +
                            " -- fixtures/programs/plan_client " + PlanPath(name) + " 2>" + said)
                               .c_str(),
                           "r");
  if (pipe == nullptr) return "cannot start tools/cmapsim";
  std::string trace;
  for (int byte = 0; (byte = fgetc(pipe)) != EOF;) trace += static_cast<char>(byte);
  pclose(pipe);
  return trace + ReadText(said);
}

// What a client sees: the lines of a trace without injections and steps of others, with whole
// seconds. Of the ending, which the command says in a world, only the kind.
// With --until, a stall and a deadlock end alike.
std::string SeenByClient(std::string_view trace) {
  std::string seen;
  while (!trace.empty()) {
    const TraceLine line = TakeLine(trace);
    if (line.text.starts_with("cmapsim: until")) return seen + "= waits";
    if (line.text.starts_with("cmapsim: ")) {
      std::string_view said = line.text.substr(line.text.find(' ') + 1);
      return seen + "= " + std::string(TakeWord(said));
    }
    if (line.mark == '*' || line.mark == '@') continue;
    if (line.mark == '=') {
      const bool waits = line.Word(0) == "stall" || line.Word(0) == "deadlock";
      return seen + "= " + std::string(waits ? "waits" : line.Word(0));
    }
    seen += std::to_string(std::stoll(std::string(line.time)) / kSecond) +
            std::string(line.text.substr(line.time.size())) + "\n";
  }
  return seen;
}

// libcmap 3.1.7 then reads old bytes of its stack, which differ in a world. So these traces are
// compared only up to the injection.
constexpr std::array<std::string_view, 2> kDependOnMemory = {"service.reply.duplicate",
                                                             "service.reply.truncate"};

TEST_P(FaultPlansTest, TheServiceOfAWorldDoesTheSame) {
  int compared = 0;
  for (const std::string& name : FaultPlanNames()) {
    std::string recorded = ReadText(RecordingFile(name, GetParam()));
    if (!name.starts_with("service.") || !RunsOver(name, GetParam())) continue;
    const std::string trace = RunInWorld(name, GetParam());
    EXPECT_EQ(trace.find("never injected"), trace.npos) << name << ":\n" << trace;
    std::string seen = SeenByClient(trace);
    if (std::find(kDependOnMemory.begin(), kDependOnMemory.end(), name) != kDependOnMemory.end()) {
      recorded = SeenByClient(recorded.substr(0, recorded.rfind('\n', recorded.find(" * ")) + 1));
      seen.resize(std::min(seen.size(), recorded.size()));
    } else {
      recorded = SeenByClient(recorded);
    }
    EXPECT_EQ(seen, recorded) << name;
    ++compared;
  }
  EXPECT_GE(compared, 30);
}

INSTANTIATE_TEST_SUITE_P(Transports, FaultPlansTest, BothTransports(), NameOfTransport);

TEST(FaultPlans, ThereIsOneForEveryRowOfTheTable) {
  std::set<FaultKind> shown;
  for (const std::string& name : FaultPlanNames()) {
    const Plan plan = ReadPlan(PlanPath(name));
    ASSERT_FALSE(plan.faults.empty()) << name;
    EXPECT_TRUE(name.starts_with(FaultName(plan.faults[0])))
        << name << " is named after another fault than its first, " << FaultName(plan.faults[0]);
    shown.insert(plan.faults[0].kind);
  }
  for (const FaultRow& row : FaultTable()) {
    if (row.counts == FaultCounts::kMulticasts) continue;  // no step of a plan multicasts
    if (row.OfLibcmap()) continue;  // they hit only programs: see testing/tests/on_call_test.cc
    EXPECT_TRUE(shown.contains(row.kind))
        << row.name << " has no plan; write " << kDirectory << "/" << row.name << ".yaml";
  }
}

TEST(FaultPlans, EachSaysWhatItShows) {
  for (const std::string& name : FaultPlanNames()) {
    EXPECT_TRUE(ReadText(PlanPath(name)).starts_with("# ")) << name;
  }
}

}  // namespace
}  // namespace targets
}  // namespace cmapsim
