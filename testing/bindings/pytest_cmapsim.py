"""A pytest plugin that gives each test that uses the fixture `cmapsim` its own simulated corosync.

    def test_follows_the_key(cmapsim):
        cmapsim.after(3600, lambda: cmapsim.set("app.limit", "uint32:7"))
        assert wait_for_limit() == 7

Load it with `-p pytest_cmapsim`. Such a test and its fixtures run in a forked process, in virtual
time. docs/guides/python_and_rust.md is the guide.
"""

import ctypes
import json
import os
import sys
import time
import traceback
from ctypes import c_char_p, c_int, c_int64, c_size_t, c_uint32, c_void_p
from pathlib import Path
from typing import Any, Callable, Mapping, Optional

import pytest
from _pytest.runner import runtestprotocol
from _pytest.skipping import evaluate_xfail_marks, xfailed_key

_HERE = Path(__file__).absolute().parent
_FAILED, _SKIPPED = 1, 3  # enum cmapsim_kind
_NOTE_LOG = 2  # enum cmapsim_topic
_Function = ctypes.CFUNCTYPE(None, c_void_p)
_library: Any = None
_is_in_world = False


class _Result(ctypes.Structure):
    _fields_ = [("passed", c_int), ("skipped", c_int), ("message", c_char_p)]


def _call(name: str, *arguments: Any, returns: Any = None) -> Any:
    """Calls a function of cmapsim/test.h. An int is passed as a C int."""
    function = _library["cmapsim_" + name]
    function.restype = returns
    return function(*(each.encode() if isinstance(each, str) else each for each in arguments))


def _nanoseconds(seconds: float) -> c_int64:
    return c_int64(round(seconds * 1e9))


class Simulator:
    """The functions of cmapsim/test.h, which describes them. Durations are in seconds."""

    ALWAYS = 0  # as `nth`

    def __init__(self) -> None:
        self._later: list[Any] = []  # keeps the callbacks of `after` alive

    def set(self, key: str, value: str) -> None:
        _call("set", key, value)

    def set_string(self, key: str, text: str) -> None:
        _call("set_string", key, text)

    def get(self, key: str) -> Optional[str]:
        value = _call("get", key, returns=c_char_p)
        return None if value is None else value.decode()

    def delete(self, key: str) -> None:
        _call("delete", key)

    def reload(self, settings: Mapping[str, Optional[str]]) -> None:
        words = [None if word is None else word.encode() for pair in settings.items() for word in pair]
        _call("reload", (c_char_p * len(words))(*words), c_size_t(len(settings)))

    def join_node(self, node: int, address: Optional[str] = None) -> None:
        _call("join_node", c_uint32(node), address)

    def leave_node(self, node: int) -> None:
        _call("leave_node", c_uint32(node))

    def kill(self) -> None:
        _call("kill")

    def start(self) -> None:
        _call("start")

    def stop(self) -> None:
        _call("stop")

    def resume(self) -> None:
        _call("continue")

    def is_real_corosync(self) -> bool:
        return bool(_call("is_real_corosync", returns=c_int))

    def fail_call(self, function: str, error: int, key: Optional[str] = None, nth: int = 1) -> None:
        _call("fail_call", function, key, c_int64(nth), c_int(error))

    def delay_call(self, function: str, seconds: float, key: Optional[str] = None, nth: int = 1) -> None:
        _call("delay_call", function, key, c_int64(nth), _nanoseconds(seconds))

    def signal_call(self, function: str, signal: int, key: Optional[str] = None, nth: int = 1) -> None:
        _call("signal_call", function, key, c_int64(nth), c_int(signal))

    def inject(self, fault: str, nth: int = 1) -> None:
        _call("inject", fault, c_int64(nth))

    def inject_now(self, fault: str) -> None:
        _call("inject_now", fault)

    def now(self) -> float:
        return _call("now", returns=c_int64) / 1e9

    def advance(self, seconds: float) -> None:
        _call("advance", _nanoseconds(seconds))

    def after(self, seconds: float, function: Callable[[], object]) -> None:
        self._later.append(_failing_on_exception(function))
        _call("after", _nanoseconds(seconds), self._later[-1], None)

    def use_plan(self, text: str) -> None:
        _call("use_plan", text)

    def load_plan(self, path: "os.PathLike[str] | str") -> None:
        _call("load_plan", os.fspath(path))

    def trace(self) -> str:
        return _call("trace", returns=c_char_p).decode()

    def allow_leaks(self) -> None:
        _call("allow_leaks")

    def allow_unreached_faults(self) -> None:
        _call("allow_unreached_faults")


def _failing_on_exception(function: Callable[[], object]) -> Any:
    """ctypes would only print an exception that leaves a callback."""

    def call(_context: object) -> None:
        try:
            function()
        except BaseException:
            _call("fail", "", 0, traceback.format_exc())

    return _Function(call)


