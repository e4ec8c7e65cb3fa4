# This directory generates and judges clusters. The rules are in judge/, each id in
# judge/spec/finding_ids.cc, and the clauses of votequorum in conformance/spec/votequorum.yaml.
# A field of a plan is a row of plan/plan_fields.inc, and plan/cluster_files.cc and
# plan/corosync_2.cc read users' files. table/ makes the failure table. A known defect has an
# entry in fixtures/expectations/corosync_cluster.yaml, a plan in fixtures/clusters/findings, and a
# section in docs/corosync/findings-corosync.md.

load("//conformance/spec:embed.bzl", "embed_texts")
load("//tools/bazel:component.bzl", "cc_component", "cc_component_tests")

exports_files(["defs.bzl"])

embed_texts(
    name = "votequorum_texts",
    srcs = ["//conformance/spec:votequorum.packed"],
    symbol = "kPackedVotequorum",
)

embed_texts(
    name = "checked_texts",
    srcs = ["//fixtures/clusters:checked"],
    symbol = "kCheckedClusters",
)

embed_texts(
    name = "known_defect_texts",
    srcs = ["//fixtures/expectations:corosync_cluster.yaml"],
    symbol = "kKnownDefectTexts",
)

cc_component(
    name = "cluster",
    srcs = [
        ":checked_texts",
        ":known_defect_texts",
        ":votequorum_texts",
    ],
    as_one = True,
    deps = [
        "//conformance/report",
        "//sim/cluster",
        "@system//:archive",
        "@system//:expat",
        "@system//:fmt",
    ],
)

cc_component_tests(
    data = [
        "//conformance/spec:sentences.py",
        "@system//:votequorum_man_page",
    ],
    deps = [":cluster"],
)
