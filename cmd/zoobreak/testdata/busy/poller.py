"""Two threads poll in the way that the argument names."""
import os
import select
import sys
import threading
import time


def poll(way: str) -> None:
    while True:
        if way == "select":
            select.select([], [], [], 0)
        elif way == "clock":
            time.monotonic()
        elif way == "file":
            os.path.exists("/tmp/done")
        elif way == "sleep":
            time.sleep(0.001)
        elif way in ("search", "wait"):  # each begins after the fault, and ends by itself
            time.sleep(3)
            end = time.monotonic() + 6
            while time.monotonic() < end:
                if way == "wait":
                    select.select([], [], [], 0)
            time.sleep(1000)
        elif way == "burst":  # a computation that ends
            for _ in range(50_000):
                time.monotonic()
            time.sleep(1000)


threading.Thread(target=poll, args=sys.argv[1:], daemon=True).start()
poll(sys.argv[1])
