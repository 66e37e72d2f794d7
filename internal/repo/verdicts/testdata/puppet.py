"""The puppet as a process on kazoo. The type Script in Go describes its settings."""
from __future__ import annotations

import asyncio
import json
import os
import signal
import sys
import threading
import time
from collections.abc import Callable
from contextlib import nullcontext, suppress

from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss, KazooException, NodeExistsError, NoNodeError
from kazoo.handlers.threading import KazooTimeoutError

import zoobreak
from zoobreak import properties

SCRIPT = json.loads(os.environ["PUPPET"])
PATIENCE = SCRIPT["Session"] + 3
STAMPS = 61
REQUEST_GAP = 0.05
SILENCES = ("loop-ends", "never-returns", "quits", "starves", "ghost", "falls-silent")
TROUBLE = (KazooException, KazooTimeoutError)


def report(event: str) -> None:
    with open(os.path.join(os.environ["PUPPET_TRUTH"], event + ".event"), "rb") as file:
        file.read()


def allowed(tree: properties.Tree) -> None:
    assert not tree.get("/forbidden").exists, "the forbidden node exists"


def check(message: str) -> None:
    assert not message, message


def crash() -> None:
    raise RuntimeError("the books do not balance")


def fail_in_thread() -> None:
    thread = threading.Thread(target=check, args=["the audit has failed"])
    thread.start()
    thread.join()


async def refresh() -> None:
    raise LookupError("the refresh has died")


async def forget_task() -> None:
    asyncio.create_task(refresh())
    await asyncio.sleep(0)


def hang_in_attempt() -> None:
    with zoobreak.attempt("chore"):
        threading.Event().wait()


TOTALS: dict[str, int] = {}
INSTANT_MISDEEDS: dict[str, Callable[[], object]] = {
    "assertion": lambda: check("the total is wrong"),
    "crash": crash,
    "mistake": lambda: TOTALS["a"],
    "declared": lambda: zoobreak.fail("the receipt is wrong"),
    "thread": fail_in_thread,
    "task": lambda: asyncio.run(forget_task()),
    "abort": os.abort,
}


