// The keys of a sweep's or a fuzzing's record in a result file.
#pragma once

#include <algorithm>

#include "conformance/programs/report/recorded_search.h"
#include "conformance/report/results/check_fields.h"

namespace cmapsim {
inline namespace report {

// Three lists have causes of programs, and each adds keys to these.
void Fields(auto& field, ProgramCause& cause) {
  NamedCounts faults(cause.faults.begin(), cause.faults.end());
  field("kind", cause.kind);
  field("detail", cause.detail);
  field("call", OrNull{cause.site.function}, Key::kSpare);
  field("from", OrNull{cause.site.program}, Key::kSpare);
  field("faults", faults);
  field("runs", cause.runs, Key::kSpare);
  field("repeated", cause.repeated, Key::kSpare);
  if constexpr (kReads<decltype(field)>) {
    cause.faults.insert(faults.begin(), faults.end());
    for (const FindingKind kind : AllFindingKinds()) {
      if (FindingKindName(kind) == cause.kind) cause.finding.kind = kind;
    }
  }
}

inline constexpr auto kFieldsOfFinding = [](auto& field, ProgramCause& cause) {
  field("id", cause.id, Key::kSpare);
  Fields(field, cause);
  field("known", OrNull{cause.known}, Key::kSpare);
  field("folder", OrNull{cause.path}, Key::kSpare);
  field("sentence", cause.texts.sentence, Key::kLater);
  field("plan", cause.texts.plan, Key::kLater);
  field("again", cause.texts.again, Key::kLater);
  field("output", cause.texts.output, Key::kLater);
  field("trace", cause.texts.trace, Key::kLater);
  field("injected_in", cause.texts.injected_in, Key::kLater);
  field("wrong_in", cause.texts.wrong_in, Key::kLater);
  field("debug", cause.texts.debug, Key::kLater);
  field("function_in_id", cause.function_in_id, Key::kIfSet);
  field("keys", cause.keys, Key::kIfSet);
};

inline constexpr auto kFieldsOfPart = [](auto& field, ProgramCause& cause) {
  field("key", cause.key);
  field("rank", cause.rank);
  Fields(field, cause);
  field("shrunk_key", cause.shrunk_key, Key::kIfSet);
  field("place", cause.finding.place, Key::kIfSet);
  field("library", cause.finding.library, Key::kIfSet);
  field("trouble_kind", cause.disturbance_kind, Key::kIfSet);
  field("race", cause.is_race, Key::kIfSet);
};

inline constexpr auto kFieldsOfLibraryDefect = [](auto& field, ProgramCause& cause) {
  Fields(field, cause);
  field("reason", cause.finding.library, Key::kSpare);
};

void Fields(auto& field, FurtherRun& run) {
  field("way", run.way);
  field("order", run.order);
  field("fault", run.fault);
  field("own_point", run.is_own_point, Key::kIfSet);
  field("cause", run.cause, Key::kIfSet);
}

void Fields(auto& field, RecordedKnown& known) {
  field("finding", known.glob);
  field("reason", known.reason);
}

void Fields(auto& field, RecordedShare& share) {
  field("parts", ListWith(share.causes, kFieldsOfPart));
  field("further", share.further);
  field("needs_further", share.needs_further);
  field("known", share.known);
  field("of_whole", share.of_whole);
}

void Fields(auto& field, RecordedSearch& search) {
  field("identity", search.identity);
  field("summary", [&search](auto& inner) {
    const auto fresh = [&search] {
      return std::ranges::count(search.findings, "", &ProgramCause::known);
    };
    inner("outcome", search.outcome.line, Key::kSpare);
    inner("status", search.outcome.status);
    inner("findings", fresh(), Key::kSpare);
    inner("known", std::ssize(search.findings) - fresh(), Key::kSpare);
  });
  field("search", search.search);
  field("program", search.program);
  field("counts", search.counts);
  field("notes", search.notes);
  field("trouble", OrNull{search.problem}, Key::kSpare);
  field("findings", ListWith(search.findings, kFieldsOfFinding));
  field("of_libraries", ListWith(search.of_libraries, kFieldsOfLibraryDefect));
  field("of_library", search.concerns_library, Key::kIfSet);
  field("lacks_faults", search.lacks_faults, Key::kIfSet);
  if (search.identity.shard.count != 1) field("share", search.share, Key::kLater);
  field("wall", NamedCounts{{"search_ms", search.search_ms}}, Key::kSpare);
}

}  // namespace report
}  // namespace cmapsim
