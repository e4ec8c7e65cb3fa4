load("//tools/bazel:room.bzl", "cc_room")

cc_room(
    name = "runner",
    deps = [
        "//conformance/cluster",
        "//conformance/report",
        "//sim/world/sandboxed",
    ],
)
