load("//tools/bazel:room.bzl", "cc_room", "cc_room_tests")

cc_room(
    name = "client",
    deps = [
        "//sim/plan",
        "@system//:corosync_headers",
    ],
)

cc_room_tests(
    data = ["@system//:libcmap"],
    deps = [
        ":client",
        "//sim/host",
    ],
)