class Puppet:
    def __init__(self, running: Callable[[], bool]) -> None:
        self.running, self.index = running, int(os.environ["ZOOBREAK_INSTANCE"])
        self.born = self.heard = time.monotonic()
        self.round = self.turns_since_outage = self.chores = self.turns = 0
        self.peer_left = self.gave_up = False
        self.undone_since: float | None = None
        self.reached: set[str] = set()
        self.silence = self.kept = ""
        self.silent_since = self.chore_due = self.move_due = self.backoff = 0.0
        self.served = self.refused = self.waiting = False
        self.pulse: bytes | None = None
        self.spent: set[str] = set()
        self.connect()

    def connect(self) -> None:
        self.opened = time.monotonic()
        self.zk = KazooClient(os.environ["ZOOKEEPER"], timeout=SCRIPT["Session"], connection_retry={"max_tries": -1, "max_delay": 2})
        self.zk.start_async().wait(1)

    def close(self) -> None:
        with suppress(*TROUBLE):
            self.zk.stop()
            self.zk.close()

    def is_done(self) -> bool:
        return bool(self.round >= SCRIPT["Rounds"])

    def act(self) -> None:
        if SCRIPT["Condition"]:
            zoobreak.eventually("done", False)
        if SCRIPT["Work"] == "register" or SCRIPT["Work"] == "admitted" and self.index > 1:
            zoobreak.registered(f"/members/{self.index}")
        if SCRIPT["Work"] == "roster":
            zoobreak.children("/seats", [])
        while self.running() and not (SCRIPT["Ending"] == "early" and self.is_done()):
            error = self.turn()
            if error is None:
                self.succeeded()
            else:
                self.failed(error)
            if self.gave_up and SCRIPT["GivesUp"] == "returns":
                break
            if self.silence == "quits" and self.running():
                self.close()  # a puppet that is killed here has not returned, and starts again
                report("done-quits")
                return
            if error:
                self.refuse(error)
            time.sleep(2 if self.is_done() or error else 1)
        self.end()

    def turn(self) -> Exception | None:
        """Replaces a silent client, because the library does not survive a loss of data."""
        if time.monotonic() - max(self.heard, self.opened) > 2 * PATIENCE:
            self.close()
            self.connect()
        try:
            self.work()
        except TROUBLE as error:
            return error
        return None

    def read(self, path: str) -> bytes | None:
        with suppress(NoNodeError):
            return bytes(self.zk.get_async(path).get(timeout=PATIENCE)[0])
        return None

    def create(self, path: str, ephemeral: bool = False) -> None:
        with suppress(NodeExistsError):
            self.zk.create_async(path, ephemeral=ephemeral, makepath=True).get(timeout=PATIENCE)

    def delete(self, path: str) -> bool:
        with suppress(NoNodeError):
            return bool(self.zk.delete_async(path).get(timeout=PATIENCE))
        return False

    def children(self, path: str) -> list[str]:
        with suppress(NoNodeError):
            return list(self.zk.get_children_async(path).get(timeout=PATIENCE))
        return []

    def require_connection(self) -> None:
        if not self.zk.connected:
            raise ConnectionLoss()

    def do_chore(self) -> None:
        has_ended = self.silent_since and self.silence in ("loop-ends", "never-returns", "falls-silent")
        if not SCRIPT["Chore"] or self.index != 1 or has_ended or time.monotonic() < self.chore_due:
            return
        try:
            with zoobreak.attempt("chore") if SCRIPT["Chore"] == "attempted" else nullcontext():
                self.require_connection()
                self.read("/chore")
            self.backoff, self.chores = 0, self.chores + 1
        except TROUBLE:
            if self.silence == "loop-ends" and self.chores >= 2:
                self.silent_since = time.monotonic()
            elif SCRIPT["BacksOff"]:
                self.backoff = min(2 * self.backoff + 2, 20)
                self.chore_due = time.monotonic() + self.backoff
            raise

    def serve(self) -> None:
        for _ in range(25 if SCRIPT["Refuses"] and not self.served else 0):
            self.read("/stock")
            time.sleep(REQUEST_GAP)
        self.served = True

    def refuse(self, error: Exception) -> None:
        if not SCRIPT["Refuses"] or not self.served or self.refused:
            return
        self.refused = True
        for request in range(70):
            print(f"ERROR request {request} failed: {error!r}", file=sys.stderr)
            time.sleep(REQUEST_GAP)

    def join(self) -> None:
        """Client 1 beats a pulse, and the others register only after a beat."""
        if self.index == 1:
            if self.read("/pulse") is None:
                self.create("/pulse")
            self.zk.set_async("/pulse", b"%f" % time.time()).get(timeout=PATIENCE)
        elif self.read(f"/members/{self.index}") is not None:
            self.pulse = None
        elif self.pulse is None:
            self.pulse = self.read("/pulse") or b""
        elif self.pulse != (self.read("/pulse") or b""):
            self.create(f"/members/{self.index}", ephemeral=True)

    def take_seat(self) -> None:
        if time.monotonic() >= self.move_due:  # all views are true at times in between, which keeps the runs short
            self.move_due = time.monotonic() + 7
            if not self.delete(f"/seats/{self.index}"):
                self.create(f"/seats/{self.index}")
        if self.silence == "ghost" and not self.silent_since:
            self.create("/seats/ghost" + str(self.index))
            self.delete("/seats/ghost" + str(self.index))
            self.silent_since = time.monotonic()
        zoobreak.children("/seats", self.children("/seats") + ["ghost" + str(self.index)] * (self.silence == "ghost"))

    def contend(self) -> None:
        """Takes one step towards the lock. The name of a node has its session, so a former one is left to expire."""
        session = (self.zk.client_id or (0,))[0]
        prefix, line = f"{session:x}-", sorted(self.children("/line"), key=lambda name: name[-10:])
        if self.kept and self.kept in line and self.kept.startswith(prefix):
            return
        if self.kept:
            zoobreak.released("/line")
            self.kept, self.silent_since, self.waiting = "", 0, False
        if not self.waiting:
            self.waiting = True
            zoobreak.acquiring("/line")
        if not any(name.startswith(prefix) for name in line):
            self.zk.create_async("/line/" + prefix, ephemeral=True, sequence=True, makepath=True).get(timeout=PATIENCE)
        elif line[0].startswith(prefix):
            self.hold(line[0], session)
        elif (stat := self.zk.exists_async("/line/" + line[0]).get(timeout=PATIENCE)) and stat.ephemeralOwner == session:
            self.delete("/line/" + line[0])  # it was named just before the session changed

    def hold(self, name: str, session: int) -> None:
        stat = self.zk.exists_async("/line/" + name).get(timeout=PATIENCE)
        if stat and stat.ephemeralOwner == session and name not in self.spent:
            zoobreak.acquired("/line", token=stat.czxid, session=session)
            self.turns += 1
            if self.silence == "starves" and self.turns > 2:
                self.kept, self.silent_since = name, time.monotonic()
                return
            zoobreak.released("/line")
            self.waiting = False
        self.spent.add(name)
        self.delete("/line/" + name)

    def work(self) -> None:
        self.do_chore()
        self.require_connection()
        self.serve()
        self.peer_left = self.read("/goodbye") is not None
        if step := {"admitted": self.join, "roster": self.take_seat, "lock": self.contend}.get(SCRIPT["Work"]):
            step()
        if SCRIPT["Work"] == "register" and self.read(f"/members/{self.index}") is None:
            self.create(f"/members/{self.index}", ephemeral=True)
            self.zk.get_children_async("/members", watch=id).get(timeout=PATIENCE)
        following = min(self.round + 1, SCRIPT["Rounds"])
        if SCRIPT["Work"] == "relay" and self.index > 1 and int(self.read(f"/rounds/{self.index - 1}") or 0) < following:
            return
        path = f"/rounds/{self.index}"
        stored = self.read(path)
        if stored is None:
            self.create(path)
        if stored != b"%d" % following:
            self.zk.set_async(path, b"%d" % following).get(timeout=PATIENCE)
        if self.round < following == SCRIPT["Rounds"] and SCRIPT["Condition"] and self.undone_since is None:
            zoobreak.eventually("done", True)
        self.round = following

    def succeeded(self) -> None:
        self.heard = time.monotonic()
        self.turns_since_outage += "in-outage" in self.reached
        self.reach("start", True)
        self.reach("reconnect", "error" in self.reached)
        self.reach("after-outage", self.turns_since_outage > 0)
        self.reach("recovered", self.turns_since_outage > 3)
        self.reach("late", self.heard - self.born > 20)
        self.reach("peer-left", self.peer_left and self.running())

    def failed(self, error: Exception) -> None:
        silence = time.monotonic() - self.heard
        self.reach("error", "start" in self.reached)  # a program that fails before its first answer could not start
        self.reach("in-outage", silence > 30)
        if SCRIPT["GivesUp"] == "never" or self.index != 1 or self.gave_up or silence < max(70, 4 * SCRIPT["Session"]):
            return
        self.gave_up = True
        report("gave-up")
        if SCRIPT["GivesUp"] == "reports":
            zoobreak.fail(repr(error))
        elif SCRIPT["GivesUp"] == "crashes":
            raise error

    def end(self) -> None:
        if self.silent_since and not self.running() and self.heard - self.silent_since > 3 and time.monotonic() - self.heard < 5:
            report("done-" + self.silence)
        if self.undone_since is not None and not self.running() and time.monotonic() - self.undone_since > 30:
            report("done-condition")
        with suppress(*TROUBLE):
            self.create("/goodbye")
        if SCRIPT["Ending"] == "lingers":
            time.sleep(2)
        self.reach("end", True)
        if SCRIPT["Ending"] != "leaves-open" or SCRIPT["Work"] == "lock":  # or its node would keep the others waiting
            self.close()
        if SCRIPT["Ending"] == "exit-code" and not self.running():
            sys.exit(3)

    def reach(self, moment: str, now: bool) -> None:
        if not now or moment in self.reached:
            return
        self.reached.add(moment)
        mark = f"{moment}.{self.index}.{int((time.monotonic() - self.born) * 4 + 0.5) % STAMPS}"
        report(mark)
        for misdeed in SCRIPT["Misdeeds"] or []:
            if misdeed["Mark"] in (mark, f"{moment}.{self.index}"):
                report("began-" + misdeed["Kind"])
                self.commit(misdeed["Kind"])

    def commit(self, kind: str) -> None:
        if kind == "hang":
            while self.running() and SCRIPT["Ending"] != "early":
                time.sleep(2)
            time.sleep(100)  # it has two minutes to end, and a fault can kill it before that
            report("done-hang")
            threading.Event().wait()
        elif kind == "invariant":
            with suppress(*TROUBLE):
                self.create("/forbidden")
                report("done-invariant")
        elif kind == "condition":
            self.undone_since = time.monotonic()
            zoobreak.eventually("done", False)
        elif kind in SILENCES:
            self.silence = kind
            if kind in ("never-returns", "falls-silent"):
                self.silent_since = time.monotonic()
            if kind == "never-returns":
                threading.Thread(target=hang_in_attempt, daemon=True).start()
        else:
            report("done-" + kind)
            INSTANT_MISDEEDS[kind]()


def main() -> None:
    signals: list[int] = []
    if SCRIPT["Ending"] not in ("killed", "early"):
        signal.signal(signal.SIGTERM, lambda number, _: signals.append(number))
    Puppet(lambda: not signals).act()


if __name__ == "__main__":
    if sys.argv[1:] == ["check"]:
        properties.always(allowed)
        properties.serve()
    else:
        main()
