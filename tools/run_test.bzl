"""A test of `cmapsim run` for both engines: a world, and the virtual host."""

load("@rules_shell//shell:sh_test.bzl", "sh_test")

def run_test(name, **kwargs):
    """Makes NAME, and NAME_on_host, whose script gets the argument --virtual-host."""
    sh_test(name = name, **kwargs)
    sh_test(name = name + "_on_host", args = ["--virtual-host"], **kwargs)
