# This directory connects clients to the service, and injects its faults.

load("//tools/bazel:component.bzl", "cc_binary", "cc_component", "cc_component_tests")

cc_component(
    name = "server",
    # The virtual host, the shim of a real daemon and the stand-in each link a part only.
    apart = [
        "endpoint.cc",
        "planned_service.cc",
        "served_cluster.cc",
        "served_cluster_steps.cc",
        "server_faults.cc",
    ],
    without = ["stand_in_main.cc"],
    deps = ["//sim/service/wire"],
)

cc_component_tests(deps = [":server"])

# Takes the place of the program corosync, for scripts that start a daemon.
cc_binary(
    name = "corosync",
    srcs = ["stand_in_main.cc"],
    visibility = ["//visibility:public"],
    deps = [":server"],
)
