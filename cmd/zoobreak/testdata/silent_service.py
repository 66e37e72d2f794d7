"""A service with one mistake, which the argument names. The test cuts the first client off from 4 s to 7 s."""
import os
import sys
import threading
import time
from collections.abc import Callable
from itertools import count

from kazoo.client import KazooClient

zk = KazooClient(os.environ["ZOOKEEPER"], timeout=4)
zk.start()
calls = count()


def declare(*words: object) -> None:
    print("zoobreak:", *words)


def attempt(call: Callable[[], object]) -> bool:
    number = next(calls)
    declare("attempt read", number)
    try:
        call()
    except Exception as error:
        declare("attempt-failed read", number, type(error).__name__)
        return False
    declare("attempt-ok read", number)
    return True


def read() -> None:
    zk.exists("/")


def ceases() -> None:
    while attempt(read):
        time.sleep(1)


def hangs() -> None:
    ceases()
    attempt(threading.Event().wait)


def returns() -> None:
    declare("missing /a")
    ceases()
    sys.exit()


def take_turns(turn: Callable[[Callable[[], object]], None]) -> None:
    lock = zk.Lock("/lock")
    while True:
        declare("acquiring /lock")
        lock.acquire()
        declare("acquired /lock")
        turn(lock.release)
        time.sleep(0.3)


def starves() -> None:
    began = time.monotonic()

    def turn(unlock: Callable[[], object]) -> None:
        time.sleep(0.2 if time.monotonic() < began + 3 else 1000)
        declare("released /lock")
        unlock()
    take_turns(turn)


def nests() -> None:
    def turn(unlock: Callable[[], object]) -> None:
        declare("acquired /lock")
        declare("released /lock")
        unlock()
        time.sleep(0.4)
        declare("released /lock")
    take_turns(turn)


def is_refused() -> None:
    time.sleep(1)
    zk.ensure_path("/taken")
    time.sleep(7)
    attempt(lambda: zk.create("/taken"))
    while True:
        attempt(read)
        time.sleep(1)


def recovers() -> None:
    while True:
        ceases()
        time.sleep(1)


globals()[sys.argv[1]]()
time.sleep(1000)
