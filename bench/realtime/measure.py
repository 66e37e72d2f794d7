#!/usr/bin/env python3
"""Prints the wall and CPU seconds of one fault of a program: measure.py PROGRAM [ARG...].

A long plan has more faults than a short one. Their difference leaves out the start-up and the end of a run.
"""
import json
import resource
import statistics
import subprocess
import sys
import tempfile
import time

KINDS = ["reset", "isolate", "pause"]  # no session expires, so each program passes
INTERVAL = 3  # seconds from one fault to the next
FEW, MANY = 3, 21


def plan_with(count: int) -> str:
    faults = [{"kind": KINDS[i % len(KINDS)], "who": f"client {1 + i % 2}", "at": f"{2 + i * INTERVAL}s"} for i in range(count)]
    for fault in faults:
        if fault["kind"] != "reset":
            fault["for"] = "2s"
    world = {"version": 1, "scenario": "program", "servers": 3, "clients": 2, "session_timeout": "4s", "ops": []}
    return json.dumps({**world, "duration": f"{2 + count * INTERVAL}s", "faults": faults})


def cpu_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def cost(count: int, flags: list[str], passed: int) -> tuple[float, float]:
    """Returns the wall and CPU seconds of one replay, which must end with the exit code of a pass."""
    with tempfile.NamedTemporaryFile("w", suffix=".json") as plan:
        plan.write(plan_with(count))
        plan.flush()
        wall, cpu = time.monotonic(), cpu_seconds()
        done = subprocess.run(["zoobreak", *flags, plan.name, "--", *sys.argv[1:]], capture_output=True, text=True, check=False)
    if done.returncode != passed:
        sys.exit(done.stdout + done.stderr)
    return time.monotonic() - wall, cpu_seconds() - cpu


def measure(name: str, flags: list[str], passed: int, rounds: int) -> None:
    pairs = [(cost(FEW, flags, passed), cost(MANY, flags, passed)) for _ in range(rounds)]
    wall, cpu = (statistics.median(long[i] - short[i] for short, long in pairs) / (MANY - FEW) for i in (0, 1))
    print(f"{name}: {wall:.3f} s of wall time and {cpu:.3f} s of CPU time for each fault")


measure("simulated", ["run", "--plan"], passed=0, rounds=5)
measure("real", ["replay", "--real", "--apache", "--runs=1"], passed=2, rounds=1)
