load("//tools/bazel:room.bzl", "cc_room", "cc_room_tests")

cc_room(
    name = "programs",
    deps = [
        "//conformance/sweep",
        "//sim/fairness",
    ],
)

cc_room_tests(
    # A test looks for a case of each rule in the judges' sources.
    data = ["//docs:reference/words.md"] + glob(["judges/**"]),
    deps = [":programs"],
)
