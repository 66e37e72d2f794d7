"""A hunt that is stopped after a finding still shows it."""
import pytest

STOPS_AT_THE_FINDING = """
    from zoobreak import pytest_plugin
    show = pytest_plugin.show_progress

    def show_and_stop(item, text):
        show(item, text)
        if "its report so far" in text:
            raise {}

    pytest_plugin.show_progress = show_and_stop
"""


@pytest.mark.parametrize("exception, code", [("pytest.fail.Exception('Timeout')", 1), ("KeyboardInterrupt", 2)])
def test_the_finding_is_reported(project, exception, code):
    project.write("conftest.py", STOPS_AT_THE_FINDING.format(exception))
    project.write("test_a.py", "import random\n@pytest.mark.zoobreak(ensemble=False)\n"
                  "def test_it(): assert random.SystemRandom().random() > 0.25")
    done = project.pytest("--zoobreak-for=5m", "--zoobreak-workers=1")
    assert done.returncode == code and "fails at test_a.py:" in done.stdout and "best plan so far" in done.stdout
