# This directory counts calls of the C library, and injects faults into them. Aliases such as open64
# are rows of composed/composed.inc.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests", "cc_library")

cc_component(
    name = "injection",
    apart = ["forked_children.cc"],
    without = ["composed/*.cc"],
    deps = [
        "//sim/plan/client",
        "@system//:dl",
    ],
)

# It defines names of the C library. They are there to interpose: nobody else refers to them.
cc_library(
    name = "composed",
    srcs = glob(["composed/*.cc"]),
    # With -c opt, and with some distributions' compilers, the C library's headers have inline
    # versions of these functions: there vsyslog is a call of __vsyslog_chk.
    copts = [
        "-U_FORTIFY_SOURCE",
        "-fno-exceptions",  # see //sim/injection/counted:definitions
    ],
    visibility = ["//visibility:public"],
    deps = [":injection"],
    alwayslink = 1,
)

cc_component_tests(deps = [":injection"])
