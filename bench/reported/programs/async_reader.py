"""A client of aiozk keeps reading. Each read must succeed in time while a quorum can be reached."""
import asyncio
import itertools
import os
from contextlib import suppress
from pathlib import Path

import zoobreak
from aiozk import ZKClient
from aiozk.exc import ZKError

# A deadline outlasts a killed process, so the next one goes on with the same read.
# A power loss empties this file, and can so cause a false finding, which the fixed release has too.
progress = Path("/tmp/reads")


async def read(zk: ZKClient) -> None:
    while True:
        with suppress(ZKError, OSError, asyncio.TimeoutError), zoobreak.attempt("read"):
            await zk.start()
            await asyncio.wait_for(zk.exists("/config"), 4)
            return
        await asyncio.sleep(0.5)


async def main() -> None:
    zk = ZKClient(os.environ["ZOOKEEPER"], session_timeout=4, read_timeout=3)
    with progress.open("ab", buffering=0) as done:
        for number in itertools.count(progress.stat().st_size):
            zoobreak.within("a read succeeds", str(number), 2)
            await read(zk)
            zoobreak.happened("a read succeeds", str(number))
            done.write(b".")
            await asyncio.sleep(1)


asyncio.run(main())
