"""What projects have written for one release keeps its meaning in the next."""
import pytest

QUICK = "@pytest.mark.zoobreak(ensemble=False, expect=False, packages='')\ndef test_it(): pass"


def test_a_project_keeps_its_own_option_and_expects_nothing(project):
    project.write("conftest.py", """
        def pytest_addoption(parser):
            parser.addoption("--zoobreak-apache")
            parser.getgroup("zoobreak").addoption("--zoobreak-date", action="store_true")

        def pytest_report_header(config):
            return "own: {} {}".format(config.getoption("--zoobreak-apache"), config.getoption("--zoobreak-date"))
    """)
    project.write("test_a.py", QUICK)
    out = project.hunt("--zoobreak-apache=3.9", "--zoobreak-date").stdout
    assert "own: 3.9 True" in out and "1 passed" in out


def test_the_value_of_an_option_is_no_path(project):
    project.write("tests/conftest.py", "def pytest_addoption(parser): parser.addoption('--mine', action='store_true')")
    project.write("tests/test_a.py", "def test_it(pytestconfig): assert pytestconfig.getoption('--zoobreak-packages') == ['app']")
    project.write("app/__init__.py", "")
    assert "1 passed" in project.pytest("--zoobreak-packages", "app", "--mine").stdout


def test_a_conftest_can_load_the_plugin(project):
    project.write("conftest.py", "pytest_plugins = ['zoobreak.pytest_plugin']")
    project.write("test_a.py", "def test_it(pytestconfig): assert pytestconfig.getoption('--zoobreak-strict')")
    assert "1 passed" in project.pytest("--zoobreak-strict", PYTEST_PLUGINS="").stdout


@pytest.mark.parametrize("conftest", ["", "os.makedirs('results', exist_ok=True); open(os.devnull, 'w').close()"])
def test_a_client_gets_an_argument_that_is_computed_from_a_variable(project, conftest):
    project.write("conftest.py", conftest)
    project.write("test_a.py", """
        import uuid
        QUOTA, NAME = int(os.environ.get("QUOTA_KB", "1")) * 1024, uuid.uuid4()

        @pytest.mark.zoobreak(ensemble=False, shrink=0)
        @pytest.mark.parametrize("quota, name", [(QUOTA, NAME)], ids=["configured"])
        def test_it(quota, name):
            assert quota == 4096 and name == NAME
    """)
    assert "1 passed" in project.hunt(QUOTA_KB="4").stdout


@pytest.mark.parametrize("conftest", [
    "def pytest_configure(): shutil.rmtree('results'); os.mkdir('results')",
    "def pytest_configure(): open('results/log', 'w').close()",
    "def pytest_configure(): os.system(': > results/log')",
    "atexit.register(shutil.rmtree, 'results')",
])
def test_a_second_collection_changes_no_file(project, conftest):
    project.write("results/log", "")
    project.write("conftest.py", "import atexit, shutil\n" + conftest)
    project.write("test_a.py", """
        def test_writes(): print("kept", file=open("results/log", "a"), flush=True)

        @pytest.mark.zoobreak(ensemble=False)
        @pytest.mark.parametrize("name", ["QUOTA_KB"])
        def test_it(name): pass

        def test_reads(): assert open("results/log").read() == "kept\\n"
    """)
    assert "3 passed" in project.hunt(QUOTA_KB="4").stdout


def test_a_second_collection_keeps_the_log_file_of_pytest(project):
    project.write("pytest.ini", "[pytest]\nlog_file = tests.log")
    project.write("test_a.py", """
        import logging

        def test_writes(): logging.warning("kept")

        @pytest.mark.zoobreak(ensemble=False)
        @pytest.mark.parametrize("name", ["QUOTA_KB"])
        def test_it(name): pass

        def test_reads(): assert "kept" in open("tests.log").read()
    """)
    assert "3 passed" in project.hunt(QUOTA_KB="4").stdout


def test_the_hooks_of_a_session_run_once(project):
    project.write("conftest.py", "def pytest_sessionfinish(): print('finished', file=open('sessions', 'a'))")
    project.write("test_a.py", """
        @pytest.mark.zoobreak(ensemble=False)
        @pytest.mark.parametrize("name", ["QUOTA_KB"])
        def test_it(name): pass
    """)
    assert "1 passed" in project.hunt(QUOTA_KB="4").stdout
    assert (project.path / "sessions").read_text() == "finished\n"


def test_a_test_with_two_failures_also_has_the_signature_of_its_teardown(project):
    project.write("test_a.py", """
        @pytest.fixture
        def checked():
            yield
            assert not os.sep

        @pytest.mark.parametrize("cause", [
            pytest.param(cause, id=str(i), marks=pytest.mark.zoobreak(expect=f"process-crash: the test test_it[{i}] fails; {cause}"))
            for i, cause in enumerate(["assert not os.sep", "KeyError", "OSError"])])
        def test_it(checked, cause):
            zoobreak.reachable("it begins")
            raise KeyError()
    """)
    out = project.hunt("--zoobreak-shrink=0").stdout
    assert "1 failed, 2 passed" in out and "FAILED test_a.py::test_it[2]" in out


def test_an_ordered_test_runs_alone_if_its_set_up_needs_that(project):
    project.write("test_a.py", """
        import socket
        pytestmark = pytest.mark.zoobreak(ensemble=False)
        SERVERS = []

        @pytest.fixture
        def server(): SERVERS.append(socket.create_server(("127.0.0.1", 7000)))

        def test_first(server): pass

        @pytest.mark.order(2)
        def test_second(server): pass
    """)
    project.write("test_0.py", "@pytest.mark.order(1)\ndef test_elsewhere(): pass")
    out = project.hunt().stdout
    assert "3 passed" in out and "test_second ran alone in spite of its order" in out
    assert "test_second has an order, but" in out and "test_0.py::test_elsewhere does not run before it" in out
