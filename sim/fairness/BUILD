load("//tools/bazel:room.bzl", "cc_room", "cc_room_tests")

cc_room(
    name = "fairness",
    deps = [
        "//sim/plan",
        "//sim/trace",
    ],
)

cc_room_tests(deps = [":fairness"])
