"""Compiler options for a consumer: a workspace that has cmapsim as an external repository.

Bazel reads only the .bazelrc of the main workspace. So there the targets themselves carry the
language and the optimisation levels of cmapsim's .bazelrc.
"""

# The path of cmapsim's files in the main workspace, such as "external/cmapsim".
OWN_ROOT = Label("//tools/bazel").workspace_root
IN_CONSUMER = OWN_ROOT != ""

# Most of the time of a run is spent in these. Other packages gain little above -O1.
_HOT = ("sim/", "testing/", "conformance/judge", "conformance/targets")
_COLD = ("sim/cluster", "sim/preload/driver", "sim/plan/fairness", "sim/world")
_KERNEL = "sim/world/kernel"
_NOT_INTERPOSED = ("sim/plan/client", "sim/service/cmap", "sim/host", "sim/service/wire")

def consumer_copts():
    """The options for C++ sources of the current package; none in cmapsim's own workspace.

    Returns:
      a list for `copts`.
    """
    if not IN_CONSUMER:
        return []
    package = native.package_name()

    # With -c opt, Bazel leaves out -fPIC for executables. The address of a world's kernel needs it.
    is_hot = package.startswith(_KERNEL) or (package.startswith(_HOT) and not package.startswith(_COLD))
    copts = ["-std=c++20", "-fPIC", "-O2" if is_hot else "-O1"]
    return copts + (["-fno-semantic-interposition"] if package.startswith(_NOT_INTERPOSED) else [])
