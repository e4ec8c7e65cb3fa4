#include "testing/fuzz/search/evidence.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdlib>
#include <string>

#include "sim/core/fnv.h"
#include "sim/core/text.h"
#include "sim/host/files/descriptors.h"
#include "testing/fuzz/engine/engine.h"
#include "testing/fuzz/engine/refusal.h"

namespace cmapsim {
inline namespace fuzz {
namespace {

// The number of the descriptor that children inherit.
constexpr char kEvidenceVariable[] = "CMAPSIM_FUZZ_EVIDENCE";
constexpr int kFixedSize = F_SEAL_SHRINK | F_SEAL_GROW;

constinit Evidence g_own_evidence;
constinit Evidence* g_evidence = &g_own_evidence;
constinit bool g_is_started_by_engine = false;
constinit bool g_is_of_cmapsim_cc = false;

// Returns -1 unless a parent has left its evidence.
int InheritedEvidence() {
  const char* const given = std::getenv(kEvidenceVariable);
  const int fd = given == nullptr ? -1 : ParseNumber<int>(given).value_or(-1);
  struct stat status = {};
  const bool is_it = fcntl(fd, F_GET_SEALS) == kFixedSize && fstat(fd, &status) == 0 &&
                     status.st_size == sizeof(Evidence);
  return is_it ? fd : -1;
}

// Creates the memfd, with a number from Descriptors::kFirst on. For the program those numbers are
// virtual descriptors, so it cannot close this one.
int OpenEvidence() {
  const int low = memfd_create("cmapsim-evidence", MFD_ALLOW_SEALING);
  if (ftruncate(low, sizeof(Evidence)) != 0 || fcntl(low, F_ADD_SEALS, kFixedSize) != 0) return -1;
  const int fd = fcntl(low, F_DUPFD, Descriptors::kFirst);
  close(low);
  setenv(kEvidenceVariable, std::to_string(fd).c_str(), 1);
  return fd;
}

void MapEvidence(int inherited) {
  g_is_started_by_engine = inherited >= 0;
  void* const memory = mmap(nullptr, sizeof(Evidence), PROT_READ | PROT_WRITE, MAP_SHARED,
                            inherited >= 0 ? inherited : OpenEvidence(), 0);
  if (memory == MAP_FAILED)
    Refuse("cannot create a memfd; check that the limit on open files (`ulimit -n`) is above 64");
  g_evidence = inherited >= 0 ? static_cast<Evidence*>(memory) : new (memory) Evidence;
  OnRefusal([](std::string_view problem) {
    g_evidence->RecordFirstRefusal(problem);
    // Exit with libFuzzer's status for an interrupt, because -fork goes on after any other status.
    constexpr int kInterrupted = 72;
    if (g_is_started_by_engine && TheEngine().ignores_crashes) _exit(kInterrupted);
  });
}

}  // namespace

void DistinctFindings::Add(std::string_view summary, std::string_view file) {
  const uint64_t hash = Fnv(summary) | 1;
  for (Entry& entry : entries_) {
    uint64_t its = 0;
    if (entry.hash.compare_exchange_strong(its, hash)) {
      entry.summary.Set(summary);
      entry.file.Set(file);
    } else if (its != hash) {
      continue;
    }
    ++entry.count;
    return;
  }
  ++unlisted_;
}

void DistinctFindings::Print() const {
  for (const Entry& entry : entries_) {
    if (entry.count == 0) continue;
    const std::string_view summary = entry.summary.view();
    Say(Count(entry.count.load(), "input") + ": " +
        std::string(summary.substr(summary.find(' ') + 1)) + ": " + std::string(entry.file.view()));
  }
  if (unlisted_ > 0) Say(Count(unlisted_.load(), "input") + " had other findings");
}

void Evidence::RecordFirstRefusal(std::string_view problem) {
  if (is_refusal_claimed_.exchange(true)) return;
  refusal_.Set(problem);
  has_refusal_ = true;
}

void ShareEvidence(bool is_of_cmapsim_cc) {
  const Engine& engine = TheEngine();
  const int inherited = InheritedEvidence();
  g_is_of_cmapsim_cc = is_of_cmapsim_cc;
  if (is_of_cmapsim_cc || inherited >= 0 || engine.starts_searches || engine.minimizes)
    MapEvidence(inherited);
  if (g_is_started_by_engine) return;
  g_evidence->is_endless = !engine.has_end;
  g_evidence->skips_leaks = !engine.detects_leaks;
}

bool SharesEvidence() { return g_is_of_cmapsim_cc; }

bool IsStartedByEngine() { return g_is_started_by_engine; }

Evidence& TheEvidence() { return *g_evidence; }

}  // namespace fuzz
}  // namespace cmapsim
