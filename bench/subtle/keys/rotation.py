"""Servers that sign and verify tokens with keys that rotate. MISTAKE switches on one of MISTAKES.

A key is staged in /ring, becomes active once every member holds it, and replaces the old one once every member signs with it.
A secret is never written together with another node, as if /secrets were a store of its own. The first server also rotates.
"""
from __future__ import annotations

import contextlib
import functools
import hashlib
import json
import os
import threading
import time
from collections.abc import Callable
from dataclasses import dataclass, field

from kazoo.client import KazooClient
from kazoo.exceptions import BadVersionError, ConnectionLoss, NodeExistsError, NoNodeError, RolledBackError, SessionExpiredError
from kazoo.retry import KazooRetry

MISTAKES = {
    "keys-joins-unchecked": "a server joins with the keys that it has loaded, and does not check that the ring is still the same",
    "keys-adopts-old-member": "a server that restarts takes the member node of its previous life for its own",
    "keys-report-assumed": "a report is remembered as sent before it is",
    "keys-existing-secret-is-mine": "a secret that exists is taken for the result of this attempt's own retry",
    "keys-commit-unchecked": "kazoo returns the errors of a transaction, and the retirement of a key does not look at them",
    "keys-leaver-ends-poll": "one handler surrounds the poll of all members, so those after one that has left are not asked",
}
MISTAKE = os.environ.get("MISTAKE", "")
assert MISTAKE in ("", *MISTAKES), f"there is no mistake {MISTAKE}"

SESSION = 4  # seconds
RETRY_PAUSE = 0.1
ROTATE_EVERY = 2.5
LAST_KEY = 3


@dataclass
class Ring:
    active: int = 0
    fingerprints: dict[int, str] = field(default_factory=dict)

    @staticmethod
    def parse(data: bytes) -> Ring:
        active, fingerprints = json.loads(data or b"[0, []]")
        return Ring(active, dict(fingerprints))

    def encode(self) -> bytes:
        return json.dumps([self.active, list(self.fingerprints.items())]).encode()


@dataclass
class Report:
    """The data of a member's node."""
    signs: int
    holds: list[int]

    @staticmethod
    def parse(data: bytes) -> Report:
        return Report(*json.loads(data))

    def encode(self) -> bytes:
        return json.dumps([self.signs, self.holds]).encode()


def fingerprint(secret: bytes) -> str:
    return hashlib.sha256(secret).hexdigest()[:8]


def raise_refusal(results: list[object]) -> None:
    for result in results:
        if isinstance(result, Exception) and not isinstance(result, RolledBackError):
            raise result


class Server:
    def __init__(self, servers: str, index: int) -> None:
        self.zk = KazooClient(servers, timeout=SESSION, connection_retry=KazooRetry(max_tries=-1, max_delay=2))
        self.member = f"/members/{index}"
        self.rotator = Rotator(self) if index == 1 else None
        self.changed = threading.Event()
        self.secrets: dict[int, bytes] = {}
        self.joined_in: int | None = None  # a session
        self.reported: Report | None = None

    def run(self) -> None:
        self.zk.add_listener(self.wake)
        self.zk.start_async().wait()
        for path in "/ring", "/secrets", "/members":
            self.insist(functools.partial(self.zk.ensure_path, path))
        while True:
            self.changed.clear()
            try:
                self.changed.wait(self.round())
            except (ConnectionLoss, SessionExpiredError, BadVersionError, NoNodeError, NodeExistsError):
                time.sleep(RETRY_PAUSE)

    def wake(self, _: object) -> None:
        self.changed.set()

    def insist(self, request: Callable[[], object]) -> None:
        """Repeats a request until it is answered, even in another session."""
        while True:
            try:
                request()
                return
            except (ConnectionLoss, SessionExpiredError):
                time.sleep(RETRY_PAUSE)

    def round(self) -> float | None:
        """Returns the seconds until the next round is due, if one is."""
        data, stat = self.zk.get("/ring", watch=self.wake)
        ring = Ring.parse(data)
        self.secrets = {key: self.secrets.get(key) or self.zk.get(f"/secrets/{key}")[0] for key in ring.fingerprints}
        report = Report(ring.active, sorted(self.secrets))
        if not self.join(report, stat.version):
            return None
        self.send(report)
        return self.rotator.step(ring, stat.version) if self.rotator else None

    def join(self, report: Report, ring_version: int) -> bool:
        """Reports whether this server is a member. The rotator does not wait for one that is not, so the ring may have moved on."""
        session: int = (self.zk.client_id or (0,))[0]
        if session == self.joined_in:
            return True
        stat = self.zk.exists(self.member, watch=self.wake)
        if stat is None:
            transaction = self.zk.transaction()
            if MISTAKE != "keys-joins-unchecked":
                transaction.check("/ring", ring_version)
            transaction.create(self.member, report.encode(), ephemeral=True)
            raise_refusal(transaction.commit())
        elif stat.ephemeralOwner == session or MISTAKE == "keys-adopts-old-member":
            self.joined_in, self.reported = session, None
        return session == self.joined_in

    def send(self, report: Report) -> None:
        if report == self.reported:
            return
        if MISTAKE == "keys-report-assumed":
            self.reported = report
        self.zk.set(self.member, report.encode())
        self.reported = report


