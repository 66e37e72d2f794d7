"""Each property is judged, or named in a warning."""
import sys

import pytest

MARKED = "@pytest.mark.zoobreak\ndef test_it(): pass\n"


def always(name):
    return f"@always\ndef {name}(tree): pass\n"


def warnings_of(project, *arguments):
    out = project.pytest("-k", "nothing", *arguments).stdout
    return [line.removeprefix("warning: ") for line in out.splitlines() if line.startswith("warning: ")]


def test_properties_that_no_test_has_are_named(project):
    project.write("conftest.py", "pytest_plugins = ['shared']\n" + always("above"))
    project.write("shared.py", always("of_a_plugin"))
    project.write("test_a.py", always("twice") + always("twice") + MARKED)
    project.write("test_b.py", always("unmarked") + "def test_plain(): pass")
    plugin, shadowed, unmarked = warnings_of(project)
    assert "of_a_plugin (shared.py:4)" in plugin and "twice (test_a.py:4)" in shadowed
    assert unmarked.startswith("nothing checks the property unmarked: no test of ")
    assert unmarked.endswith("test_b.py is marked zoobreak (property-untested)")
    assert warnings_of(project, "test_b.py::test_plain") == []


def test_a_shadowed_property_leaves_the_tests_of_its_file_without_a_verdict(project):
    project.write("test_a.py", always("twice") + always("twice") + MARKED)
    project.write("test_b.py", MARKED)
    out = project.hunt().stdout
    assert "1 failed, 1 passed" in out and "no verdict: nothing checks the property twice" in out


def test_plans_that_no_test_runs_are_named(project):
    project.write("test_a.py", MARKED)
    project.write("test_b.py", MARKED)
    for folder in "test_a/test_it", "test_a/test_old", "test_b/test_it", "test_gone/test_it":
        project.write(f"zoobreak-plans/{folder}/plan.json", "{}")
    old, gone = warnings_of(project, "test_a.py")
    assert "zoobreak-plans/test_a/test_old;" in old and "zoobreak-plans/test_gone/test_it;" in gone


def test_the_warnings_of_workers_are_shown_once(project):
    pytest.importorskip("xdist")
    project.write("test_a.py", always("unmarked") + "def test_plain(): pass")
    assert len(warnings_of(project, "-p", "xdist", "-n2")) == 1


def test_a_property_that_a_running_test_defines_is_named(project):
    assert "nothing checks the property late" in project.client("def test_it():\n @always\n def late(tree): pass")[1]


def test_the_checker_has_all_properties_with_the_variables_and_parameters(project):
    project.write("conftest.py", always("same") + always("above") + always("chosen"))
    project.write("test_other.py", "from conftest import chosen")
    project.write("sub/test_a.py", always("same") + """
SHARDS = os.environ.get("SHARDS")

@pytest.mark.parametrize("n", [3])
class TestIt:
    @always
    def same(self, tree, n):
        assert (SHARDS, n) == ("8", 3)

    @pytest.mark.zoobreak(env={"SHARDS": 8}, shrink=0)
    def test_it(self, n):
        zoobreak.always("it runs", True)
""")
    done = project.hunt("sub")
    assert done.returncode == 0
    for name in "same", "test_a.same", "../conftest.same", "above":
        assert f'always "{name}"' in done.stdout
    assert 'always "chosen"' not in done.stdout and "the property chosen is not checked here" in done.stdout


def test_a_condition_is_not_broken_by_the_end_of_its_clients(project):
    pytest.importorskip("kazoo")
    project.write("test_a.py", """
        from kazoo.client import KazooClient
        pytestmark = pytest.mark.zoobreak(shrink=0)

        @eventually
        def there_is_a_master(tree):
            assert tree.get("/master")

        @pytest.fixture
        def zk():
            zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4)
            zk.start()
            zk.create("/master", ephemeral=True)
            yield zk
            zk.stop()

        def test_finishes(zk):
            time.sleep(15)

        def test_awaits_the_end(zk, zoobreak_client):
            zoobreak_client.await_end()
            zoobreak.always("it is still the master", zk.exists("/master"))

        def test_resigns(zk):
            zk.delete("/master")
            time.sleep(30)
    """)
    out = project.hunt().stdout
    assert "FAILED test_a.py::test_resigns" in out and "1 failed, 2 passed" in out
    assert out.count('Checked: "there_is_a_master"') == 2


def test_a_long_list_is_read_in_one_request(project):
    project.write("checker.py", """
    @always
    def follows(tree):
        tree.children("/")
        tree.get("/" + "".join(node.text for node in tree.children("/t")[:7]))

    zoobreak.properties.serve()
    """)
    single, peeked = "= true s 0 % 0", "=" + "".join(f" true {i} 0 % 0" for i in range(6))
    paths = "=" + "".join(f" /t/{i}" for i in range(9))
    project.write("heard", "\n".join(["check follows", "= /t", paths, *[single] * 4, peeked, "=", single, single, ""]))
    project.run([sys.executable, "checker.py"], ZOOBREAK_CHECKER_IN="heard", ZOOBREAK_CHECKER_OUT="said")
    assert (project.path / "said").read_text().splitlines()[-5:] == ["peek 1 9", "read 5 6", "node now /t/6", "node now /ssss45s", "ok"]
