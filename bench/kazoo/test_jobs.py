import os

import pytest
from zoobreak.properties import Tree, always, eventually

from jobs import JOBS_EACH, Worker


@pytest.mark.zoobreak(clients=3, finish=False, faults=["pauses", "kills"], env={"MISTAKE": None, "SESSION": os.environ.get("SESSION", "4")})
def test_jobs() -> None:
    Worker(os.environ["ZOOKEEPER"], "w" + os.environ["ZOOBREAK_INSTANCE"]).run()


@always
def a_job_is_submitted_once(tree: Tree) -> None:
    jobs = [job.name.split("-")[0] for job in tree.children("/jobs")]
    assert len(jobs) == len(set(jobs))


@always
def finished_jobs_are_counted(tree: Tree) -> None:
    assert int(tree.get("/finished").text or 0) == sum(job.text == "done" for job in tree.children("/jobs"))


@always
def only_its_owner_releases_a_claim(tree: Tree) -> None:
    for before, after in tree.changes("/claims/*"):
        assert after.exists or before.owner in (None, tree.author)


@eventually
def all_jobs_are_done(tree: Tree) -> None:
    assert [job.text for job in tree.children("/jobs")] == ["done"] * 3 * JOBS_EACH


@eventually
def all_workers_are_members(tree: Tree) -> None:
    assert len({member.owner for member in tree.children("/members")}) == 3
