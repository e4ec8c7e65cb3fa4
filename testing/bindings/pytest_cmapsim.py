"""A pytest plugin that gives each test that uses the fixture `cmapsim` its own simulated corosync.

    def test_follows_the_key(cmapsim):
        cmapsim.after(3600, lambda: cmapsim.set("app.limit", "uint32:7"))
        assert wait_for_limit() == 7

Load it with `-p pytest_cmapsim`. Such a test and its fixtures run in a forked process, in virtual
time. docs/guides/python_and_rust.md is the guide.
"""

import contextlib
import ctypes
import gc
import mmap
import os
import sys
import time
import traceback
import warnings
from ctypes import c_char_p, c_int, c_int64, c_size_t, c_uint32, c_void_p
from dataclasses import dataclass, field
from json import dumps, loads  # a test may patch the module
from pathlib import Path
from typing import Any, Callable, Iterable, Iterator, Mapping, NamedTuple, Optional

import pytest
from _pytest.junitxml import xml_key
from _pytest.runner import runtestprotocol
from _pytest.skipping import evaluate_xfail_marks, xfailed_key

_HERE = Path(__file__).absolute().parent
_FAILED, _SKIPPED = 1, 3  # enum cmapsim_kind
_LEAKS = ("connections", "descriptors", "files", "threads", "processes", "memory")  # enum cmapsim_leak
_RECORDS_SIZE = 256 << 20
_MAP_NORESERVE = 0x4000
_Function = ctypes.CFUNCTYPE(None, c_void_p)
_library: Any = None
_is_in_world = False
_records: Any = None  # memory that the test shares with the test program


class _Result(ctypes.Structure):
    _fields_ = [("passed", c_int), ("skipped", c_int), ("message", c_char_p)]


def _call(name: str, *arguments: Any, returns: Any = None) -> Any:
    """Calls a function of cmapsim/test.h. An int is passed as a C int."""
    function = _library["cmapsim_" + name]
    function.restype = returns
    return function(*(each.encode() if isinstance(each, str) else each for each in arguments))


def _nanoseconds(seconds: float) -> c_int64:
    return c_int64(round(seconds * 1e9))


def _node_list(nodes: Iterable[int]) -> tuple[Any, c_size_t]:
    ids = list(nodes)
    return (c_uint32 * len(ids))(*ids), c_size_t(len(ids))


def _returned_list(name: str, element: Any, *arguments: Any) -> list[Any]:
    count = c_size_t()
    return _call(name, *arguments, ctypes.byref(count), returns=ctypes.POINTER(element))[: count.value]


def _bytes(data: "bytes | str") -> tuple[bytes, c_size_t]:
    encoded = data.encode() if isinstance(data, str) else bytes(memoryview(data))
    return encoded, c_size_t(len(encoded))


class _Message(ctypes.Structure):
    _fields_ = [("node", c_uint32), ("pid", c_uint32), ("data", c_void_p), ("size", c_size_t)]


class Message(NamedTuple):
    node: int
    pid: int
    data: bytes


