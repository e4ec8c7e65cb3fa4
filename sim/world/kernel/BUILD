# This is the kernel of a world. entry.cc and calls/shortcuts.cc intercept system calls,
# scheduler.cc and clock.cc decide who runs when, and shortage.cc handles a lack of resources.
# stops.cc stops a world for gdb. Each directory has the topic of its name.

load("@rules_cc//cc:defs.bzl", "cc_binary")
load("//tools/bazel:component.bzl", "cc_library", "cc_test")
load("//tools/bazel:consumer.bzl", "OWN_ROOT", "consumer_copts")
load("//tools/bazel:joined.bzl", "joined")

package(default_visibility = ["//visibility:public"])

cc_library(
    name = "headers",
    hdrs = glob(["**/*.h"]),
    deps = [
        ":calls_table",
        "//sim/world/kernel/shared",
    ],
)

cc_library(
    name = "calls_table",
    textual_hdrs = ["calls/calls.inc"],
)

# The components whose headers the kernel includes bring -lcrypto along. The kernel calls nothing of
# it, but its static link needs a libcrypto.a, which Fedora and RHEL do not have.
genrule(
    name = "empty_crypto",
    outs = ["empty/libcrypto.a"],
    cmd = "echo '!<arch>' >$@",
)

# What each process of a world begins with. It has no C library, and stands where no program is.
cc_binary(
    name = "kernel",
    srcs = joined(
        "kernel",
        glob(
            ["**/*.cc"],
            exclude = ["**/*_test.cc"],
        ),
        apart = ["syscall.cc"],
    ),
    additional_linker_inputs = [":empty_crypto"],
    copts = consumer_copts() + [
        "-O2",
        "-U_FORTIFY_SOURCE",
        # kernel.lds sorts them.
        "-fdata-sections",
        "-ffunction-sections",
        "-fno-exceptions",
        "-fno-rtti",
        "-fno-sanitize=all",
        "-fno-stack-protector",
        "-fno-threadsafe-statics",
        # It runs on the stack of the program that it interrupts.
        "-mno-red-zone",
    ],
    linkopts = [
        "-L$(GENDIR)/{}/sim/world/kernel/empty".format(OWN_ROOT),
        "-fno-sanitize=all",
        "-no-pie",
        "-nostdlib",
        "-static",
        "-Wl,--no-relax",
        # lld would otherwise make two segments of data, which share a page.
        "-Wl,-z,norelro",
        "-Wl,-T,$(location :kernel.lds)",
    ],
    deps = [
        ":headers",
        ":kernel.lds",
    ],
)

cc_test(
    name = "unit_tests",
    srcs = glob(["**/*_test.cc"]),
    deps = [
        ":headers",
        "@system//:gtest_main",
    ],
)