@pytest.fixture
def cmapsim() -> Simulator:
    """Gives the test its own simulated corosync, and returns an object that controls it."""
    if not _is_in_world:
        message = "The fixture cmapsim was requested too late; request it as an argument or with usefixtures."
        pytest.fail(message, pytrace=False)
    return Simulator()


@pytest.hookimpl(tryfirst=True)
def pytest_configure() -> None:
    # The library would start Python again by itself, but would lose a virtual environment.
    if "CMAPSIM_TESTS" not in os.environ:
        # The arenas of Python's own allocator would be reported as leaked mappings.
        os.environ.setdefault("PYTHONMALLOC", "malloc")
        os.environ.setdefault("PYTHONHASHSEED", "0")
        command = os.environ.get("CMAPSIM") or str(_HERE.parents[1] / "tools/cmapsim")
        options = ["--env=CMAPSIM_TESTS=1"]
        os.execvp(command, [command, "run", *options, "--", sys.executable, *sys.orig_argv[1:]])
    global _library
    _library = ctypes.CDLL(str(_HERE / "libcmapsim_test.so"))


def _has_raised(report: pytest.TestReport) -> bool:
    """A test that passes despite a strict xfail has failed without that, and may yet leak."""
    return report.failed and not str(report.longrepr).startswith("[XPASS(strict)]")


def _run_in_world(item: pytest.Item) -> None:
    """Runs the three phases of the test, and leaves their reports for the test program."""
    global _is_in_world
    _is_in_world = True
    # Tear down only what this process has set up.
    inherited = list(item.session._setupstate.stack)
    reports = runtestprotocol(item, log=False, nextitem=inherited[-1] if inherited else None)
    serialize = item.config.hook.pytest_report_to_serializable
    text = json.dumps([serialize(config=item.config, report=each) for each in reports], default=repr)
    _call("note", _NOTE_LOG, text, c_size_t(len(text)))
    # A test that has ended early is not checked for leaks, or for faults that it did not reach.
    if any(map(_has_raised, reports)):
        _call("report", _FAILED, "", 0, "")
    elif any(each.skipped for each in reports):
        _call("report", _SKIPPED, "", 0, "")


def _reports_of_world(item: pytest.Item) -> list[pytest.TestReport]:
    global _is_in_world
    body = _failing_on_exception(lambda: _run_in_world(item))
    result = _call("run", item.nodeid, body, None, returns=ctypes.POINTER(_Result)).contents
    _is_in_world = False  # CMAPSIM_NO_FORK runs the test in this process
    message = result.message.decode(errors="replace").strip()
    try:
        noted = json.loads(_call("noted", _NOTE_LOG, ctypes.byref(c_size_t()), returns=c_char_p) or "[]")
    except ValueError:
        noted, message = [], "The reports of this test exceed 1 MiB; print less, or use --capture=no.\n" + message
    restore = item.config.hook.pytest_report_from_serializable
    reports = [restore(config=item.config, data=each) for each in noted]
    for report in reports:
        if report.failed:
            report.sections.append(("cmapsim", message))
        elif isinstance(report.longrepr, list):  # the place of a skip was a tuple
            report.longrepr = tuple(report.longrepr)
    if any(map(_has_raised, reports)) or (reports and result.passed):
        return reports
    # Only cmapsim has seen the failure: a deadlock, a crash, a leak or an unreached fault.
    failure = pytest.CallInfo.from_call(lambda: pytest.fail(message, pytrace=False), "call")
    item.stash[xfailed_key] = evaluate_xfail_marks(item)
    failed = item.ihook.pytest_runtest_makereport(item=item, call=failure)
    if reports:
        return [reports[0], failed, reports[-1]]
    passed = [pytest.CallInfo.from_call(lambda: None, when) for when in ("setup", "teardown")]
    setup, teardown = (pytest.TestReport.from_item_and_call(item, each) for each in passed)
    return [setup, failed, teardown]


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_protocol(item: pytest.Item, nextitem: Optional[pytest.Item]) -> Optional[bool]:
    if "cmapsim" not in getattr(item, "fixturenames", ()):
        return None
    item.ihook.pytest_runtest_logstart(nodeid=item.nodeid, location=item.location)
    begin = time.monotonic()
    reports = _reports_of_world(item)
    for report in reports:
        report.duration = time.monotonic() - begin if report.when == "call" else 0  # not virtual
        item.ihook.pytest_runtest_logreport(report=report)
    item.session._setupstate.teardown_exact(nextitem)
    item.ihook.pytest_runtest_logfinish(nodeid=item.nodeid, location=item.location)
    return True
