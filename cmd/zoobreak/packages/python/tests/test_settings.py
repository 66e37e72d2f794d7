"""A setting that pytest itself would drop, or refuse without a hint."""
import pytest


@pytest.mark.parametrize("ini, arguments, message", [
    ("", ["--zoobreak-withh=kills"], "there is no option --zoobreak-withh; did you mean --zoobreak-with?"),
    ("addopts = --zoobreak-no_faults", [], "did you mean --zoobreak-no-faults?"),
    ("zoobreak_strict = 2", [], "there is no key zoobreak_strict; add --zoobreak-strict to addopts"),
])
def test_a_name_that_is_close_to_a_setting_is_an_error(project, ini, arguments, message):
    project.write("pytest.ini", "[pytest]\n" + ini)
    project.write("test_a.py", "def test_it(): pass")
    done = project.pytest(*arguments)
    assert done.returncode == pytest.ExitCode.USAGE_ERROR and message in done.stdout


def test_a_project_keeps_its_own_names(project):
    project.write("conftest.py", """
        def pytest_addoption(parser):
            parser.addini("zoobreak_seeds", "ours")
            parser.addoption("--zoobreak-seed")
    """)
    project.write("pytest.ini", "[pytest]\nzoobreak_seeds = 2\nzoobreak_url = x")
    project.write("test_a.py", "def test_it(): pass")
    assert "1 passed" in project.pytest("--zoobreak-seed=1", "--zoobreak-strict=2").stdout
