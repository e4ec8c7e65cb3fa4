# This directory sweeps and fuzzes programs. A kind of finding is a rule in judges/, with a case in
# judges/cases.
# The English words that it knows are in runs/vocabulary.cc and docs/development/words.md.
# runner/world_program.cc chooses the snapshots.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

cc_component(
    name = "programs",
    as_one = True,
    deps = [
        "//conformance/report",
        "//sim/plan/fairness",
        "//sim/runtime/calls:handles",
        "//sim/runtime/defects",
        "//sim/runtime/sanitizers",
    ],
)

cc_component_tests(
    data = ["//docs:development/words.md"] + glob(["judges/cases/*.yaml"]),
    deps = [":programs"],
)
