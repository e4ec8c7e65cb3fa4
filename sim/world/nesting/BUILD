# This directory tells a process that would start a world that it is inside one. Users' tests link
# it, so it is C.

load("@rules_cc//cc:defs.bzl", "cc_library")

cc_library(
    name = "nesting",
    hdrs = ["nesting.h"],
    visibility = ["//visibility:public"],
)
