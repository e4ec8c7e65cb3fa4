# This directory finds out what each thread of a program does when its world ends the run.

load("//tools/bazel:component.bzl", "cc_component")

cc_component(
    name = "stuck",
    deps = [
        "//sim/stacks",
        "//sim/world",
    ],
)
