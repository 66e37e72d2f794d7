"""Runs a program's saved plans and its seeds with the zoobreak command, and reads its JSON lines."""
from __future__ import annotations

import importlib.metadata
import json
import os
import shlex
import shutil
import subprocess
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import TypedDict


class Failure(Exception):
    """The program did not pass. The message is the whole report."""


class Scope(TypedDict, total=False):
    checked: list[str]
    unchecked: list[str]


class Assertion(TypedDict, total=False):
    name: str
    true: int


class Declared(TypedDict, total=False):
    assertions: list[Assertion]


class Reason(TypedDict, total=False):
    text: str


class Decision(TypedDict, total=False):
    reasons: list[Reason]


class HuntWarning(TypedDict, total=False):
    message: str
    remedy: str


class Line(TypedDict, total=False):
    """The fields of --json that are used here."""

    type: str
    file: str  # of a plan
    state: str
    says: str
    drifted: bool  # it is a neighbor that fails
    report: str
    dir: str  # of a finding
    seed: str  # of a finding or a run
    verdict: str
    reason: str
    runs: int  # of the summary
    decision: Decision
    warnings: list[HuntWarning]
    scope: Scope
    declared: list[Declared]


def describe_pass(summary: Line) -> str:
    scope = summary.get("scope", Scope())
    warnings = ["; ".join(filter(None, ["warning: " + w["message"], w.get("remedy")])) for w in summary.get("warnings", [])]
    return "\n".join([*warnings, f"runs passed: {summary['runs']}", *("checked: " + s for s in scope.get("checked", [])),
                      *("not checked: " + s for s in scope.get("unchecked", []))])


def times_held(summary: Line, assertion: str) -> int:
    return sum(a.get("true", 0) for role in summary.get("declared", []) for a in role.get("assertions", []) if a["name"] == assertion)


def binary() -> str:
    """Returns the command that was installed with this package, whether or not its environment is activated."""
    try:
        files = importlib.metadata.files("zoobreak") or []
    except importlib.metadata.PackageNotFoundError:
        files = []
    installed = [os.path.normpath(f.locate()) for f in files if f.name == "zoobreak"]
    for candidate in [*installed, "zoobreak"]:
        if found := shutil.which(candidate):
            return found
    raise Failure("the zoobreak command is neither installed with this package nor on PATH")


@dataclass(frozen=True)
class Hunt:
    """A program or a scenario file under test. Paths are relative to cwd, so that the commands in reports work from there."""

    program: list[str]
    flags: list[str]  # that go with the program
    cwd: Path
    plans: str
    out: str
    env: Mapping[str, str] = field(default_factory=dict)  # of the zoobreak command

    def run_plans(self) -> str:
        """Returns what has passed, or raises Failure."""
        if not (self.cwd / self.plans).exists():
            return "no saved plans"
        lines, problem = self._run("plans", self.plans)
        plans = [line for line in lines if line["type"] == "plan"]
        if problem is None:
            return "\n".join([f"saved plans passed: {len(plans)}", *(f"{p['file']}: {p['says']}" for p in plans)])
        reports = [self._describe_plan(p) for p in plans if p["state"] not in ("fixed", "expected")]
        raise Failure(_paragraphs(*reports, problem))

    def run_seeds(self, seeds: str, *flags: str) -> tuple[Line, str | None]:
        """Returns the summary, which is empty if the hunt could not start, and the report unless it has passed."""
        lines, problem = self._run("hunt", "--seeds", seeds, *flags)
        summary = next((line for line in lines if line["type"] == "summary"), Line())
        if problem is None:
            return summary, None
        reports = [self._describe_finding(line) for line in lines if line["type"] == "finding"]
        if summary and not reports:
            undecided = [f"seed {r['seed']}: {r.get('reason', r['verdict'])}" for r in lines if r.get("verdict") in ("unknown", "vacuous")]
            reasons = [r["text"] for r in summary.get("decision", Decision()).get("reasons", [])]
            reports = ["\n  ".join(["the hunt has no verdict", *reasons, *undecided[:3]])]
        if not any(line["type"] == "finding" for line in lines):
            problem = _paragraphs(problem, "To repeat it: " + shlex.join(self._command("hunt", "--seeds", seeds)))
        return summary, _paragraphs(*reports, problem)

    def _describe_plan(self, plan: Line) -> str:
        if plan["state"] == "fails":
            how = f": {plan['says']}" if plan.get("drifted") else ""
            return f"the saved plan {plan['file']} fails{how}\n{plan['report']}"
        return f"the saved plan {plan['file']} is {plan['state']}, so it tests nothing: {plan['says']}\nReplace it or remove it."

    def _describe_finding(self, finding: Line) -> str:
        report = (self.cwd / finding["dir"] / "report.txt").read_text(encoding="utf-8", errors="replace")
        return f"seed {finding['seed']} fails\n{report}"

    def _command(self, *arguments: str) -> list[str]:
        return [binary(), *arguments, "--out", self.out, *self.flags, "--", *self.program]

    def _run(self, verb: str, *arguments: str) -> tuple[list[Line], str | None]:
        """Returns the lines, and unless the command has succeeded its error message, which may be empty."""
        env = {**os.environ, **self.env, "ZOOBREAK_PLANS_DIR": self.plans}  # for the command in a report that keeps its plan
        command = self._command(verb, "--json", *arguments)
        done = subprocess.run(command, cwd=self.cwd, env=env, stdin=subprocess.DEVNULL, capture_output=True)
        lines: list[Line] = [json.loads(line) for line in done.stdout.split(b"\n")[:-1]]
        if done.returncode < 0:
            return lines, f"zoobreak was killed by signal {-done.returncode}"
        return lines, done.stderr.decode(errors="replace") if done.returncode else None


def _paragraphs(*texts: str) -> str:
    return "\n\n".join(t.rstrip() for t in texts if t.strip())
