// The JSON keys of a sweep's or a fuzzing's record in a result file.
//
// Each Fields(field, x) calls `field(key, member)` for each JSON key of x. `field` is the visitor
// that writes the JSON, reads it, or makes its schema (conformance/report/record/fields.h).
#pragma once

#include <algorithm>

#include "conformance/programs/report/recorded_search.h"
#include "conformance/report/record/check_fields.h"

namespace cmapsim {
inline namespace report {

// Lists the keys that a cause has in every list. Each of the three lambdas below adds its own.
void Fields(auto& field, ProgramCause& cause) {
  NamedCounts faults(cause.faults.begin(), cause.faults.end());
  field("kind", cause.kind);
  field("detail", cause.detail);
  field("call", OrNull{cause.site.function}, Key::kSpare);
  field("from", OrNull{cause.site.program}, Key::kSpare);
  field("faults", faults);
  field("runs", cause.runs, Key::kSpare);
  field("repeated", cause.repeated, Key::kSpare);
  field("needs_unsent_reply", cause.needs_unsent_reply, Key::kIfSet);
  field("of_tool", cause.finding.of_tool, Key::kIfSet);
  if constexpr (kReads<decltype(field)>) {
    cause.faults.insert(faults.begin(), faults.end());
    for (const FindingKind kind : AllFindingKinds()) {
      if (FindingKindName(kind) == cause.kind) cause.finding.kind = kind;
    }
  }
}

// Lists the keys of a cause in "findings", the defects of the program.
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
  field("calling_function", cause.calling_function, Key::kIfSet);
  field("keys", cause.keys, Key::kIfSet);
};

// Lists the keys of a cause in "parts", a shard's causes before SortOut joins them.
inline constexpr auto kFieldsOfPart = [](auto& field, ProgramCause& cause) {
  field("key", cause.key);
  field("rank", cause.rank);
  Fields(field, cause);
  field("shrunk_key", cause.shrunk_key, Key::kIfSet);
  field("place", cause.finding.place, Key::kIfSet);
  field("library", cause.finding.library, Key::kIfSet);
  field("trouble_kind", cause.disturbance_kind, Key::kIfSet);
  field("id_lacks_call", cause.id_lacks_call, Key::kIfSet);
  field("race", cause.is_race, Key::kIfSet);
};

// Lists the keys of a cause in "of_libraries", the defects of libcmap and libqb.
inline constexpr auto kFieldsOfLibraryDefect = [](auto& field, ProgramCause& cause) {
  Fields(field, cause);
  field("reason", cause.finding.library, Key::kSpare);
};

// Lists the keys of a run that tested whether the program still reacts long after a disturbance.
void Fields(auto& field, LateChangeRun& run) {
  field("way", run.way);
  field("order", run.order);
  field("fault", run.fault);
  field("own_point", run.is_own_point, Key::kIfSet);
  field("cause", run.cause, Key::kIfSet);
}

// Lists the keys of an entry of the known findings.
void Fields(auto& field, RecordedKnown& known) {
  field("finding", known.glob);
  field("reason", known.reason);
  field("calling_function", known.calling_function, Key::kIfSet);
}

// Lists the keys of what a shard keeps for the merge with the other shards.
void Fields(auto& field, RecordedShare& share) {
  field("parts", ListWith(share.causes, kFieldsOfPart));
  field("further", share.further);
  field("needs_further", share.needs_further);
  field("known", share.known);
  field("of_whole", share.of_whole);
}

// Lists the keys of the whole record.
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
