"""Announces a result before it stores it. With an argument it stores it first."""
import sys
import threading
import time


def work(box: list[int], done: threading.Event) -> None:
    time.sleep(0.1)
    if len(sys.argv) > 1:
        box.append(1)
    done.set()
    box.append(1)


print("zoobreak: reachable start", flush=True)
for _ in range(8):
    time.sleep(0.5)
    results: list[int] = []
    event = threading.Event()
    threading.Thread(target=work, args=(results, event)).start()
    event.wait()
    time.sleep(0.002)
    if not results:
        print("zoobreak: fail lost the race", flush=True)
