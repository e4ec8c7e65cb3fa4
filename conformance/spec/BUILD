# What the pages promise, and what is known of corosync.

load("//tools/bazel:precompiled.bzl", "cc_library", "cc_room", "cc_test")
load(":embed.bzl", "embed_texts")

package(default_visibility = ["//visibility:public"])

cc_room(
    name = "spec",
    srcs = glob(
        ["**/*.cc"],
        exclude = ["**/*_test.cc"],
    ) + [
        ":clause_texts",
        ":error_plan_texts",
        ":expectation_texts",
    ],
    hdrs = glob(
        ["**/*.h"],
        exclude = [
            "embedded.h",
            "*_test.h",
        ],
    ),
    textual_hdrs = ["situations.inc"],
    deps = [
        ":embedded",
        "//sim/core:error_or",
        "//sim/core:glob",
        "//sim/core:text",
        "//sim/core:typed_text",
        "//sim/core:value",
        "//sim/core:words",
        "//sim/core:yaml_tree",
        "//sim/plan",
        "//sim/plan:host_calls",
        "//sim/plan:operations",
    ],
)

cc_library(
    name = "embedded",
    hdrs = ["embedded.h"],
    deps = ["//sim/core:error_or"],
)

filegroup(
    name = "clauses",
    srcs = glob(["clauses/*.yaml"]),
)

embed_texts(
    name = "clause_texts",
    srcs = [":clauses"],
    symbol = "kClauseTexts",
)

embed_texts(
    name = "error_plan_texts",
    srcs = ["//fixtures/plans:errors"],
    symbol = "kErrorPlanTexts",
)

embed_texts(
    name = "expectation_texts",
    srcs = ["//fixtures/expectations:corosync.yaml"],
    symbol = "kExpectationTexts",
)

cc_test(
    name = "tests",
    size = "small",
    srcs = glob([
        "*_test.cc",
        "*_test.h",
    ]) + ["unlisted_errnos.inc"],
    data = [
        "sentences.py",
        "//fixtures/stored:expectations-with-sentences.yaml",
        "@system//:cmap_header",
        "@system//:cmap_man_pages",
        "@system//:libc_man_pages",
    ],
    deps = [
        ":spec",
        "//conformance/fixed",
        "//conformance/generate",
        "//sim/plan:fault",
        "//sim/plan:host_calls",
        "@system//:gtest_main",
    ],
)
