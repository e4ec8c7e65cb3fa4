# This directory has the table of the library functions that cmapsim wraps in a client.

load("@rules_cc//cc:defs.bzl", "cc_library")

cc_library(
    name = "functions",
    textual_hdrs = glob(["*.inc"]),
    visibility = ["//visibility:public"],
)
