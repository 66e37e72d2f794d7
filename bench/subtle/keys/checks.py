"""The properties of rotation.py, as a checker of zoobreak."""
from zoobreak.properties import Tree, always, eventually, serve

from rotation import LAST_KEY, Report, Ring, fingerprint


@always
def every_member_can_verify_every_token(tree: Tree) -> None:
    ring = Ring.parse(tree.get("/ring").data)
    for member in tree.children("/members"):
        report = Report.parse(member.data)
        assert ring.active in (0, *report.holds), f"member {member.name} lacks the active key"
        assert report.signs in (0, *ring.fingerprints), f"member {member.name} signs with a retired key"


@always
def every_key_has_its_secret(tree: Tree) -> None:
    for key, expected in Ring.parse(tree.get("/ring").data).fingerprints.items():
        assert fingerprint(tree.get(f"/secrets/{key}").data) == expected, f"the secret of key {key} is missing or wrong"


@eventually
def all_servers_use_the_last_key(tree: Tree) -> None:
    assert [Report.parse(member.data) for member in tree.children("/members")] == [Report(LAST_KEY, [LAST_KEY])] * 3


if __name__ == "__main__":
    serve()
