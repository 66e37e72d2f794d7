"""Only a property that has no place for state has its results reused."""
import pytest

SCRIPT = """
import json
from zoobreak._stateless import is_stateless
ROOTS, seen, last = ("/a", "/b"), [], 0
note = seen.append
def parse(node): return json.loads(node.data)
def remember(node): seen.append(node)
@always
def check(tree{}
def test_it(): print("stateless:", is_stateless(check))
"""


@pytest.mark.parametrize("rest, stateless", [
    ("): assert all(parse(tree.get(root)) for root in ROOTS)", True),
    ("): assert [remember(node) for node in tree.glob('/*')]", False),
    ("): note(1)", False),
    (", known=[]): known.append(1)", False),
    ("): global last; last = 1", False),
    ("): check.last = 1", False),
])
def test_which_properties_are_stateless(project, rest, stateless):
    project.write("test_a.py", SCRIPT.format(rest))
    assert f"stateless: {stateless}" in project.pytest("-s").stdout
