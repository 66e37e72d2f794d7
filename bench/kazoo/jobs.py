"""A small job queue on kazoo. Each process submits jobs, and works on those of all. MISTAKE switches on one of MISTAKES."""
import contextlib
import os
import threading
import time

from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionLoss, NodeExistsError, NoNodeError, SessionExpiredError

MISTAKES = {
    "joins-once": "it does not join again after its session has expired",
    "sequential-submit": "a job is a sequential node, so a retry after a lost reply submits it twice",
    "optimistic-submit": "it takes a lost connection for a successful submit",
    "persistent-claim": "a claim is no ephemeral node, so it outlives its worker",
    "forgets-own-claim": "after a lost reply it takes its own claim for another's",
    "unfenced-finish": "it finishes a job without checking that the session of its claim is alive",
    "unversioned-count": "it writes the number of finished jobs without a version",
    "stale-state": "it does not read a job again after claiming it, so it may finish one twice",
}
MISTAKE = os.environ.get("MISTAKE", "")
assert MISTAKE in ("", *MISTAKES), f"there is no mistake {MISTAKE}"

SESSION = int(os.environ.get("SESSION") or 4)  # seconds
JOBS_EACH = 6
SUBMIT_EVERY = 1.5  # seconds
WORK_TAKES = 0.8


class Worker:
    def __init__(self, servers: str, name: str) -> None:
        self.zk, self.name = KazooClient(servers, timeout=SESSION), name
        self.changed = threading.Event()
        self.member = ""  # the node that lives as long as the session
        self.submitted = 0
        self.began = time.monotonic()

    def run(self) -> None:
        self.zk.add_listener(self.wake)
        self.zk.start_async().wait()
        while True:
            self.changed.clear()
            try:
                session = self.join()
                self.submit()
                self.work(session)
            except (ConnectionLoss, SessionExpiredError):
                time.sleep(0.2)
                continue
            self.changed.wait(SUBMIT_EVERY if self.submitted < JOBS_EACH else None)

    def wake(self, _: object) -> None:
        self.changed.set()

    def join(self) -> int:
        """Returns the session in which the process is a member."""
        for path in "/members", "/jobs", "/claims", "/finished":
            self.zk.ensure_path(path)
        session: int = (self.zk.client_id or (0,))[0]
        member = f"/members/{self.name}-{session:x}"
        if member != self.member and not (MISTAKE == "joins-once" and self.member):
            with contextlib.suppress(NodeExistsError):
                self.zk.create(member, ephemeral=True)
            self.member = member
        return session

    def submit(self) -> None:
        while self.submitted < JOBS_EACH and time.monotonic() - self.began >= self.submitted * SUBMIT_EVERY:
            ignored = (NodeExistsError, ConnectionLoss) if MISTAKE == "optimistic-submit" else (NodeExistsError,)
            with contextlib.suppress(*ignored):
                self.zk.create(f"/jobs/{self.name}.{self.submitted}-", b"new", sequence=MISTAKE == "sequential-submit")
            self.submitted += 1

    def work(self, session: int) -> None:
        """Finishes one job, if there is one. The watch on the claims then wakes the process for the next."""
        self.zk.get_children("/claims", watch=self.wake)
        for job in sorted(self.zk.get_children("/jobs", watch=self.wake)):
            if self.is_new(job) and self.claim(job, session):
                if MISTAKE == "stale-state" or self.is_new(job):
                    time.sleep(WORK_TAKES)
                    self.finish(job)
                    return
                self.commit_as_member(job, finishes=False)

    def is_new(self, job: str) -> bool:
        return bool(self.zk.get(f"/jobs/{job}")[0] == b"new")

    def claim(self, job: str, session: int) -> bool:
        try:
            self.zk.create(f"/claims/{job}", ephemeral=MISTAKE != "persistent-claim")
            return True
        except NodeExistsError:
            with contextlib.suppress(NoNodeError):
                return MISTAKE != "forgets-own-claim" and self.zk.get(f"/claims/{job}")[1].ephemeralOwner == session
            return False

    def finish(self, job: str) -> None:
        self.commit_as_member(job, finishes=True)
        self.changed.set()  # if another process has counted a job meanwhile, the next pass finds the claim again

    def commit_as_member(self, job: str, finishes: bool) -> None:
        """Releases a claim. The member node is older than the claim, so the claim is still its own if that node exists."""
        transaction = self.zk.transaction()
        if MISTAKE != "unfenced-finish":
            transaction.check(self.member, 0)
        if finishes:
            count, stat = self.zk.get("/finished")
            transaction.set_data("/finished", b"%d" % (int(count or 0) + 1), -1 if MISTAKE == "unversioned-count" else stat.version)
            transaction.set_data(f"/jobs/{job}", b"done")
        transaction.delete(f"/claims/{job}")
        transaction.commit()
