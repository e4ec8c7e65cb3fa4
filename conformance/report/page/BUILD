# This directory makes the HTML page of a report.

load("@rules_shell//shell:sh_test.bzl", "sh_test")
load("//conformance/spec:embed.bzl", "embed_texts")
load("//tools/bazel:component.bzl", "cc_library")

package(default_visibility = ["//visibility:public"])

# A module stands behind those that it imports.
MODULES = [
    "dom.mjs",
    "names.mjs",
    "commands.mjs",
    "tested.mjs",
    "verdicts.mjs",
    "filter.mjs",
    "trace.mjs",
    "sequence.mjs",
    "matrix.mjs",
    "clause.mjs",
    "programs.mjs",
    "overview.mjs",
    "main.mjs",
]

genrule(
    name = "one_page",
    srcs = [
        "assemble.sh",
        "index.html",
        "style.css",
    ] + MODULES,
    outs = ["page.html"],
    cmd = "$(location assemble.sh) $(location index.html) $(location style.css) " +
          " ".join(["$(location {})".format(module) for module in MODULES]) + " >$@",
)

embed_texts(
    name = "page_texts",
    srcs = ["page.html"],
    symbol = "kPageTexts",
)

cc_library(
    name = "page",
    srcs = [
        "page.cc",
        ":page_texts",
    ],
    hdrs = ["page.h"],
    deps = ["//conformance/spec"],
)

# The tests that need no browser.
sh_test(
    name = "page_test",
    size = "small",
    srcs = ["page_test.sh"],
    data = glob(["*.mjs"]) + ["page.html"],
)

exports_files([
    "browser.mjs",
    "browser_test.mjs",
    "table_browser_test.mjs",
])
