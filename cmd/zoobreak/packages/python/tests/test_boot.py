"""A restart imports kazoo before its snapshot only if the user's code cannot tell."""
import sys

import pytest

pytest.importorskip("kazoo")


@pytest.mark.parametrize("test, service, is_early", [
    ("import os, service", '"""A service."""\nimport json\nfrom kazoo.client import KazooClient\n', True),
    ("import os, service", "import logging\nlogging.basicConfig()\nimport kazoo.client\n", False),
    ("print()\nimport service", "import kazoo.client\n", False),
    ("import service", "", False),
])
def test_kazoo_is_imported_early_only_if_no_statement_comes_first(project, test, service, is_early):
    (project.path / "service.py").write_text(service)
    (project.path / "test_a.py").write_text(test + "\ndef test_it(): pass\n")
    (project.path / "watcher.py").write_text("import sys\nclass Watcher:\n    def pytest_collection(self):\n"
                                             "        print('\\nearly', 'kazoo.client' in sys.modules)\n")
    program = "import pytest, watcher; pytest.main(['-s', '--zoobreak-inner', 'test_a.py::test_it'], [watcher.Watcher()])"
    done = project.run([sys.executable, "-c", program], ZOOBREAK_INSTANCE="1", ZOOBREAK_BOOT="1")
    assert f"early {is_early}" in done.stdout and "1 passed" in done.stdout
