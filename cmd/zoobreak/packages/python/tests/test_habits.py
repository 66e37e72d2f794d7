"""A service that falls silent is reported without any declaration."""
import pytest

SERVICE = """
    from kazoo.client import KazooClient

    def register(client):
        client.retry(client.create, "/members/m", ephemeral=True, sequence=True, makepath=True)

    @pytest.mark.zoobreak(clients=1, strict=2, shrink=0, finish=False)
    def test_it(zoobreak_client):
        client = KazooClient(os.environ["ZOOKEEPER"], timeout=4, command_retry={"max_tries": -1, "max_delay": 1})
        client.start(timeout=300)
        register(client)
        while zoobreak_client.running():
            time.sleep(1)
            if FIXED and not client.retry(client.get_children, "/members"):
                register(client)
        client.stop()
"""


def test_a_lost_registration_is_found_and_shown_as_fixed(project):
    pytest.importorskip("kazoo")
    project.write("test_a.py", "    FIXED = False" + SERVICE)
    broken = project.pytest("--zoobreak-seeds=6")
    assert broken.returncode == 1 and 'the habit "ephemeral /members/*" stopped' in broken.stdout
    project.write("test_a.py", "    FIXED = True" + SERVICE)
    fixed = project.pytest("--zoobreak-seeds=1")
    assert fixed.returncode == 0 and "1 saved plan" in fixed.stdout
