# The clauses and the expectations. A situation is a row of situations.inc, and its sentences of
# earlier releases stay in earlier/. errno_codes.h has the codes that an errno may give.

# What the pages promise, and what is known of corosync.

load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")
load(":embed.bzl", "embed_texts")

package(default_visibility = ["//visibility:public"])

exports_files([
    "sentences.py",
    "votequorum.yaml",
])

cc_component(
    name = "spec",
    srcs = [
        ":clause_texts",
        ":error_plan_texts",
        ":expectation_texts",
        ":recorded_plan_texts",
    ],
    hdrs = ["clause_ids.h"],
    as_one = True,
    deps = ["//sim/plan"],
)

filegroup(
    name = "clauses",
    srcs = glob(["clauses/*.yaml"]),
)

genrule(
    name = "clause_ids",
    srcs = [
        "clause_ids.sh",
        ":clauses",
    ],
    outs = ["clause_ids.h"],
    cmd = "bash $(location clause_ids.sh) $@",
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

embed_texts(
    name = "recorded_plan_texts",
    srcs = ["//fixtures/plans:recorded"],
    symbol = "kRecordedPlanTexts",
)

cc_component_tests(
    data = [
        "clause_ids.h",
        "sentences.py",
        "//fixtures/stored:expectations-with-calls.yaml",
        "//fixtures/stored:expectations-with-sentences.yaml",
        "@system//:cmap_header",
        "@system//:cmap_man_pages",
        "@system//:libc_man_pages",
    ],
    deps = ["//conformance/written"],
)
