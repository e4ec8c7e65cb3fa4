# This is the first process of a world. node.cc controls a node's power, and program/ takes the
# steps of others beside a program.

load("//tools/bazel:component.bzl", "STATIC_CPP", "cc_binary", "cc_component")

# Starts the service or the nodes of a world, and takes the steps of a program's plan.
cc_component(
    name = "init",
    as_one = True,
    # Each world loads its first process and forks it, which is quicker without shared libraries.
    linkopts = STATIC_CPP,
    without = ["main.cc"],
    deps = [
        "//sim/world/corosync",
        "//sim/world/init/service",
        "//sim/world/sandbox",
        "@system//:dl",
    ],
)

# For a world without a cluster.
cc_binary(
    name = "first_process",
    srcs = ["main.cc"],
    linkopts = ["-no-pie"],  # as //sim/cluster:first_process
    visibility = ["//visibility:public"],
    deps = [":init"],
)
