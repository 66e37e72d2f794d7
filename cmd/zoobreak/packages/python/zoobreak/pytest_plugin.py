"""Runs each test that is marked zoobreak under the simulator.

The pytest that the user starts is the outer one. It sets up no fixture for a marked test, and runs zoobreak in its place.
Each simulated client is an inner pytest, which runs only that test, with its fixtures. If the test has properties, the
same command is their checker.

A marker that names a scenario file has no such clients: the file says what runs. Its test keeps its fixtures and its body.
"""
from __future__ import annotations

import dataclasses
import hashlib
import os
import re
import shlex
import shutil
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import partial
from pathlib import Path

import pytest

from ._display import DOUBTS, RESULT, Display, failure_of, show_progress
from ._hunt import Result, SetupError, hunt, times_held
from ._inner import ENDS_EARLY, Inner, owners_of
from ._options import CommandLine
from .properties import _marked

INNER = "--zoobreak-inner"
COMMAND_LINE = "zoobreak-command-line"  # the name under which the CommandLine is registered


@dataclasses.dataclass(frozen=True)
class Options:
    """The arguments of the marker."""

    seeds: int | str = 20
    clients: int = 1
    faults: str | Sequence[str] = ()
    writes: str | Sequence[str] = ()
    env: Mapping[str, str | None] = dataclasses.field(default_factory=dict)
    finish: bool = True
    apache: bool = False
    shrink: int | None = None
    scenario: str | os.PathLike[str] | None = None
    accept: str | Sequence[str] | Mapping[str, str] = ()  # patterns, with their reasons if it is a mapping
    expect: str | None = None

    def program_flags(self) -> list[str]:
        variables = [name if value is None else f"{name}={value}" for name, value in dict(self.env).items()]
        flags = [f"--clients={self.clients}", *repeated("--with", self.faults), *repeated("--writes", self.writes)]
        return flags + repeated("--env", variables) + ["--finish=false"] * (not self.finish)

    def hunt_flags(self) -> list[str]:
        flags = repeated("--accept", self.accept) + repeated("--expect", self.expect or ()) + ["--apache"] * self.apache
        return flags + [f"--shrink={self.shrink}"] * (self.shrink is not None)


def repeated(flag: str, values: str | Iterable[str]) -> list[str]:
    return [f"{flag}={value}" for value in ([values] if isinstance(values, str) else values)]


def pytest_addoption(parser: pytest.Parser, pluginmanager: pytest.PytestPluginManager) -> None:
    pluginmanager.register(CommandLine(parser), COMMAND_LINE)
    group = parser.getgroup("zoobreak")
    group.addoption("--zoobreak-seeds", metavar="N|FIRST..LAST", help="the seeds of every marked test; 0 runs only the saved plans")
    group.addoption("--zoobreak-plan", metavar="FILE", help="run only this plan, in the test that it belongs to")
    group.addoption("--zoobreak-no-faults", action="store_true", help="inject no faults and run no saved plan, to try the test itself")
    group.addoption("--zoobreak-keep-going", action="store_true", help="go on after the first finding, and report each distinct one")
    group.addoption(INNER, action="store_true", help="run marked tests in this process, as each simulated client does")


def pytest_load_initial_conftests(early_config: pytest.Config, args: list[str]) -> None:
    """In an inner pytest, overrides the addopts that would hide the test or its failure, or start other processes."""
    if INNER in args:
        args += ["-m", "", "-k", "", "--runxfail", "--verbosity=-1", "--tb=short", "--color=no"]
        for plugin, off in ("xdist", "--numprocesses=0"), ("pytest_cov", "--no-cov"):
            if early_config.pluginmanager.hasplugin(plugin):
                args.append(off)


def pytest_configure(config: pytest.Config) -> None:
    names = ", ".join(f.name for f in dataclasses.fields(Options))
    config.addinivalue_line("markers", f"zoobreak({names}): run the test under zoobreak, with its saved plans and then with seeds")
    config.pluginmanager.register(Inner(lambda item: options_of(item).finish) if config.getoption(INNER) else Display())


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    if config.getoption(INNER) or "ZOOBREAK_INSTANCE" in os.environ:
        return
    for item in items:
        # The item stays what it is, so that selection, markers and reports treat it like any other test.
        markers = list(item.iter_markers("zoobreak"))  # the closest first
        if next((m.kwargs["scenario"] for m in markers if "scenario" in m.kwargs), None) is not None:
            vars(item).update(runtest=partial(run_before, item.runtest, item))
        elif markers:
            vars(item).update(setup=lambda: None, runtest=partial(run, item), teardown=lambda: None)
    if not any("::" in argument for argument in config.args) and not config.getoption("lf", False):  # else only some tests are known
        config.stash[DOUBTS] = [*idle_properties(items), *orphaned_plans(items)]


def idle_properties(items: list[pytest.Item]) -> Iterator[str]:
    hunted = {node for item in items if item.get_closest_marker("zoobreak") for node in item.listchain()}
    for node in dict.fromkeys(node for item in items for node in item.listchain()):
        if node not in hunted and isinstance(node, (pytest.Module, pytest.Class)):
            names = [name for name, check in _marked(node.obj).items() if check.__code__.co_filename == str(node.path)]
            yield from (f"nothing checks the property {name}: no test of {node.nodeid} is marked zoobreak" for name in names)


