load("//tools/bazel:room.bzl", "cc_room", "cc_room_tests")

cc_room(
    name = "sandbox",
    deps = ["//sim/core"],
)

cc_room_tests(deps = [":sandbox"])
