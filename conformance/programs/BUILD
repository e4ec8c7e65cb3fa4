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
