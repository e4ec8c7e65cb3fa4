"""Ordinary features of pytest, without corosync. like_pytest_test.sh runs this file with and without
the plugin, and the results must be equal. Tests with the fixture `place` run in a world."""

import ctypes
import datetime
import importlib.util
import os
import threading
import unittest
import warnings

import pytest

if os.environ.get("PLAIN"):

    @pytest.fixture
    def cmapsim():
        return None


@pytest.fixture
def place(cmapsim):
    return None


has_subtests = pytest.mark.skipif(
    not hasattr(pytest, "Subtests") and not importlib.util.find_spec("pytest_subtests"), reason="no subtests"
)


def record(event):
    with open(os.environ["EVENTS"], "a") as events:
        print(event, file=events)


@pytest.fixture(scope="module")
def of_ordinary_test():
    record("shared set up")
    yield
    record("shared torn down")


@pytest.fixture(scope="class")
def fails_late():
    yield
    raise RuntimeError("in the teardown")


@pytest.fixture
def fails_early():
    raise RuntimeError("in the setup")


def test_ordinary(of_ordinary_test):
    pass


def test_passes(place, of_ordinary_test, record_property):
    record_property("colour", "green")
    print("some output")


@pytest.mark.filterwarnings("ignore:record_xml_attribute")
def test_adds_to_the_xml(place, record_property, record_testsuite_property, record_xml_attribute):
    for value in (7, (1, 2), {(1, 2): 3}, datetime.date(2000, 1, 1)):
        record_property("value", value)
    record_testsuite_property("of the suite", "green")
    record_xml_attribute("assertions", 3)


def test_prints_any_bytes(place):
    os.write(1, b"\xfc\x01]]>\n" + b"x" * (1 << 20) + b"\n")
    raise RuntimeError("\udcfc\x01\ufffe]]>")


def test_patches_a_module(place, monkeypatch):
    monkeypatch.setattr("json.dumps", None)


@pytest.mark.parametrize("number", [0, 1])
def test_keeps_earlier_files(place, tmp_path, number):
    assert len(list(tmp_path.parent.glob("*[0-9]/kept"))) == number
    (tmp_path / "kept").touch()


def test_fails_twice(place, request):
    request.addfinalizer(lambda: 1 / 0)
    raise SystemExit(3)


@pytest.mark.parametrize("number", [1, 2])
def test_compares(place, number):
    assert number == 1


def test_has_a_broken_fixture(place, fails_early):
    pass


def test_skips(place):
    pytest.skip("on purpose")


@pytest.mark.xfail(reason="known")
@pytest.mark.parametrize("holds", [True, False])
def test_may_fail(place, holds):
    assert holds


def test_warns(place):
    class LocalWarning(UserWarning):
        pass

    warnings.warn("old", DeprecationWarning)
    warnings.warn("local", LocalWarning)
    with pytest.warns(UserWarning):
        warnings.warn("expected")


@pytest.mark.filterwarnings("error")
def test_turns_a_warning_into_an_error(place):
    warnings.warn("fatal")


def test_raises_in_a_thread(place):
    thread = threading.Thread(target=lambda: 1 / 0, name="worker")
    thread.start()
    thread.join()


def test_raises_in_a_callback(place):
    ctypes.CFUNCTYPE(None)(lambda: 1 / 0)()


@has_subtests
def test_has_subtests(place, subtests):
    for number in (1, 2, 3):
        with subtests.test(f"number {number}"):
            if number == 3:
                pytest.skip("the third")
            assert number == 1


@pytest.mark.usefixtures("place")
class OfUnittest(unittest.TestCase):
    @classmethod
    def tearDownClass(cls):
        record("class torn down")

    @has_subtests
    def test_has_subtests(self):
        for number in (1, 2):
            with self.subTest(f"number {number}"):
                self.assertEqual(number, 1)


class TestOwnWideFixture:
    def test_ordinary(self):
        pass

    def test_creates_it(self, place, fails_late):
        pass


class TestInheritedWideFixture:
    def test_creates_it(self, fails_late):
        pass

    def test_is_its_last_user(self, place, fails_late):
        pass


@pytest.fixture
def before_the_end():
    yield
    record("torn down after pytest.exit")


def test_ends_the_session(place, before_the_end):
    pytest.exit("enough", returncode=7)


def test_is_not_reached():
    record("the session went on")
