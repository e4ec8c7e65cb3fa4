load("//tools/bazel:room.bzl", "cc_room", "cc_room_tests")

cc_room(
    name = "isolation",
    deps = [
        "//sim/sandbox",
        "@system//:seccomp",
    ],
)

cc_room_tests(deps = [":isolation"])