class Rotator:
    def __init__(self, server: Server) -> None:
        self.server, self.zk = server, server.zk
        self.next = time.monotonic() + ROTATE_EVERY / 2

    def step(self, ring: Ring, version: int) -> float | None:
        newest = max(ring.fingerprints, default=0)
        if newest != ring.active:
            if self.all_members(lambda report: newest in report.holds):
                raise_refusal(self.publish(Ring(newest, ring.fingerprints), version))
        elif len(ring.fingerprints) > 1:
            if self.all_members(lambda report: report.signs == newest):
                self.retire(ring, version)
        else:
            self.destroy_before(newest)
            if newest < LAST_KEY and time.monotonic() < self.next:
                return self.next - time.monotonic()
            if newest < LAST_KEY:
                self.stage(ring, version)
        return None

    def all_members(self, agrees: Callable[[Report], bool]) -> bool:
        for name in sorted(self.zk.get_children("/members", watch=self.server.wake)):
            try:
                if not agrees(Report.parse(self.zk.get(f"/members/{name}", watch=self.server.wake)[0])):
                    return False
            except NoNodeError:
                if MISTAKE == "keys-leaver-ends-poll":
                    break
        return True

    def stage(self, ring: Ring, version: int) -> None:
        key, secret = ring.active + 1, os.urandom(16).hex().encode()
        try:
            self.server.insist(lambda: self.zk.create(f"/secrets/{key}", secret))
        except NodeExistsError:
            if MISTAKE != "keys-existing-secret-is-mine":
                secret = self.zk.get(f"/secrets/{key}")[0]
        raise_refusal(self.publish(Ring(ring.active, {**ring.fingerprints, key: fingerprint(secret)}), version))
        self.next = time.monotonic() + ROTATE_EVERY

    def retire(self, ring: Ring, version: int) -> None:
        results = self.publish(Ring(ring.active, {ring.active: ring.fingerprints[ring.active]}), version)
        if MISTAKE != "keys-commit-unchecked":
            raise_refusal(results)
        self.destroy_before(ring.active)

    def destroy_before(self, key: int) -> None:
        for name in self.zk.get_children("/secrets"):
            if int(name) < key:
                with contextlib.suppress(NoNodeError):
                    self.zk.delete(f"/secrets/{name}")

    def publish(self, ring: Ring, version: int) -> list[object]:
        """Returns the results of the transaction. Only a member may change the ring."""
        results: list[object] = []

        def attempt() -> None:
            transaction = self.zk.transaction()
            transaction.check(self.server.member, -1)
            transaction.set_data("/ring", ring.encode(), version)
            results.extend(transaction.commit())

        self.server.insist(attempt)
        return results


if __name__ == "__main__":
    Server(os.environ["ZOOKEEPER"], int(os.environ["ZOOBREAK_INSTANCE"])).run()
