load("//tools/bazel:precompiled.bzl", "cc_library", "cc_test")

# The judge is not among these: it has a model of its own (tools/floors).
package(default_visibility = [
    "//conformance/generate:__subpackages__",
    "//fixtures:__subpackages__",
    "//sim/cmap:__subpackages__",
    "//sim/driver:__subpackages__",
    "//sim/host:__subpackages__",
    "//sim/server:__subpackages__",
    "//sim/testing:__subpackages__",
    "//sim/wire:__subpackages__",
    "//tools:__subpackages__",
])

# Other folders depend on this target only: service.h and what it includes.
cc_library(
    name = "cmap",
    srcs = [
        "own_trackers.cc",
        "own_trackers.h",
        "service.cc",
    ],
    hdrs = ["service.h"],
    deps = [
        ":configuration",
        ":handle_table",
        ":map",
        ":rules",
        ":stats_map",
        ":store",
        ":tracker",
        ":types",
        "//sim/core:time",
        "//sim/core:value",
        "//sim/plan",
    ],
)

cc_library(
    name = "peer_step",
    srcs = ["peer_step.cc"],
    hdrs = ["peer_step.h"],
    deps = [
        ":cluster",
        ":cmap",
        ":types",
        "//sim/plan",
        "//sim/plan:operations",
    ],
)

cc_library(
    name = "types",
    hdrs = ["types.h"],
    deps = [
        "//sim/core:time",
        "//sim/core:value",
    ],
)

cc_library(
    name = "rules",
    srcs = ["rules.cc"],
    hdrs = ["rules.h"],
    deps = ["//sim/core:value"],
)

cc_library(
    name = "handle_table",
    hdrs = ["handle_table.h"],
)

cc_library(
    name = "key_tree",
    srcs = ["key_tree.cc"],
    hdrs = ["key_tree.h"],
)

cc_library(
    name = "store",
    srcs = [
        "fresh_keys.cc",
        "store.cc",
    ],
    hdrs = ["store.h"],
    deps = [
        ":key_tree",
        ":rules",
        ":types",
        "//sim/core:value",
        "//sim/plan",
        "//sim/plan:fresh_corosync",
    ],
)

# corosync.conf as keys, and what corosync derives from them.
cc_library(
    name = "configuration",
    srcs = [
        "configuration/configuration.cc",
        "configuration/totem_settings.cc",
    ],
    hdrs = [
        "configuration/configuration.h",
        "configuration/totem_settings.h",
    ],
    deps = [
        ":rules",
        ":store",
        ":types",
        "//sim/core:value",
        "//sim/plan",
    ],
)

cc_library(
    name = "tracker",
    srcs = ["tracker.cc"],
    hdrs = ["tracker.h"],
    deps = [
        ":key_tree",
        ":types",
        "//sim/plan",
    ],
)

cc_library(
    name = "iterator",
    srcs = ["iterator.cc"],
    hdrs = ["iterator.h"],
    deps = [
        ":key_tree",
        ":store",
    ],
)

cc_library(
    name = "map",
    srcs = ["map.cc"],
    hdrs = [
        "connections.h",
        "map.h",
    ],
    deps = [
        ":handle_table",
        ":iterator",
        ":rules",
        ":store",
        ":tracker",
        ":types",
    ],
)

# Statistics that an idle daemon without other nodes counts.
cc_library(
    name = "idle_ring",
    srcs = ["statistics/idle_ring.cc"],
    hdrs = ["statistics/idle_ring.h"],
    deps = [
        ":types",
        "//sim/core:time",
    ],
)

cc_library(
    name = "stats_map",
    srcs = ["statistics/stats_map.cc"],
    hdrs = ["statistics/stats_map.h"],
    textual_hdrs = ["statistics/stats_corosync_3_1_7.inc"],
    deps = [
        ":idle_ring",
        ":map",
        ":rules",
        ":store",
        ":tracker",
        ":types",
        "//sim/core:time",
        "//sim/core:value",
        "//sim/plan",
    ],
)

# Changes of the map that come from the cluster: reloads and members that join or leave.
cc_library(
    name = "cluster",
    srcs = ["cluster/cluster.cc"],
    hdrs = ["cluster/cluster.h"],
    deps = [
        ":cmap",
        ":configuration",
        ":rules",
        ":types",
        "//sim/core:value",
        "//sim/plan",
    ],
)

cc_test(
    name = "cluster_test",
    size = "small",
    srcs = ["cluster/cluster_test.cc"],
    data = [
        "cluster/members_seen_live.txt",
        "cluster/reloads_seen_live.txt",
    ],
    deps = [
        ":cluster",
        ":cmap",
        ":peer_step",
        ":store",
        ":types",
        "//sim/core:value",
        "//sim/plan",
        "//sim/plan:plan_yaml",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "idle_ring_test",
    size = "small",
    srcs = ["statistics/idle_ring_test.cc"],
    deps = [
        ":idle_ring",
        "//sim/core:time",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "stats_map_test",
    size = "small",
    srcs = ["statistics/stats_map_test.cc"],
    deps = [
        ":cmap",
        ":stats_map",
        ":store",
        ":types",
        "//sim/core:value",
        "//sim/plan",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "rules_test",
    size = "small",
    srcs = ["rules_test.cc"],
    deps = [
        ":rules",
        "//sim/core:value",
        "@system//:corosync_headers",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "key_tree_test",
    size = "small",
    srcs = ["key_tree_test.cc"],
    deps = [
        ":key_tree",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "service_test",
    size = "small",
    srcs = ["service_test.cc"],
    deps = [
        ":cmap",
        ":handle_table",
        ":store",
        ":types",
        "//sim/core:value",
        "//sim/plan",
        "@system//:gtest_main",
    ],
)

cc_test(
    name = "service_model_test",
    size = "small",
    srcs = ["service_model_test.cc"],
    env = {"RC_PARAMS": "max_success=1000"},
    deps = [
        ":cmap",
        ":rules",
        ":store",
        ":types",
        "//sim/core:value",
        "//sim/plan",
        "@system//:gtest_main",
        "@system//:rapidcheck",
    ],
)

cc_test(
    name = "service_allocation_test",
    size = "small",
    srcs = ["service_allocation_test.cc"],
    # The test replaces operator new. The sanitizers do that too.
    tags = [
        "no-asan",
        "no-tsan",
    ],
    deps = [
        ":cmap",
        ":store",
        ":types",
        "//sim/core:value",
        "//sim/plan",
        "@system//:gtest_main",
    ],
)
