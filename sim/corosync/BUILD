load("//tools/bazel:room.bzl", "cc_room", "cc_room_tests")

cc_room(
    name = "corosync",
    deps = [
        "//sim/plan",
    ],
)

cc_room_tests(deps = [":corosync"])
