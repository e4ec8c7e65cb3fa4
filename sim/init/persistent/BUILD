load("//tools/bazel:room.bzl", "cc_room")

cc_room(
    name = "persistent",
    deps = [
        "//sim/kernel/shared",
    ],
)
