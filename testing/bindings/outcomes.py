"""Tests for bindings_test.sh. Those with `fails` in their names must fail."""

import os
import threading
import time

import pytest
from limit import connect, read_limit

PID = os.getpid()


@pytest.fixture(scope="module")
def shared():
    yield
    print("the shared fixture is torn down")


@pytest.fixture
def limit(cmapsim):
    cmapsim.set("app.limit", "uint32:7")
    yield
    assert read_limit() == 7


def test_outside_of_a_world(shared):
    assert os.getpid() == PID


def test_fixtures_run_in_the_world(shared, limit, capsys):
    print(read_limit())
    assert capsys.readouterr().out == "7\n"


def test_keys_are_fresh(cmapsim):
    assert cmapsim.get("app.limit") is None


def test_much_memory_is_no_leak(cmapsim):
    pytest.kept = [str(number) for number in range(100_000)]


def test_fails_for_an_open_file(cmapsim):
    cmapsim.allow_leaks("threads", "memory")
    pytest.kept = open(__file__)


def test_may_leak_a_descriptor(cmapsim):
    cmapsim.allow_leaks("descriptors")
    os.open(__file__, os.O_RDONLY)
    with pytest.raises(ValueError, match="unknown kind 'fds'"):
        cmapsim.allow_leaks("fds")


class TestInstance:
    def test_attribute_is_no_leak(self, cmapsim):
        self.file = open(__file__)


def test_garbage_is_no_leak(cmapsim):
    class Owner:
        def __del__(self):
            os.close(self.descriptor)

    owner = Owner()
    owner.descriptor, owner.itself = os.eventfd(0), owner


def test_a_cluster_changes(cmapsim):
    cmapsim.reload({"totem.token": "uint32:5000"})
    cmapsim.join_node(2)
    assert cmapsim.get("totem.token") == "uint32:5000"
    assert cmapsim.get("runtime.members.2.status") == 'string:"joined"'


def test_skips(cmapsim):
    connect()
    pytest.skip("on purpose")


@pytest.mark.xfail(strict=True)
def test_is_known_to_be_wrong(cmapsim):
    assert read_limit() == 7


@pytest.mark.xfail(strict=True)
def test_is_known_to_leak(cmapsim):
    connect()


@pytest.mark.xfail(strict=True)
def test_fails_by_passing(cmapsim):
    assert read_limit() == 100


def test_fails_by_a_late_request(request):
    request.getfixturevalue("cmapsim").kill()


def test_fails_by_an_assertion(cmapsim):
    assert read_limit() == 8


def test_fails_by_a_leak(cmapsim):
    connect()


def test_fails_by_a_deadlock(cmapsim):
    threading.Event().wait()


def test_fails_in_a_later_function(cmapsim):
    cmapsim.after(1, lambda: 1 / 0)
    time.sleep(2)


def test_fails_by_an_unreached_fault(cmapsim):
    cmapsim.fail_call("cmap_dispatch", 2)
