load("//tools/bazel:room.bzl", "cc_room")

cc_room(
    name = "world",
    deps = [
        "//sim/corosync",
        "//sim/init/service",
    ],
)
