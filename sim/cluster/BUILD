load("//tools/bazel:room.bzl", "cc_binary", "cc_room", "cc_room_tests")

# The plans and the events of clusters, which both their first process and their judges know.
cc_room(
    name = "cluster",
    as_one = True,
    without = ["init/**"],
    deps = ["//sim/plan"],
)

# It can also do all that //sim/init:first_process does, so an installation has only this one.
cc_binary(
    name = "first_process",
    as_one = True,
    srcs = glob(["init/**/*.cc"]),
    data = ["//sim/init/coverage:libcmapsim_coverage.so"],
    visibility = ["//visibility:public"],
    deps = [
        ":cluster",
        "//sim/init",
    ],
)

cc_room_tests(deps = [":cluster"])
