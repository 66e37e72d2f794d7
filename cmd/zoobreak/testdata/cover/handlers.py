"""It never ends by itself."""
import os
import threading
import time


def parse(text):
    try:
        return int(text)
    except KeyError:  # never, although Python evaluates this line
        return 1
    except ValueError:
        pass


def unused():
    try:
        parse("1")
    except (OSError, EOFError):  # never
        raise


threading.Thread(target=parse, args=["x"]).start()
if os.fork() == 0:
    try:
        os.stat("missing")
    except OSError:  # only in the child
        time.sleep(2)
    os._exit(0)
print("zoobreak: always runs true")
time.sleep(999)
