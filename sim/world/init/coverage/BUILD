# This directory collects the coverage of a daemon in a world.

load("//tools/bazel:component.bzl", "cc_binary")

cc_binary(
    name = "libcmapsim_coverage.so",
    srcs = ["save_coverage.cc"],
    # Otherwise it has paths of the build.
    copts = ["-g0"],
    linkopts = ["-Wl,-soname,libcmapsim_coverage.so"],
    linkshared = 1,
    visibility = ["//visibility:public"],
)
