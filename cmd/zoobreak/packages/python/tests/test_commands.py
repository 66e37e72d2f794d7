"""What the plugin asks of zoobreak, and the commands that it prints."""
import os
import re
import sys

import pytest

BROKEN = """
from kazoo.client import KazooClient

@always
def nothing_is_forbidden(tree):
    assert not tree.get("/forbidden")

@pytest.mark.slow
@pytest.mark.skipif("SLOW" not in os.environ, reason="slow")
@pytest.mark.parametrize("name", ["it's $a b"])
@pytest.mark.zoobreak(shrink=0)
def test_it(name, request):
    zk = KazooClient(os.environ["ZOOKEEPER"])
    zk.start()
    zk.create(request.config.getoption("--node"))
"""


@pytest.mark.parametrize("cwd, arguments", [
    ("app/tests", ["-c", "../ci.ini", "."]),
    ("elsewhere", ["-c", "../app/ci.ini", "../app/tests"]),
])
def test_the_printed_command_reproduces(project, cwd, arguments):
    pytest.importorskip("kazoo")
    project.write("app/ci.ini", "[pytest]\naddopts = --strict-markers -m 'not slow'\nmarkers = slow\npythonpath = src")
    project.write("app/src/library.py", "")
    project.write("app/tests/conftest.py", "import library\ndef pytest_addoption(parser): parser.addoption('--node')")
    project.write("app/tests/test_a.py", BROKEN)
    project.write("elsewhere/empty.txt", "")
    first = project.hunt(*arguments, "-m", "slow", "--node=/forbidden", cwd=cwd, SLOW="1")
    assert re.search(r"sends create.* /forbidden.* test_a\.py:18 ", first.stdout), "the step has the line of its call"
    command, = re.findall(r"To reproduce: +(.*)", first.stdout)
    again = project.run(command, cwd=cwd)
    assert again.returncode == 1 and '"nothing_is_forbidden" does not hold' in again.stdout


@pytest.fixture
def flags_of(project):
    """Returns the arguments that a stand-in for zoobreak gets for a marker."""
    project.write("conftest.py", "import zoobreak._hunt\nzoobreak._hunt.binary = lambda: os.path.abspath('recorder')")
    project.write("recorder", f"""\
        #!{sys.executable}
        import json, sys
        open("arguments", "w").write("\\n".join(sys.argv))
        print(json.dumps(dict(type="result", verdict="pass", headline="", report="", runs=1)))
    """)
    os.chmod(project.path / "recorder", 0o755)

    def run(marker, *options, fixtures=""):
        project.write("test_a.py", f"@pytest.mark.zoobreak({marker})\ndef test_it({fixtures}): pass")
        assert project.pytest(*options).returncode == 0
        return set((project.path / "arguments").read_text().splitlines())

    return run


def test_only_what_the_user_has_set_is_passed_on(project, flags_of):
    usual = flags_of("")
    assert {"--framework=pytest", "--test-name=test_a.py::test_it"} <= usual
    assert flags_of("", fixtures="zoobreak_client") - usual == {"--finish=false"}
    assert flags_of("min_session='2s', max_session='9s'") - usual == {"--set=min-session=2s", "--set=max-session=9s"}
    assert flags_of("thorough=True, longest_outage='30s'") - usual == {"--with=thorough", "--set=longest-outage=30s"}
    assert flags_of("", "--zoobreak-thorough") - usual == {"--set=thorough=True"}
    project.write("db.yaml", "")
    assert flags_of("packages=['a', 'b'], servers='db.yaml'") - usual == {"--set=packages=a", "--set=packages=b", "--servers=db.yaml"}


def test_acceptances_and_variables_of_several_markers_add_up(flags_of):
    outer = "accept='HERD', env={'A': '1', 'B': '1'}, seeds=3"
    inner = "accept={'ME-belief': 'it is fenced'}, env={'B': '2'}, seeds=4"
    flags = flags_of(f"{inner})\n@pytest.mark.zoobreak({outer}") - flags_of("")
    assert flags == {"--set=accept=HERD", "--set=accept=ME-belief", "--env=A=1", "--env=B=2", "--set=seeds=4"}


@pytest.mark.parametrize("source, says", [
    ("@pytest.mark.zoobreak(seed=1)\ndef test_it(): pass", "has no argument 'seed'; did you mean seeds?"),
    ("@pytest.mark.zoobreak(finish=True)\ndef test_it(zoobreak_client): pass", "cannot have finish=True"),
    ("def test_it(zoobreak_client): pass", "exists only in a test that is marked"),
])
def test_a_mistake_is_an_error(project, source, says):
    project.write("test_a.py", source)
    out = project.pytest().stdout
    assert says in out and "1 error" in out


def test_a_real_run_has_real_effects_and_never_passes(project):
    project.write("test_a.py", """
        @pytest.mark.zoobreak(env={"WRONG": None})
        def test_it():
            zoobreak.reachable("it runs")
            open("effect", "w").close()
            assert not os.environ["WRONG"]
    """)
    assert "1 skipped" in project.pytest("--zoobreak-real", WRONG="").stdout
    assert (project.path / "effect").exists()
    assert "failed in 1 of 1 run on real processes" in project.pytest("--zoobreak-real", WRONG="1").stdout
