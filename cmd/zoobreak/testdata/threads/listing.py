"""Prints a dict that another thread will change. With an argument it prints a copy."""
import sys
import threading
import time

print("zoobreak: reachable start", flush=True)
for _ in range(8):
    time.sleep(0.5)
    members = {"a": 1, "b": 2}
    threading.Timer(0.005, members.pop, ["b"]).start()
    for name in dict(members) if len(sys.argv) > 1 else members:
        print(name, flush=True)
