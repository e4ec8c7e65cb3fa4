load("//tools/bazel:room.bzl", "cc_binary", "cc_room", "cc_room_tests")

cc_room(
    name = "server",
    # The virtual host, the shim of a real daemon and the stand-in each link a part only.
    apart = [
        "endpoint.cc",
        "leader.cc",
        "server_faults.cc",
    ],
    without = ["stand_in_main.cc"],
    deps = ["//sim/wire"],
)

cc_room_tests(deps = [":server"])

# Takes the place of the program corosync, for scripts that start a daemon.
cc_binary(
    name = "corosync",
    srcs = ["stand_in_main.cc"],
    visibility = ["//visibility:public"],
    deps = [":server"],
)
