"""The outer pytest alone decides which test runs, with which arguments, how often and for how long."""
import socket

import pytest

RAN = "zoobreak.reachable('ran')"


@pytest.mark.parametrize("source, test", [
    (f"@pytest.mark.skipif('os.environ[\"MISSING\"]')\ndef test_it(): {RAN}", "test_it"),
    (f"@pytest.mark.xfail(run=False, strict=True)\ndef test_it(): {RAN}", "test_it"),
    (f"pytest.skip('no', allow_module_level=True)\ndef test_it(): {RAN}", "test_it"),
    (f"@unittest.skipIf(True, 'no')\nclass T(unittest.TestCase):\n def test_it(self): {RAN}", "T::test_it"),
])
def test_a_client_does_not_skip(project, source, test):
    project.write("conftest.py", "def pytest_runtest_setup(): pytest.skip('no')")
    assert project.client(source, test=test) == (0, 'zoobreak: reachable "ran"')


def test_the_outer_pytest_skips_as_unittest_does(project):
    project.write("test_a.py", "@pytest.mark.zoobreak\nclass T(unittest.TestCase):\n @unittest.skip('later')\n def test_it(self): pass")
    assert "1 skipped" in project.pytest().stdout


def test_a_client_runs_only_its_test(project):
    project.write("pytest.ini", "[pytest]\naddopts = . -k other")
    project.write("test_b.py", "def test_other(): assert False")
    assert project.client(f"def test_it(): {RAN}") == (0, 'zoobreak: reachable "ran"')
    code, declared = project.client("@pytest.mark.parametrize('n', [1])\ndef test_it(n): pass", test="test_it[2]")
    assert code == pytest.ExitCode.USAGE_ERROR and "ERROR: " in declared


def test_a_client_has_no_timeout(project):
    pytest.importorskip("pytest_timeout")
    project.write("pytest.ini", "[pytest]\naddopts = -p timeout\ntimeout = 0.01")
    assert project.client("@pytest.mark.timeout(0.01)\ndef test_it(): time.sleep(0.1)") == (0, "")


def test_a_client_does_not_rerun(project):
    pytest.importorskip("pytest_rerunfailures")
    project.write("pytest.ini", "[pytest]\naddopts = -p rerunfailures --reruns 2")
    code, declared = project.client(f"@pytest.mark.flaky(reruns=2)\ndef test_it(): {RAN}; assert False")
    assert code == 1 and declared.count('"ran"') == 1


def test_a_rerun_hides_no_failure(project):
    pytest.importorskip("pytest_rerunfailures")
    project.write("test_a.py", "@pytest.mark.zoobreak(shrink=0)\ndef test_it(): zoobreak.always('it holds', False)")
    out = project.hunt("-p", "rerunfailures", "--reruns=1").stdout
    assert "1 failed, 1 rerun" in out and "a client runs test_it only once" in out


def test_clients_get_the_arguments_from_outside(project):
    project.write("test_a.py", """
        import dataclasses
        pytestmark = pytest.mark.zoobreak(shrink=0, env={"UNRELATED": "a"})

        @dataclasses.dataclass
        class Config:
            mode: str
            names: set

        @pytest.mark.parametrize("config", [Config(os.environ.get("MODE", "good"), {"a"})])
        def test_differs(config):
            zoobreak.always("it is good", config.mode == "good")

        @pytest.mark.parametrize("config, file, f", [(Config("x", set("abcdef")), __file__, lambda: 0)], ids=["x"])
        def test_same(config, file, f):
            zoobreak.always("it is there", os.path.exists(file))
    """)
    out = project.hunt(MODE="broken").stdout
    assert "FAILED test_a.py::test_differs" in out and "PASSED test_a.py::test_same" in out
    assert "the argument config comes out differently" in out and out.count("warning: the argument") == 1


def test_a_client_keeps_an_argument_that_has_the_state_of_its_process(project):
    project.write("test_a.py", """
        import socket, types, uuid
        OWN = [types.SimpleNamespace(state=state) for state in (
            socket.gethostname(), uuid.uuid4(), time.time(), os.environ.get("ZOOBREAK_INSTANCE"), (os.getpid(), lambda: 0))]

        @pytest.mark.zoobreak(shrink=0)
        @pytest.mark.parametrize("host, name, born, index, process", [OWN])
        def test_own(host, name, born, index, process):
            zoobreak.always("they are its own", [host, name, born, index, process] == OWN)
    """)
    out = project.hunt(HOSTNAME=socket.gethostname()).stdout
    assert "PASSED test_a.py::test_own" in out and "each client has kept its own" in out and "argument host" not in out


def test_clients_get_the_options_that_decide_what_a_test_does(project):
    project.write("conftest.py", """
        def pytest_addoption(parser):
            parser.addoption("--runslow", action="store_true")
            parser.addoption("--timeout", type=int)
            group = parser.getgroup("mine")
            group.addoption("--mode")
            group.addoption("--data")
            group.addoption("--range", nargs=2, type=int)
            group.addoption("--shard", action="store_true")

        def pytest_collection_modifyitems(config, items):
            if config.getoption("--shard") and len(items) == 1:
                items.clear()
    """)
    project.write("test_a.py", """
        @pytest.mark.zoobreak(shrink=0)
        def test_options(request):
            names = "runslow timeout mode data range junitprefix file_or_dir".split()
            pytest.fail("got " + " ".join(str(request.config.getoption(name)) for name in names))

        def test_other():
            pass
    """)
    arguments = "--runslow test_a.py --data test_a.py --range -1 2 --junitprefix mine --timeout 7 --shard".split()
    out = project.hunt(*arguments, PYTEST_ADDOPTS="--mode=fast").stdout
    assert "got True 7 fast test_a.py [-1, 2] None ['test_a.py::test_options']" in out
    assert "1 failed, 1 passed" in out


def test_a_timeout_says_that_the_hunt_has_no_verdict(project):
    pytest.importorskip("pytest_timeout")
    project.write("test_a.py", "@pytest.mark.zoobreak(ensemble=False)\ndef test_it(): pass")
    out = project.pytest("-p", "pytest_timeout", "--timeout=2", "--zoobreak-for=1h").stdout
    assert "1 failed" in out and "The hunt has no verdict" in out and "_hunt.py" not in out