def orphaned_plans(items: list[pytest.Item]) -> Iterator[str]:
    """Renaming a test must not end its regression tests unnoticed."""
    folders = {plans_of(item) for item in items if item.get_closest_marker("zoobreak")}
    for module in sorted({folder.parent for folder in folders}):
        for orphan in sorted({plan.parent for plan in module.glob("*/*.json")} - folders):
            yield f"no test runs the plans in {os.path.relpath(orphan)}; if their test was renamed, rename the folder too"


def names_of(item: pytest.Item) -> list[str]:
    return [node.name for node in item.listchain() if isinstance(node, pytest.Class)] + [item.name]


def plans_of(item: pytest.Item) -> Path:
    return item.path.parent / "zoobreak-plans" / item.path.stem / file_name(".".join(names_of(item)))


def run_before(body: Callable[[], None], item: pytest.Item) -> None:
    __tracebackhide__ = True
    run(item)
    body()


def run(item: pytest.Item) -> None:
    try:
        result = hunt_item(item, options_of(item))
    except SetupError as e:
        result = Result(verdict="error", headline=str(e))
    item.stash[RESULT] = result
    if result["verdict"] == "skipped":
        pytest.skip(result["headline"])
    if result["verdict"] != "pass":
        failure = failure_of(item, result)
        __tracebackhide__ = failure.__traceback__ is not None  # pytest complains if all frames are hidden
        raise failure


def options_of(item: pytest.Item) -> Options:
    """Merges the markers of the module, the class and the test. The closest one wins."""
    options, names = Options(), [f.name for f in dataclasses.fields(Options)]
    for node in item.listchain():
        for marker in node.own_markers:
            if marker.name != "zoobreak":
                continue
            for wrong in [*marker.args, *(name for name in marker.kwargs if name not in names)]:
                raise SetupError(f"the marker zoobreak has no argument {wrong!r}; its keywords are {', '.join(names)}")
            options = dataclasses.replace(options, **marker.kwargs)
    return options


def hunt_item(item: pytest.Item, options: Options) -> Result:
    """Paths are relative to where pytest was started, so that the commands in reports work from there."""
    config, cwd = item.config, item.config.invocation_params.dir
    plans, test = plans_of(item), "::".join([os.path.relpath(item.path, cwd), *names_of(item)])
    module = re.sub(r"^(\.\./)+", "", os.path.splitext(os.path.relpath(item.path, cwd))[0])
    (cwd / "zoobreak-out").mkdir(exist_ok=True)  # Python lists the directory, so it must not change between two runs
    flags = [
        "--plans=" + os.path.relpath(plans, cwd),
        "--out=" + os.path.join("zoobreak-out", module, plans.name),
        "--replay-command=" + shlex.join([*how_pytest_starts(), *forwarded(config), test]) + " --zoobreak-plan={plan}",
        f"--seeds={config.getoption('--zoobreak-seeds') or options.seeds}",
        *repeated("--plan", config.getoption("--zoobreak-plan") or ()),
        *(f"--{name}" for name in ("no-faults", "keep-going") if config.getoption(f"--zoobreak-{name}")),
        *["--workers=1"] * ("PYTEST_XDIST_WORKER" in os.environ),
        *repeated("--checker", inner_pytest(config, test) if owners_of(item) else ()),
        *options.hunt_flags(),
    ]
    if options.scenario is not None:
        env = {name: str(value) for name, value in options.env.items() if value is not None}
        return hunt([*flags, "--", os.path.relpath(scenario_of(item, options), cwd)], cwd, env, partial(show_progress, item))
    result = hunt([*flags, *options.program_flags(), "--", *inner_pytest(config, test)], cwd, {}, partial(show_progress, item))
    if 2 * times_held(result, ENDS_EARLY) > result["runs"] * options.clients:
        result.setdefault("warnings", []).append(f"{item.name} {ENDS_EARLY}; repeat its work for ten seconds or more")
    return result


def scenario_of(item: pytest.Item, options: Options) -> Path:
    for name in "clients", "faults", "writes", "finish":
        if getattr(options, name) != getattr(Options(), name):
            raise SetupError(f"the marker zoobreak takes no {name!r} beside 'scenario'; set that in the scenario file")
    file = item.path.parent / str(options.scenario)
    if not file.is_file():
        raise SetupError(f"the scenario file {file} does not exist; the marker's path is relative to the test's file")
    return file


def forwarded(config: pytest.Config) -> list[str]:
    command_line = config.pluginmanager.get_plugin(COMMAND_LINE)
    assert isinstance(command_line, CommandLine)
    return command_line.forwarded(config)


def how_pytest_starts() -> list[str]:
    """Returns how the user starts pytest."""
    if os.path.basename(sys.argv[0]) != "pytest":
        return [getattr(sys, "orig_argv", [sys.executable])[0], "-m", "pytest"]
    return ["pytest" if shutil.which("pytest") == sys.argv[0] else sys.argv[0]]


def inner_pytest(config: pytest.Config, test: str) -> list[str]:
    """Returns the command that runs one test."""
    relative = partial(os.path.relpath, start=config.invocation_params.dir)
    program = [sys.executable, "-m", "pytest", "-s", INNER, *forwarded(config)]
    if config.inipath is not None:
        program += ["-c", relative(config.inipath)]
    return program + ["--rootdir=" + relative(config.rootpath), test]


def file_name(test: str) -> str:
    """Returns a name that needs no quotes, and that no other test of the module has."""
    plain = re.sub(r"[^A-Za-z0-9_.]+", "-", test).strip("-")[:100]
    return test if plain == test else f"{plain}-{hashlib.sha256(test.encode()).hexdigest()[:6]}"
