"""The puppet as a test of pytest."""
import pytest

import puppet
import zoobreak
from puppet import SCRIPT
from zoobreak import properties

OPTIONS = {
    "clients": SCRIPT["Clients"],
    "faults": ",".join(SCRIPT["With"] or []),
    "longest_outage": SCRIPT["LongestOutage"] and f"{SCRIPT['LongestOutage']}s",
    "accept": ["allowed"] * SCRIPT["AcceptsInvariant"] + ["ME-belief [limitation]"] * (SCRIPT["Work"] == "lock"),
}
pytestmark = pytest.mark.zoobreak(env={"PUPPET": None, "PUPPET_TRUTH": None}, **{k: v for k, v in OPTIONS.items() if v})

if SCRIPT["Invariant"]:
    allowed = properties.always(puppet.allowed)

if SCRIPT["Ending"] in ("closes", "leaves-open"):
    def test_with_the_fixture(zoobreak_client: zoobreak.Client) -> None:
        puppet.Puppet(zoobreak_client.running).act()
else:
    @pytest.mark.zoobreak(finish=SCRIPT["Ending"] == "early")
    def test_as_a_program() -> None:
        puppet.main()