class Peer:
    """A process in a CPG group; see cmapsim_peer_join."""

    def __init__(self, node: int, group: "bytes | str") -> None:
        self._number: int = _call("peer_join", c_uint32(node), *_bytes(group), returns=c_int)

    def send(self, data: "bytes | str") -> None:
        _call("peer_send", self._number, *_bytes(data))

    def leave(self) -> None:
        _call("peer_leave", self._number)

    def received(self) -> list[Message]:
        messages = _returned_list("peer_received", _Message, self._number)
        return [Message(each.node, each.pid, ctypes.string_at(each.data, each.size)) for each in messages]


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

    def leave_nodes(self, nodes: Iterable[int]) -> None:
        _call("leave_nodes", *_node_list(nodes))

    def restart_node(self, node: int) -> None:
        _call("restart_node", c_uint32(node))

    def use_cluster(self, nodes: int, local_node: int = 0) -> None:
        _call("use_cluster", c_uint32(nodes), c_uint32(local_node))

    def load_config(self, path: "os.PathLike[str] | str", local_node: int = 0) -> None:
        _call("load_config", os.fspath(path), c_uint32(local_node))

    def partition(self, partitions: Iterable[Iterable[int]]) -> None:
        lists = [list(nodes) for nodes in partitions]
        if any(0 in nodes for nodes in lists):
            raise ValueError("partition: invalid node id 0; expected 1 or more")
        _call("partition", *_node_list([node for nodes in lists for node in (0, *nodes)][1:]))

    def heal(self) -> None:
        _call("heal")

    def members(self) -> list[int]:
        return _returned_list("members", c_uint32)

    def peer(self, node: int, group: "bytes | str") -> Peer:
        return Peer(node, group)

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

    def allow_leaks(self, *kinds: str) -> None:
        """Allows leaks of these kinds, such as "threads". Without arguments, it allows all."""
        if unknown := [kind for kind in kinds if kind not in _LEAKS]:
            raise ValueError(f"allow_leaks: unknown kind {unknown[0]!r}; expected {', '.join(_LEAKS)}")
        _call("allow_leaks_of", c_int(sum(1 << _LEAKS.index(kind) for kind in set(kinds or _LEAKS))))

    def allow_exit(self, status: int) -> None:
        _call("allow_exit", c_int(status))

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
        os.environ.setdefault("PYTHONHASHSEED", "0")
        command = os.environ.get("CMAPSIM") or str(_HERE.parents[1] / "tools/cmapsim")
        options = ["--env=CMAPSIM_TESTS=1"]
        os.execvp(command, [command, "run", *options, "--", sys.executable, *sys.orig_argv[1:]])
    global _library
    _library = ctypes.CDLL(str(_HERE / "libcmapsim_test.so"))


def _has_raised(report: pytest.TestReport) -> bool:
    """A test that passes despite a strict xfail has failed without that, and may yet leak."""
    return report.failed and not str(report.longrepr).startswith("[XPASS(strict)]")


def _is_of_phase(report: pytest.TestReport) -> bool:
    """The report of a subtest has a class of its own."""
    return type(report) is pytest.TestReport


def _send(kind: str, *fields: Any) -> None:
    """Passes a record to the test program at once, so that it survives a crash."""
    line = (dumps([kind, *fields], default=repr, skipkeys=True) + "\n").encode()
    _records.seek(_records.find(b"\0"))  # a child of the test may have written too
    _records.write(line[: _RECORDS_SIZE - 1 - _records.tell()])


def _as_sendable(value: object) -> object:
    """Converts the value of a property as the XML does, unless JSON preserves it."""
    with contextlib.suppress(TypeError, ValueError):
        if str(loads(dumps(value))) == str(value):
            return value
    return str(value)


@contextlib.contextmanager
def _sending_reports(config: pytest.Config) -> Iterator[list[pytest.TestReport]]:
    """Sends each report, including those of subtests, instead of passing it to the plugins."""
    manager: Any = config.pluginmanager
    call_hook = manager._inner_hookexec
    reports: list[pytest.TestReport] = []

    def call_or_send(name: str, implementations: Any, arguments: Any, first_result: bool) -> Any:
        if name != "pytest_runtest_logreport":
            return call_hook(name, implementations, arguments, first_result)
        report = arguments["report"]
        # In this hook, pytest 9 fails a test whose subtests have failed in this process.
        config.hook.pytest_report_teststatus(report=report, config=config)
        reports.append(report)
        data = config.hook.pytest_report_to_serializable(config=config, report=report)
        data["user_properties"] = [(key, _as_sendable(value)) for key, value in report.user_properties]
        _send("report", data)
        return []

    manager._inner_hookexec = call_or_send
    try:
        yield reports
    finally:
        manager._inner_hookexec = call_hook


@contextlib.contextmanager
def _sending_warnings() -> Iterator[None]:
    def send(message: object, category: type, filename: str, lineno: int, *_others: object) -> None:
        _send("warning", str(message), category.__module__, category.__name__, filename, lineno)

    show, warnings.showwarning = warnings.showwarning, send  # type: ignore[assignment]
    try:
        yield
    finally:
        warnings.showwarning = show


