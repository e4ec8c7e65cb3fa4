load("//tools/bazel:room.bzl", "NO_SANITIZER", "SIMULATED", "cc_room", "cc_room_tests")

cc_room(
    name = "commands",
    # The only source that compiles CLI11: that takes less time where nothing is optimised.
    apart = ["command_line.cc"],
    deps = [
        "//conformance/cluster/runner",
        "//conformance/programs/runner",
        "//conformance/results",
        "@system//:cli11",
    ],
)

cc_room_tests(
    data = SIMULATED,
    tags = NO_SANITIZER,
    deps = [":commands"],
)
