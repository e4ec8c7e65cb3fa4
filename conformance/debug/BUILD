load("//tools/bazel:room.bzl", "cc_room")

cc_room(
    name = "debug",
    as_one = True,
    deps = [
        "//conformance/search",
        "//sim/world",
        "@system//:dw",
    ],
)