@contextlib.contextmanager
def _without_inherited_teardowns(session: pytest.Session) -> Iterator[None]:
    """The test uses the fixtures that exist already, but only the test program tears them down."""
    state = session._setupstate
    stack = state.stack
    definitions = [each for same in session._fixturemanager._arg2fixturedefs.values() for each in same]
    inherited = [(each, each.cached_result, each._finalizers) for each in definitions if each.cached_result]
    state.stack = {node: ([], error) for node, (_, error) in stack.items()}
    for definition, _, _ in inherited:
        definition._finalizers = []
    try:
        yield
    finally:  # with CMAPSIM_NO_FORK, this process is the test program
        state.stack = stack
        for definition, result, finalizers in inherited:
            definition.cached_result, definition._finalizers = result, finalizers


def _run_in_world(item: pytest.Item) -> None:
    """Runs the three phases of the test, and tears down all fixtures that they have created."""
    global _is_in_world
    _is_in_world = True
    session = item.session
    is_cut_short = False
    sent = _records.find(b"\0")  # a plan for the real corosync makes the test start again
    _records[:sent] = bytes(sent)
    gc.freeze()  # so that the collection below visits only the test's own objects
    with _sending_reports(item.config) as reports, _sending_warnings(), _without_inherited_teardowns(session):
        try:
            runtestprotocol(item, nextitem=None)
        except (pytest.exit.Exception, KeyboardInterrupt) as end:
            is_cut_short = True
            _send(*(("interrupt",) if isinstance(end, KeyboardInterrupt) else ("exit", end.msg, end.returncode)))
            session._setupstate.teardown_exact(None)
        # pytest keeps the instance of a test's class, whose attributes may own resources.
        getattr(getattr(getattr(item, "_obj", None), "__self__", None), "__dict__", {}).clear()
        gc.collect()  # an object in a cycle may own a connection, which is then no leak
    gc.unfreeze()
    if xml := item.config.stash.get(xml_key, None):  # two fixtures write to it directly
        _send("xml", xml.global_properties, xml.node_reporter(item.nodeid).attrs)
    _send("stop", session.shouldstop, session.shouldfail)
    # A test that has ended early is not checked for leaks, or for faults that it did not reach.
    if any(map(_has_raised, reports)):
        _call("report", _FAILED, "", 0, "")
    elif is_cut_short or any(each.skipped for each in filter(_is_of_phase, reports)):
        _call("report", _SKIPPED, "", 0, "")


@dataclass
class _Outcome:
    """What a test has sent from its world, and cmapsim's own verdict."""

    passed: bool
    message: str
    reports: list[pytest.TestReport] = field(default_factory=list)
    end_of_session: Optional[BaseException] = None

    def receive(self, item: pytest.Item, kind: str, *fields: Any) -> None:
        if kind == "report":
            report = item.config.hook.pytest_report_from_serializable(config=item.config, data=fields[0])
            if isinstance(report.longrepr, list):  # the place of a skip was a tuple
                report.longrepr = tuple(report.longrepr)
            report.user_properties = list(map(tuple, report.user_properties))
            self.reports.append(report)
        elif kind == "warning":
            text, module, name, filename, lineno = fields
            category = getattr(sys.modules.get(module), name, None) or type(name, (Warning,), {})
            warnings.showwarning(text, category, filename, lineno)
        elif kind == "xml":
            xml = item.config.stash[xml_key]
            xml.global_properties = list(map(tuple, fields[0]))
            xml.node_reporter(item.nodeid).attrs.update(fields[1])
        elif kind == "stop":
            item.session.shouldstop = item.session.shouldstop or fields[0]
            item.session.shouldfail = item.session.shouldfail or fields[1]
        else:
            self.end_of_session = pytest.exit.Exception(*fields) if kind == "exit" else KeyboardInterrupt()


