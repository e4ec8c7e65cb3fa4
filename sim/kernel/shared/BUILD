load("//tools/bazel:room.bzl", "cc_room")

cc_room(
    name = "shared",
    deps = [
        "//sim/client",
    ],
)
