load("//tools/bazel:room.bzl", "cc_room", "cc_room_tests")

cc_room(
    name = "corosync",
    deps = [
        "//sim/sandbox",
        "//sim/server",
    ],
)

cc_room_tests(deps = [":corosync"])
