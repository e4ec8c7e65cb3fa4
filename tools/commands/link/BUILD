# This directory lets the command start with few shared libraries. Each one slows down its start and
# each of its forks, and every test program starts through the command.

load("//tools/bazel:component.bzl", "cc_library")

cc_library(
    name = "link",
    srcs = glob(["*.cc"]),
    visibility = ["//tools:__pkg__"],
    deps = [
        "@system//:dl",
        "@system//:fmt",
    ],
    alwayslink = 1,
)
