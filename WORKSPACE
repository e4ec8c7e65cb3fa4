workspace(name = "cmapsim")

# Every external repository is a directory of this machine: nothing is downloaded.
load("//tools/bazel:repositories.bzl", "cmapsim_repositories")

cmapsim_repositories()
