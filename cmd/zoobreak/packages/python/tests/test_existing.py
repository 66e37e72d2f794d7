"""Tests that were not written for zoobreak run with ensemble=False."""
import re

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
