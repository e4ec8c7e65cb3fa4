load("//tools/bazel:room.bzl", "NO_SANITIZER", "SIMULATED", "cc_room", "cc_room_tests")

# The command line, the options that commands share, and `check` of a library.
cc_room(
    name = "core",
    # The only source that compiles CLI11: that takes less time where nothing is optimised.
    apart = ["command_line.cc"],
    as_one = True,
    deps = [
        "//conformance/report",
        "@system//:cli11",
    ],
)

cc_room_tests(
    data = SIMULATED,
    tags = NO_SANITIZER,
    deps = [":core"],
)
