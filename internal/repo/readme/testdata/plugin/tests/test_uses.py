import os
import subprocess
import time
import unittest

import pytest

import library

once = pytest.mark.zoobreak(seeds=2, shrink=0)
connected = pytest.mark.usefixtures("session")


@once
@connected
@pytest.mark.slow
class TestClass:
    @pytest.mark.zoobreak(clients=2, env={"GIVEN": "a b", "PASSED_ON": None})
    @pytest.mark.parametrize("value", ["a b::c/d"])
    def test_inherits(self, value, servers, tmp_path, request):
        (tmp_path / library.NAME).write_text(servers)
        assert (os.environ["GIVEN"], os.environ["PASSED_ON"], request.config.getoption("--flavor")) == ("a b", "yes", "plain")
        time.sleep(15)


@once
@connected
class Case(unittest.TestCase):
    def setUp(self):
        self.servers = os.environ["ZOOKEEPER"]

    def test_unittest(self):
        time.sleep(15)
        self.assertTrue(self.servers)


@pytest.mark.zoobreak(seeds=2, finish=False)
@connected
def test_until_sigterm():
    while True:
        time.sleep(1)


@pytest.mark.zoobreak(seeds=1)
def test_short():
    pass


@pytest.mark.zoobreak(seeds=1)
def test_undecided():
    subprocess.run(["unshare", "-m", "true"], check=True)  # the simulator refuses that call


def test_unmarked_fixture_is_not_shared(request):
    with pytest.raises(KeyError):
        request.getfixturevalue("servers")


@once
@pytest.mark.xfail(strict=True)
def test_expected_to_fail():
    assert "ZOOKEEPER" not in os.environ


@once
def test_skips():
    pytest.skip("no reason")


@pytest.mark.zoobreak(seeds=0)
def test_nothing_to_run():
    pass


@pytest.mark.zoobreak(seed=1)
def test_bad_keyword():
    pass


@pytest.mark.zoobreak(faults="earthquakes")
def test_bad_fault():
    pass


@once
def test_bad_plan():
    pass
