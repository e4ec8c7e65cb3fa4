# This directory has programs that print the same on Linux and in a world, and one that takes a
# feature of Linux away.

load("@rules_cc//cc:defs.bzl", "cc_binary")

exports_files(["sockets_test_program.py"])

[cc_binary(
    name = source[:-3],
    testonly = 1,
    srcs = [
        source,
        "printing.h",
    ],
    copts = ["-fno-sanitize=all"],
    linkopts = [
        "-fno-sanitize=all",
        "-pthread",
    ],
    visibility = [
        "//testing:__pkg__",
        "//tools:__subpackages__",
    ],
    deps = ["@system//:seccomp"] if source == "without_dispatch.cc" else [],
) for source in glob(["*.cc"])]
