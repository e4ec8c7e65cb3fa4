load("//tools/bazel:room.bzl", "cc_room", "cc_room_tests")

cc_room(
    name = "wire",
    apart = ["answer.cc"],
    deps = ["//sim/cmap"],
)

cc_room_tests(deps = [":wire"])
