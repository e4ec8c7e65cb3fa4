# This directory runs whole clusters: their plans, their events, and the first process of their
# worlds.
#
# A new step of a cluster has a row in plan/steps.inc, and its effect in init/. init/step_effects.cc
# says when it has none. A field of a step is a row of plan/step_fields.inc; after either, run
# `bazel run //docs:write_schemas`. A function of the step `call` is in plan/client_calls.cc and
# init/calls, a stand-in of an agent in plan/stand_in_rows.h, and a systemd unit in
# init/services/units.h. An event is a row of trace/events.inc, and the phrases of logs are in
# trace/corosync_log.cc and trace/pacemaker_log.cc.

load("//tools/bazel:component.bzl", "cc_binary", "cc_component", "cc_component_tests")

# The plans and the events of clusters, which both their first process and their judges know.
cc_component(
    name = "cluster",
    as_one = True,
    without = ["init/**"],
    deps = ["//sim/plan"],
)

# It can also do all that //sim/world/init:first_process does, so an installation has only this one.
cc_binary(
    name = "first_process",
    srcs = glob(["init/**/*.cc"]),
    as_one = True,
    data = ["//sim/world/init/coverage:libcmapsim_coverage.so"],
    # This saves 5,000 relocations at the start of each world, where addresses are fixed anyway.
    linkopts = ["-no-pie"],
    visibility = ["//visibility:public"],
    deps = [
        ":cluster",
        "//sim/world/init",
    ],
)

cc_component_tests(deps = [":cluster"])
