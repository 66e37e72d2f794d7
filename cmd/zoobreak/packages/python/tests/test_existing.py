"""Tests that were not written for zoobreak run with ensemble=False."""
import re

import pytest

RACE = """
    pytestmark = pytest.mark.zoobreak(ensemble=False, seeds={seeds})

    def test_result():
        asked, results = threading.Event(), []
        worker = threading.Thread(target=lambda: asked.wait() and results.append(1))
        worker.start()
        time.sleep(0.1)
        asked.set()
        {wait}
        assert results == [1]
"""


def test_a_slow_thread_shows_a_race_and_its_fix_passes(project):
    project.write("test_a.py", RACE.format(seeds=40, wait="time.sleep(0.002)"))
    assert project.hunt().returncode == 0
    out = project.pytest(ZOOBREAK_NO_NEIGHBORS="1").stdout
    assert "assert [] == [1]" in out and "slowthread" in next(project.path.glob("zoobreak-plans/*/*/*.json")).read_text()
    assert project.run(re.search("To reproduce: +(.*)", out)[1]).returncode == 1
    project.write("test_a.py", RACE.format(seeds=5, wait="worker.join()"))
    assert "1 passed" in project.pytest("--zoobreak-workers=1", ZOOBREAK_NO_NEIGHBORS="1").stdout


def test_each_test_keeps_its_verdict_and_has_its_own_time(project):
    project.write("test_a.py", """
        pytestmark = pytest.mark.zoobreak(ensemble=False, seeds=1, shrink=0)

        def test_plain(): assert "ZOOKEEPER" not in os.environ
        def test_wrong(): assert 1 == 2
        def test_skips(): pytest.skip("no database")
        def test_stuck(): time.sleep(400)

        @pytest.mark.zoobreak(time_limit="10m")
        def test_slow(): time.sleep(400)
    """)
    out = project.pytest().stdout
    assert re.findall(r"^(PASSED|FAILED) test_a.py::test_(\w+)", out, re.MULTILINE) == [
        ("PASSED", "plain"), ("PASSED", "slow"), ("FAILED", "wrong"), ("FAILED", "stuck")]
    assert "1 skipped" in out and "no database" in out and "the setting time-limit" in out
    assert "fails without any fault or delay" in out and "[bug]" not in out and not list(project.path.glob("zoobreak-plans/*/*/*.json"))


def verdicts(output):
    return sorted(re.findall(r"^(PASSED|FAILED|XFAIL|XPASS|ERROR) test_a.py::([\w:]+)", output, re.MULTILINE))


def test_order_and_expected_failures_are_as_in_plain_pytest(project):
    tests = """
        calls = []

        @pytest.fixture(scope="module")
        def complete():
            yield
            assert calls == [1, 2]

        def test_first(complete): calls.append(1)

        @pytest.mark.order(2)
        def test_disturbed(): assert not calls

        def test_second(): calls.append(calls[0] + 1)

        @pytest.mark.xfail(raises=KeyError)
        def test_known(): raise KeyError()
    """
    project.write("test_a.py", tests)
    native = verdicts(project.pytest().stdout)
    project.write("test_a.py", tests + "\n        pytestmark = pytest.mark.zoobreak(ensemble=False)")
    assert len(native) == 4 and verdicts(project.hunt().stdout) == native


@pytest.mark.parametrize("body, expected", [
    ("pytest.xfail('known')", True),
    ("request.applymarker(pytest.mark.xfail); assert False", True),
    ("request.applymarker(pytest.mark.xfail(raises=KeyError)); assert False", False),
    ("request.applymarker(pytest.mark.xfail(strict=True))", False),
])
def test_a_failure_may_become_expected_while_the_test_runs(project, body, expected):
    code, lines = project.client(f"@pytest.mark.zoobreak(ensemble=False)\ndef test_it(request): {body}")
    assert (code == 0, "fails as expected" in lines, "test-failed" not in lines) == (expected,) * 3


@pytest.mark.parametrize("rule, fails", [("ignore:Exception in thread", False), ("ignore:something else", True), ("ignore", True)])
def test_a_filter_can_excuse_a_thread_by_its_message(project, rule, fails):
    _, lines = project.client(f"""
        @pytest.mark.filterwarnings("{rule}")
        @pytest.mark.zoobreak(ensemble=False)
        def test_it():
            def check(): assert False
            thread = threading.Thread(target=check)
            thread.start()
            thread.join()
    """)
    assert ("test-failed" in lines) == fails
