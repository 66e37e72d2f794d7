#!/usr/bin/env python3
"""Measures a checkout of zoobreak on the mistakes in services/ and keys/. It needs Linux, Go, and kazoo 2.10 in this Python.

budgets  runs each correct service, which must pass, and prints its CPU seconds
hunt     hunts each mistake until it has used the CPU seconds of its service
plans    checks that each plan in plans/ fails with its mistake, and passes without it
"""
from __future__ import annotations

import argparse
import compileall
import contextlib
import ctypes
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path

HERE = Path(__file__).resolve().parent
SEEDS = {"journal": 200, "meters": 200, "replicas": 200, "transfers": 200, "keys": 20}  # whose CPU time is a service's budget
PYTHON_SERVICE = "keys"
ENDLESS = "seeds=1..100000"
PR_SET_CHILD_SUBREAPER = 36


def service_of(mistake: str) -> str:
    return mistake.partition("-")[0]


def descendants(pid: int) -> list[int]:
    """Parents come before their children, so a child that is reaped meanwhile is not counted twice."""
    found: list[int] = []
    with contextlib.suppress(OSError):
        for children in Path(f"/proc/{pid}/task").glob("*/children"):
            with contextlib.suppress(OSError):
                found += map(int, children.read_text().split())
    return found + [below for child in found for below in descendants(child)]


def cpu_seconds() -> float:
    """Returns the user and system time of all descendants, living or reaped. As a subreaper, this process also gets orphans."""
    ticks = 0
    for pid in descendants(os.getpid()):
        with contextlib.suppress(OSError):
            after_name = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
            ticks += sum(map(int, after_name[11:15]))  # utime, stime, cutime and cstime
    reaped = os.times()
    return ticks / os.sysconf("SC_CLK_TCK") + reaped.children_user + reaped.children_system


def end_descendants() -> None:
    while left := descendants(os.getpid()):
        for pid in left:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
        with contextlib.suppress(ChildProcessError):
            os.wait()


@dataclass
class Result:
    exit_code: int | None  # None if the budget ran out
    cpu: float
    folder: Path

    def saved_plan(self) -> Path | None:
        return min(self.folder.glob("testdata/zoobreak/**/*.json"), default=None)

    def has_finding(self) -> bool:
        return self.exit_code == 1 and any(self.folder.glob("zoobreak-out/**/finding.json"))

    def output(self) -> str:
        return (self.folder / "output").read_text(errors="replace")


class Tests:
    """The tests of all services, built with one checkout."""

    def __init__(self, checkout: Path, work: Path, zoobreak: Path | None) -> None:
        self.work, self.zoobreak = work, zoobreak or work / "zoobreak"
        for name in "services", "keys":
            shutil.rmtree(work / name, ignore_errors=True)
            shutil.copytree(HERE / name, work / name)
        shutil.copytree(checkout / "cmd/zoobreak/packages/python/zoobreak", work / "keys/zoobreak")
        compileall.compile_dir(work / "keys", quiet=1)
        for name in "go.mod", "go.sum":
            shutil.copyfile(checkout / "bench" / name, work / name)
        subprocess.run(["go", "mod", "edit", f"-replace=github.com/zoobreak/zoobreak={checkout}"], cwd=work, check=True)
        if zoobreak is None:
            subprocess.run(["go", "build", "-o", self.zoobreak, "./cmd/zoobreak"], cwd=checkout, check=True)
        subprocess.run([self.zoobreak, "test", "--tier=B", "-c", "-o", "services.test", "./services"], cwd=work, check=True)

    def command(self, service: str, settings: list[str]) -> list[str]:
        settings = ["workers=1", "shrink=0", *settings]
        if service != PYTHON_SERVICE:
            test = [str(self.work / "services.test"), f"-test.run=^Test{service.title()}$", "-test.timeout=0", "-test.v"]
            return test + [f"-zoobreak.{setting}" for setting in settings]
        settings += ["plans=testdata/zoobreak", "clients=3", "with=thorough,kills,pauses", "env=MISTAKE"]
        settings += [f"checker={sys.executable}", "checker=checks.py", "accept=kazoo/silent-server"]
        return [str(self.zoobreak), "hunt", *(f"--{setting}" for setting in settings), "--", sys.executable, "rotation.py"]

    def run(self, service: str, mistake: str, settings: list[str], budget: float = float("inf")) -> Result:
        """Runs a test in a new folder, so that it has no saved plans."""
        folder = Path(tempfile.mkdtemp(prefix=f"{mistake or service}.", dir=self.work))
        if service == PYTHON_SERVICE:
            shutil.copytree(self.work / "keys", folder, dirs_exist_ok=True)
        env = {name: value for name, value in os.environ.items() if not name.startswith(("ZOOBREAK_", "GOGC"))}
        before = cpu_seconds()
        with open(folder / "output", "w") as output:
            test = subprocess.Popen(self.command(service, settings), cwd=folder, env={**env, "MISTAKE": mistake},
                                    stdin=subprocess.DEVNULL, stdout=output, stderr=output)
        try:
            while (exit_code := test.poll()) is None and cpu_seconds() - before < budget:
                time.sleep(0.1)
        finally:
            end_descendants()
        return Result(exit_code, cpu_seconds() - before, folder)

    def replay(self, service: str, mistake: str, plan: Path) -> Result:
        return self.run(service, mistake, [f"plan={plan}", "no-neighbors"])


