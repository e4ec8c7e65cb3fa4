# This directory has the clauses and the expectations. A situation is a row of situations.inc, and
# its sentences of earlier releases stay in earlier/. errno_codes.h has the codes that an errno may
# give.

load("//tools/bazel:component.bzl", "cc_binary", "cc_component", "cc_component_tests", "cc_library")
load(":embed.bzl", "embed_texts")

package(default_visibility = ["//visibility:public"])

exports_files([
    "sentences.py",
    "votequorum.yaml",
])

# Files that the component has in itself, by their names in its code.
TEXTS = {
    "kErrorPlanTexts": "//fixtures/plans:errors",
    "kExpectationTexts": "//fixtures/expectations:corosync.yaml",
    "kPackedClauses": ":clauses.packed",
    "kPackedExpectations": ":expectations.packed",
    "kRecordedPlanTexts": "//fixtures/plans:recorded",
}

[embed_texts(
    name = symbol,
    srcs = [files],
    symbol = symbol,
) for symbol, files in TEXTS.items()]

cc_component(
    name = "spec",
    srcs = [":" + symbol for symbol in TEXTS],
    hdrs = ["clause_ids.h"],
    as_one = True,
    without = [
        "packed/pack_yaml_main.cc",
        "packed/packed_yaml.cc",
    ],
    deps = [
        ":packed_yaml",
        "//sim/plan",
    ],
)

cc_library(
    name = "packed_yaml",
    srcs = ["packed/packed_yaml.cc"],
    hdrs = ["packed/packed_yaml.h"],
    deps = ["//sim/core"],
)

cc_binary(
    name = "pack_yaml",
    srcs = ["packed/pack_yaml_main.cc"],
    deps = [":packed_yaml"],
)

# The program is in `srcs`, because as a tool it would need a second build of //sim/core.
[genrule(
    name = "pack_" + name,
    srcs = [
        files,
        ":pack_yaml",
    ],
    outs = [name + ".packed"],
    cmd = "LSAN_OPTIONS=detect_leaks=0 $(location :pack_yaml) $(locations {}) >$@".format(files),
) for name, files in [
    ("clauses", ":clauses"),
    ("expectations", "//fixtures/expectations:corosync.yaml"),
    ("votequorum", "votequorum.yaml"),
]]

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
    deps = [
        "//conformance/fixed_cases",
        "//conformance/properties",
    ],
)
