# The test client. It writes the API level of a trace. outputs.h has what it does to its buffers,
# and client_process.cc its forks and descriptors.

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
