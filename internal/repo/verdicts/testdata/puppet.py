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
from contextlib import suppress

from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss, KazooException, NodeExistsError, NoNodeError
from kazoo.handlers.threading import KazooTimeoutError

import zoobreak
from zoobreak import properties

SCRIPT = json.loads(os.environ["PUPPET"])
PATIENCE = SCRIPT["Session"] + 3
STAMPS = 61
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
        self.round = self.turns_since_outage = 0
        self.peer_left = self.gave_up = False
        self.undone_since: float | None = None
        self.reached: set[str] = set()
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
        if SCRIPT["Work"] == "register":
            zoobreak.registered(f"/members/{self.index}")
        while self.running() and not (SCRIPT["Ending"] == "early" and self.is_done()):
            error = self.turn()
            if error is None:
                self.succeeded()
            else:
                self.failed(error)
            if self.gave_up and SCRIPT["GivesUp"] == "returns":
                break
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

    def work(self) -> None:
        if not self.zk.connected:
            raise ConnectionLoss()
        self.peer_left = self.read("/goodbye") is not None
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
        if self.undone_since is not None and not self.running() and time.monotonic() - self.undone_since > 30:
            report("done-condition")
        with suppress(*TROUBLE):
            self.create("/goodbye")
        if SCRIPT["Ending"] == "lingers":
            time.sleep(2)
        self.reach("end", True)
        if SCRIPT["Ending"] != "leaves-open":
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
            if misdeed["Mark"] == mark:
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
