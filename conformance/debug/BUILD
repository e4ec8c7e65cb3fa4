load("//tools/bazel:room.bzl", "cc_room")

cc_room(
    name = "debug",
    deps = [
        "//conformance/search",
        "//sim/world",
        "@system//:dw",
    ],
)
