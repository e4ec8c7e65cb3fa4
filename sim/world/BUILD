load("//tools/bazel:room.bzl", "cc_room", "cc_room_tests")

cc_room(
    name = "world",
    deps = [
        "//sim/corosync",
        "//sim/init/service",
        "//sim/kernel:calls_table",
    ],
)

cc_room_tests(deps = [":world"])
