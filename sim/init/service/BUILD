load("//tools/bazel:room.bzl", "cc_room")

cc_room(
    name = "service",
    deps = [
        "//sim/kernel/shared",
        "//sim/server",
    ],
)
