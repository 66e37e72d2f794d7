"""What is judged, and what is said, does not depend on whether the other nodes hold still."""
import pytest

CLIENT = """
    from kazoo.client import KazooClient

    def connected():
        client = KazooClient(os.environ["ZOOKEEPER"], timeout=4)
        client.start(timeout=300)
        return client
"""

FLAG = CLIENT + """
    @always
    def the_flag_stays(tree):
        assert all(after.exists for _, after in tree.changes("/flag"))

    @pytest.mark.zoobreak(clients=1)
    def test_it():
        client = connected()
        client.create("/other")
        if os.urandom(1)[0] < 256 * CHANCE:  # the runs of a snapshot share the state of module random
            client.create("/flag")
        client.stop()
"""

CACHE = CLIENT + """
    @pytest.mark.zoobreak(clients=1, strict=2, shrink=0, finish=False)
    def test_it(zoobreak_client):
        client, seen = connected(), set()
        client.create("/jobs/first", makepath=True)
        seen.update(client.get_children("/jobs"))
        client.delete("/jobs/first")
        while zoobreak_client.running():
            job = client.create("/jobs/job-", sequence=True)
            seen = set(client.get_children("/jobs")) | (seen & GHOSTS)
            zoobreak.children("/jobs", sorted(seen))
            time.sleep(0.5)
            client.delete(job)
        client.stop()
"""


@pytest.mark.parametrize("chance, warns", [(0.5, False), (0, True)])
def test_only_a_node_of_no_run_is_said_never_to_exist(project, chance, warns):
    pytest.importorskip("kazoo")
    project.write("test_a.py", f"    CHANCE = {chance}" + FLAG)
    done = project.hunt("--zoobreak-seeds=8")
    assert done.returncode == 0 and ("/flag, which never existed" in done.stdout) == warns


@pytest.mark.parametrize("ghosts, fails", [({"first"}, True), (set(), False)])
def test_a_ghost_is_found_among_children_that_keep_changing(project, ghosts, fails):
    pytest.importorskip("kazoo")
    project.write("test_a.py", f"    GHOSTS = {ghosts}" + CACHE)
    done = project.hunt()
    assert done.returncode == fails and ("view-converges" in done.stdout) == fails
