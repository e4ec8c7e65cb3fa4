# Sweeps and fuzzes programs. A kind of finding is a rule in judges/, with a case in judges/cases.
# The English words that it knows are in runs/vocabulary.cc and docs/reference/words.md.
# runner/world_program.cc chooses the snapshots.

load("//tools/bazel:room.bzl", "cc_room", "cc_room_tests")

cc_room(
    name = "programs",
    as_one = True,
    deps = [
        "//conformance/report",
        "//sim/fairness",
    ],
)

cc_room_tests(
    data = ["//docs:reference/words.md"] + glob(["judges/cases/*.yaml"]),
    deps = [":programs"],
)
