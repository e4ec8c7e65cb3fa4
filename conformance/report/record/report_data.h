// Makes the data for the page of `cmapsim report`, as one JSON object: results of checks, and the
// texts and situations of their clauses.
//
//   const std::string json = ReportData({{"release.json", &record}, {"build.json", &other}});
//
//   {"targets": [{"name": ..., "file": "release.json", "status": 0, "causes": [...], ...}, ...],
//    "clauses": [{"id": ..., "page": ..., "place": ..., "text": ...,
//                 "situations": [...],                     in which it can be judged
//                 "cells": [null, {"documented": "pass", "compatible": "pass", "cases": 12,
//                           "detail": "", "met": [...],    situations, with their verdicts
//                           "plan": ..., "replay": ...,    and numbers in "texts", or -1:
//                           "seen": ...,                   the detail of this plan, if there is one
//                           "text": 3, "program": -1, "trace": 4}, ...]}, ...],   for each target
//    "programs": [...],                                    as `sweep` and `fuzz` wrote them
//    "situations": {"deleted_tracker.only": "all pending events belong to deleted trackers", ...},
//    "operations": {"sleep": "client", ...},               that are no calls of libcmap
//    "texts": ["cmapsim: 1\nsteps: ...", ["0 > 0 initialize connection=0", ...], ...]}
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "conformance/report/record/recorded_check.h"

namespace cmapsim {
inline namespace report {

// The page has at most this many bytes of plans, programs and traces. Those of failures come first,
// then those of known departures, then the others.
inline constexpr size_t kMostPlanBytes = size_t{1500} << 10;

// The record of a target that the page shows, with the name of its result file.
struct ShownTarget {
  std::string file;  // that has the record
  const RecordedCheck* record;
};

// Returns the JSON. It has no "<", so it can be part of an HTML page.
[[nodiscard]] std::string ReportData(const std::vector<ShownTarget>& targets);
// Also includes `programs`, the records of sweeps and fuzzing as a JSON array.
[[nodiscard]] std::string ReportData(const std::vector<ShownTarget>& targets,
                                     const nlohmann::ordered_json& programs);

}  // namespace report
}  // namespace cmapsim