def _outcome_in_world(item: pytest.Item) -> _Outcome:
    global _is_in_world, _records
    _records = mmap.mmap(-1, _RECORDS_SIZE, flags=mmap.MAP_SHARED | _MAP_NORESERVE)
    # Otherwise each test would create a base directory, and remove those of earlier tests.
    if {"tmp_path_factory", "tmpdir_factory"} & set(getattr(item, "fixturenames", ())):
        with contextlib.suppress(AttributeError, OSError):  # the fixture reports the error
            item.config._tmp_path_factory.getbasetemp()  # type: ignore[attr-defined]
    body = _failing_on_exception(lambda: _run_in_world(item))
    result = _call("run", item.nodeid, body, None, returns=ctypes.POINTER(_Result)).contents
    _is_in_world = False  # CMAPSIM_NO_FORK runs the test in this process
    outcome = _Outcome(bool(result.passed), result.message.decode(errors="replace").strip())
    with _records:
        lines = _records[: _records.find(b"\0", 0)].splitlines()
    for line in lines:
        try:
            record = loads(line)
        except ValueError:
            advice = "The reports of this test exceed 256 MiB; print less, or use --capture=no.\n"
            outcome.passed, outcome.message = False, advice + outcome.message
            break
        outcome.receive(item, *record)
    return outcome


def _complete_reports(item: pytest.Item, outcome: _Outcome) -> list[pytest.TestReport]:
    """Adds what only cmapsim has seen: a deadlock, a crash, a leak or an unreached fault."""
    phases = {each.when: each for each in filter(_is_of_phase, outcome.reports)}
    for report in outcome.reports:
        if report.failed:
            report.sections.append(("cmapsim", outcome.message))
    if outcome.end_of_session or ("teardown" in phases and outcome.passed):
        return outcome.reports
    # A test that has passed without its teardown has made an allowed exit.
    has_exited = outcome.passed and all(each.passed for each in phases.values())
    if not outcome.passed and (not any(map(_has_raised, outcome.reports)) or "teardown" not in phases):
        # A crash after a failed assertion is an error of the teardown.
        when = "teardown" if any(map(_has_raised, phases.values())) else "call"
        failure = pytest.CallInfo.from_call(lambda: pytest.fail(outcome.message, pytrace=False), when)
        item.stash[xfailed_key] = evaluate_xfail_marks(item)
        phases[when] = item.ihook.pytest_runtest_makereport(item=item, call=failure)
    for when in ("setup", "call", "teardown") if has_exited else ("setup", "teardown"):
        nothing = pytest.CallInfo.from_call(lambda: None, when)
        phases.setdefault(when, pytest.TestReport.from_item_and_call(item, nothing))
    subtests = [each for each in outcome.reports if not _is_of_phase(each)]
    return [phases["setup"], *subtests, *(phases[when] for when in ("call", "teardown") if when in phases)]


def _tear_down_inherited(item: pytest.Item, nextitem: Optional[pytest.Item]) -> pytest.TestReport:
    """Tears down the fixtures of ordinary tests that the next test does not need."""
    capture = item.config.pluginmanager.getplugin("capturemanager")
    with capture.item_capture("teardown", item) if capture else contextlib.nullcontext():
        call = pytest.CallInfo.from_call(
            lambda: item.session._setupstate.teardown_exact(nextitem),
            "teardown",
            reraise=(pytest.exit.Exception, KeyboardInterrupt),
        )
    return pytest.TestReport.from_item_and_call(item, call)


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_protocol(item: pytest.Item, nextitem: Optional[pytest.Item]) -> Optional[bool]:
    if "cmapsim" not in getattr(item, "fixturenames", ()):
        return None
    item.ihook.pytest_runtest_logstart(nodeid=item.nodeid, location=item.location)
    begin = time.monotonic()
    outcome = _outcome_in_world(item)
    for report in _complete_reports(item, outcome):
        # Durations are real, not virtual.
        report.duration = time.monotonic() - begin if report.when == "call" and _is_of_phase(report) else 0
        if report.when == "teardown":
            inherited = _tear_down_inherited(item, nextitem)
            report.sections += inherited.sections
            if inherited.failed and not report.failed:
                report.outcome, report.longrepr = inherited.outcome, inherited.longrepr
        item.ihook.pytest_runtest_logreport(report=report)
    if outcome.end_of_session:
        raise outcome.end_of_session
    item.ihook.pytest_runtest_logfinish(nodeid=item.nodeid, location=item.location)
    return True
