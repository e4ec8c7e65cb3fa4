load("//tools/bazel:room.bzl", "cc_room")

cc_room(
    name = "sandboxed",
    deps = [
        "//sim/sandbox/isolation",
        "//sim/world",
    ],
)