def print_budgets(tests: Tests, mistakes: list[str]) -> None:
    for service in sorted(set(map(service_of, mistakes))):
        result = tests.run(service, "", [f"seeds=1..{SEEDS[service]}"])
        if result.exit_code != 0:
            sys.exit(f"the correct service {service} fails:\n{result.output()}")
        print(f"budget\t{service}\t{result.cpu:.1f}", flush=True)


def read_budgets(file: Path) -> dict[str, float]:
    rows = [line.split("\t") for line in file.read_text().splitlines()]
    return {row[1]: float(row[2]) for row in rows if row[0] == "budget"}


def hunt(tests: Tests, mistake: str, settings: list[str], budget: float) -> bool:
    """A mistake is found if its test fails within the budget, with a plan that the correct service passes."""
    service = service_of(mistake)
    result = tests.run(service, mistake, settings, budget)
    plan = result.saved_plan()
    verdict, detail = "survived", ""
    if result.has_finding() and plan:
        saved = json.loads(plan.read_text())
        verdict = "found" if tests.replay(service, "", plan).exit_code == 0 else "correct-fails-too"
        detail = f"\tseed {saved['plan']['seed']}\t{saved['signature']}"
    elif result.exit_code is not None:
        verdict = "ended-without-finding"
        print(result.output(), file=sys.stderr)
    print(f"{verdict}\t{mistake}\t{result.cpu:.1f}{detail}", flush=True)
    return verdict == "found"


def prove(tests: Tests, mistake: str) -> bool:
    service, plan = service_of(mistake), HERE / "plans" / f"{mistake}.json"
    proved = tests.replay(service, mistake, plan).has_finding() and tests.replay(service, "", plan).exit_code == 0
    print(f"{'proved' if proved else 'unproved'}\t{mistake}", flush=True)
    return proved


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("mode", choices=["budgets", "hunt", "plans"])
    parser.add_argument("--checkout", type=Path, default=HERE.parent.parent, help="the version of zoobreak to measure (this one)")
    parser.add_argument("--zoobreak", type=Path, help="the command of that checkout, if it is built already")
    parser.add_argument("--budgets", type=Path, help="for hunt: a file with the output of the mode budgets")
    parser.add_argument("--only", default="", help="only the mistakes that match this regular expression")
    parser.add_argument("--timed", action="store_true", help="for hunt: use the setting for, which draws new seeds, instead of seeds")
    parser.add_argument("--work", type=Path, help="keep the builds and the findings in this folder")
    arguments = parser.parse_args()
    if arguments.mode == "hunt" and not arguments.budgets:
        parser.error("hunt needs --budgets")
    return arguments


def main() -> None:
    arguments = parse_arguments()
    mistakes = sorted(plan.stem for plan in HERE.glob("plans/*.json") if re.search(arguments.only, plan.stem))
    if not mistakes:
        sys.exit("--only matches no mistake")
    budgets = read_budgets(arguments.budgets) if arguments.budgets else {}
    if arguments.mode == "hunt" and (missing := set(map(service_of, mistakes)) - set(budgets)):
        sys.exit(f"{arguments.budgets} has no budget for {', '.join(sorted(missing))}")
    if ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0) != 0:
        sys.exit("cannot become a subreaper, so the CPU time of orphans would be lost")
    with tempfile.TemporaryDirectory() as temporary:
        work = Path(arguments.work or temporary).resolve()
        tests = Tests(arguments.checkout.resolve(), work, arguments.zoobreak and arguments.zoobreak.resolve())
        if arguments.mode == "budgets":
            print_budgets(tests, mistakes)
        elif arguments.mode == "hunt":
            settings = ["for=24h" if arguments.timed else ENDLESS, "keep-going=false"]
            found = sum(hunt(tests, mistake, settings, budgets[service_of(mistake)]) for mistake in mistakes)
            print(f"found {found} of {len(mistakes)}")
        else:
            proved = sum(prove(tests, mistake) for mistake in mistakes)
            print(f"proved {proved} of {len(mistakes)}")
            sys.exit(proved != len(mistakes))


if __name__ == "__main__":
    main()
