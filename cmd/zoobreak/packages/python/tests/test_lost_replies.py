"""The mode lost-replies, in tests that expect a ZooKeeper at its usual address."""
import re

ORDERS = """
    from kazoo.exceptions import NodeExistsError

    def place(zk):
        zk.retry(zk.create, "/orders/o", sequence=True)

    def place_once(zk):
        try:
            zk.retry(zk.create, "/orders/a")
        except NodeExistsError:
            pass

    def close(zk):
        try:
            zk.create("/orders", b"closed")
        except NodeExistsError:
            zk.set("/orders", b"closed")
"""

TESTS = """
    from kazoo.client import KazooClient
    import orders

    pytestmark = pytest.mark.zoobreak(ensemble=False, threads=False, faults="lost-replies", seeds=2, shrink=0)

    class Orders(unittest.TestCase):
        def setUp(self):
            self.zk = KazooClient("localhost:2181", command_retry={"max_tries": -1})
            self.zk.start()
            self.zk.create("/orders")
            orders.place(self.zk)

        def tearDown(self):
            orders.place(self.zk)

        def test_wrong(self):
            orders.place(self.zk)
            assert len(self.zk.get_children("/orders")) == 2

        def test_right(self):
            orders.place_once(self.zk)
            assert len(self.zk.get_children("/orders")) == 2
            orders.close(self.zk)

        def test_own_write(self):
            self.zk.create("/own")
"""


def hunt(project, *arguments, **env):
    return project.pytest("--zoobreak-workers=1", *arguments, ZOOBREAK_NO_NEIGHBORS="1", **env).stdout


def test_a_repeated_write_is_reported_and_accepted_by_its_function(project):
    project.write("orders.py", ORDERS)
    project.write("test_a.py", TESTS)
    out = hunt(project, "-k", "wrong")
    assert re.search(r"o0000000001: it takes effect, but the reply is lost.*\s+at orders.py:8 place < test_a.py:21", out)
    assert "then sends create /orders/o0000000002: ok" in out and "too strict" in out and '"lost-reply: place"' in out
    project.write("orders.py", "\n" + ORDERS)
    assert "at orders.py:9 place" in project.run(re.search("To reproduce: +(.*)", out)[1]).stdout
    assert "1 passed" in hunt(project, "-k", "wrong", "--zoobreak-seeds=1", ZOOBREAK_ACCEPT="lost-reply: place")


def test_a_pass_says_what_was_tried(project):
    project.write("orders.py", ORDERS)
    project.write("test_a.py", TESTS)
    out = hunt(project, "-k", "not wrong", ZOOBREAK_STRICT="1")
    assert "2 passed" in out and "tried 2 of 2 call sites" in out and "(lost-connection, as in seed 2)" in out
    assert "no reply was lost, because only the test itself" in out
