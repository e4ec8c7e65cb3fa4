load("//tools/bazel:room.bzl", "cc_room", "cc_room_tests")

cc_room(
    name = "trace",
    deps = ["//sim/core"],
)

cc_room_tests(deps = [
    "//sim/plan:generators",
    "@system//:corosync_headers",
])
