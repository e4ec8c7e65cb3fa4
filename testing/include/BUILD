# This directory has all public headers.

load("@rules_cc//cc:defs.bzl", "cc_library")

package(default_visibility = ["//visibility:public"])

filegroup(
    name = "header_files",
    srcs = glob(["cmapsim/*"]),
)

# The headers that test programs include, such as <cmapsim/test.h>.
cc_library(
    name = "headers",
    hdrs = [":header_files"],
    includes = ["."],
)
