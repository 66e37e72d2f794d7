"""A thread, a task or a child process fails an assertion. Then the main thread may fail in the same function, or abort."""
import asyncio
import os
import signal
import sys
import threading
import time


def check(message: str) -> None:
    assert not message, message


async def audit() -> None:
    check("the audit has failed")


async def forget_task() -> None:
    asyncio.create_task(audit())
    await asyncio.sleep(0)


first, own_failure, moment = sys.argv[1:]
signals: list[int] = []
signal.signal(signal.SIGTERM, lambda number, _: signals.append(number))
print("zoobreak: reachable started", flush=True)
while moment == "sigterm" and not signals:
    time.sleep(1)
if first == "thread":
    thread = threading.Thread(target=check, args=["the audit has failed"])
    thread.start()
    thread.join()
elif first == "task":
    asyncio.run(forget_task())
elif os.fork() == 0:
    check("the audit has failed")
else:
    os.wait()
if own_failure == "abort":
    os.abort()
check(own_failure)
sys.exit(1)
