load("//tools/bazel:room.bzl", "cc_binary")

# The first process of a world. It starts the service or the nodes, and takes the steps of the plan.
cc_binary(
    name = "first_process",
    srcs = glob([
        "**/*.cc",
        "**/*.h",
    ]),
    visibility = ["//visibility:public"],
    deps = [
        "//sim/corosync",
        "//sim/init/service",
        "@system//:dl",
    ],
)
