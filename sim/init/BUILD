load("//tools/bazel:room.bzl", "cc_binary")

# The first process of a world. It starts the service or the nodes, and takes the steps of the plan.
cc_binary(
    name = "first_process",
    srcs = glob([
        "**/*.cc",
        "**/*.h",
    ]),
    data = ["//sim/init/coverage:libcmapsim_coverage.so"],
    # Each world loads it, and forks it twice. That is quicker without shared libraries of C++.
    linkopts = [
        "-l:libyaml-cpp.a",
        "-l:libstdc++.a",
        # Its std::random_device, which nothing calls, would ask for glibc 2.36.
        "-Wl,--wrap=arc4random,--defsym=__wrap_arc4random=0",
    ],
    visibility = ["//visibility:public"],
    deps = [
        "//sim/corosync",
        "//sim/init/service",
        "//sim/sandbox",
        "@system//:dl",
    ],
)
