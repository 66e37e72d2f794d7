"""Runs each test that is marked zoobreak under the simulator.

The pytest that the user starts is the outer one. It sets up no fixture for a marked test, and runs zoobreak in its place.
Each simulated client is an inner pytest, which runs only that test, with its fixtures. If the test has properties, the
same command is their checker.

A marker that names a scenario file has no such clients: the file says what runs. Its test keeps its fixtures and its body.
"""
from __future__ import annotations

import dataclasses
import difflib
import json
import os
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial
from pathlib import Path

import pytest

from . import _arguments, _decided, _existing, _setting_options, _settings, _variables
from ._client import Client
from ._commands import COMMAND_LINE, INNER, NO_SKIPS, inner_pytest, name_of, replay_command
from ._display import PROGRESS, RESULT, Display, failure_of, show_doubts, show_progress
from ._exit import spare_pytest_from_collection
from ._hunt import Result, SetupError, hunt
from ._inner import FIXTURE, FinalReports, Inner
from ._options import CommandLine
from ._output import keep_descriptors
from ._plans import orphaned_plans, plans_of
from ._scope import IdleProperty, idle_properties, left_out, properties_of
from ._spelling import Spelling

INNER_PLUGIN = "zoobreak-inner"  # the name under which Inner is registered
COLLECTED = pytest.StashKey[list[pytest.Item]]()  # of the configuration: all tests, also those that are not selected
IDLE = pytest.StashKey[list[IdleProperty]]()  # of the configuration
# These decide which plugins a pytest has.
PLUGIN_VARIABLES = ("PYTEST_PLUGINS", "PYTEST_DISABLE_PLUGIN_AUTOLOAD")

BOOT = None
if os.environ.pop("ZOOBREAK_BOOT", None):  # an import takes virtual time, which would change the runs of stored plans
    from ._boot import Boot
    BOOT = Boot()


@dataclasses.dataclass(frozen=True)
class Options:
    """The arguments of the marker that the plugin itself needs, and the settings that it only passes on."""

    clients: int | None = None  # by default one runs
    faults: str | Sequence[str] = ()
    writes: str | Sequence[str] = ()
    env: Mapping[str, str | None] = dataclasses.field(default_factory=dict)
    finish: bool | None = None  # by default it is true, unless the test has the fixture
    scenario: str | os.PathLike[str] | None = None
    thorough: bool = False
    servers: str | os.PathLike[str] | None = None  # a scenario file, whose servers run beside the clients
    ensemble: bool | int = True  # its size, or false for an existing test, which starts what it needs
    threads: bool | None = None  # by default they are slow only in such a test
    settings: Mapping[str, object] = dataclasses.field(default_factory=dict)

    def values(self) -> dict[str, str]:
        """Returns the variables that the marker sets, and does not only pass on."""
        return {name: str(value) for name, value in dict(self.env).items() if value is not None}

    def program_flags(self) -> list[str]:
        variables = [name if value is None else f"{name}={value}" for name, value in dict(self.env).items()]
        flags = [*[f"--clients={self.clients}"] * (self.clients is not None), *repeated("--writes", self.writes)]
        return flags + repeated("--env", variables) + ["--no-ensemble"] * (not self.ensemble)

    def hunt_flags(self) -> list[str]:
        threads = not self.ensemble if self.threads is None else self.threads
        flags = repeated("--with", self.faults) + ["--with=threads"] * bool(threads) + ["--with=thorough"] * bool(self.thorough)
        size = None if self.ensemble is True else self.ensemble or None
        return flags + _settings.as_flags({"ensemble": size, **self.settings})


OWN_KEYWORDS = [f.name for f in dataclasses.fields(Options) if f.name != "settings"]
KEYWORDS = list(dict.fromkeys([*OWN_KEYWORDS, *_settings.KEYWORDS]))


def repeated(flag: str, values: str | Iterable[str]) -> list[str]:
    return [f"{flag}={value}" for value in ([values] if isinstance(values, str) else values)]


def pytest_addoption(parser: pytest.Parser, pluginmanager: pytest.PytestPluginManager) -> None:
    pluginmanager.register(CommandLine(parser), COMMAND_LINE)
    pluginmanager.register(_setting_options.SettingOptions(parser, pluginmanager), _setting_options.PLUGIN)
    pluginmanager.register(Spelling())
    if "ZOOBREAK_INSTANCE" in os.environ:  # this hook is the first, and pytest has not begun to capture
        keep_descriptors()
    _variables.forbid_effects()
    group = parser.getgroup("zoobreak")
    group.addoption("--zoobreak-plan", metavar="FILE", help="run only this plan, in the test that it belongs to")
    group.addoption("--zoobreak-real", action="store_true", help="replay saved plans on ordinary processes, without isolation; no seeds")
    group.addoption("--zoobreak-runs", metavar="N", help="with --zoobreak-real: how often each plan runs")
    group.addoption("--zoobreak-debug", metavar="CLIENT[:PORT]", help="with --zoobreak-real: this client waits for a debugger")
    group.addoption(NO_SKIPS, action="store_true", help="run marked tests in spite of skipif, as a command that replays a plan does")
    group.addoption(INNER, action="store_true", help="run marked tests in this process, as each simulated client does")


def pytest_load_initial_conftests(early_config: pytest.Config, args: list[str]) -> None:
    """In an inner pytest, overrides the addopts that would hide the test or its failure, or start other processes."""
    if INNER in args:
        spare_pytest_from_collection()
        args += ["-m", "", "-k", "", "--runxfail", "--verbosity=-1", "--tb=short", "--color=no"]
        for plugin, off in ("xdist", "--numprocesses=0"), ("pytest_cov", "--no-cov"), ("faulthandler", "-ofaulthandler_timeout=0"):
            if early_config.pluginmanager.hasplugin(plugin):
                args.append(off)
        if _variables.ANSWER in os.environ and early_config.pluginmanager.hasplugin("logging"):
            args.append("--log-file=" + os.devnull)  # pytest would empty the file that the user's own pytest is writing
        if BOOT is not None:
            BOOT.prepare(early_config)


def pytest_configure(config: pytest.Config) -> None:
    names = ", ".join(KEYWORDS)
    config.addinivalue_line("markers", f"zoobreak({names}): run the test under zoobreak, with its saved plans and then with seeds")
    config.stash[COLLECTED] = list[pytest.Item]()
    if config.getoption(INNER):
        inner = Inner(must_finish, lambda item: list(options_of(item).values().values()), lambda item: not options_of(item).ensemble)
        config.pluginmanager.register(inner.native)
        config.pluginmanager.register(inner, INNER_PLUGIN)
        config.pluginmanager.register(FinalReports(inner))
        if BOOT is not None:
            config.pluginmanager.register(BOOT)
    else:
        config.pluginmanager.register(Display())


@pytest.fixture(scope="session")
def zoobreak_client(pytestconfig: pytest.Config) -> Client:
    """The simulated process that runs a marked test. The test must go on while its running() is true, and then return."""
    inner = pytestconfig.pluginmanager.get_plugin(INNER_PLUGIN)
    if not isinstance(inner, Inner):
        pytest.fail(f"{FIXTURE} exists only in a test that is marked zoobreak, and has no scenario file", pytrace=False)
    if inner.client is None:
        pytest.fail(f"{FIXTURE} must be an argument of the test or of one of its fixtures", pytrace=False)
    return inner.client


def pytest_itemcollected(item: pytest.Item) -> None:
    item.config.stash[COLLECTED].append(item)


def pytest_collection_finish(session: pytest.Session) -> None:
    """It comes after all hooks that can add markers."""
    config = session.config
    if config.getoption(INNER) or "ZOOBREAK_INSTANCE" in os.environ:
        return
    for item in session.items:
        # The item stays what it is, so that selection, markers and reports treat it like any other test.
        markers = list(item.iter_markers("zoobreak"))  # the closest first
        if next((m.kwargs["scenario"] for m in markers if "scenario" in m.kwargs), None) is not None:
            vars(item).update(runtest=partial(run_before, item.runtest, item))
        elif markers:
            vars(item).update(setup=partial(skip_as_unittest, item), runtest=partial(run, item), teardown=lambda: None)
        if markers and config.getoption(NO_SKIPS):
            for node in item.listchain():
                node.own_markers[:] = [marker for marker in node.own_markers if marker.name != "skipif"]
    items = config.stash[COLLECTED]
    whole_files = not any("::" in argument for argument in config.args) and not config.getoption("lf", False)
    config.stash[IDLE] = list(idle_properties(items, whole_files))
    show_doubts(config, [
        *(f"{idle.warning} (property-untested)" for idle in config.stash[IDLE]),
        *(f"{text} (plan-untested)" for text in orphaned_plans(items, whole_files)),
    ])


def skip_as_unittest(item: pytest.Item) -> None:
    """The decorators of unittest act only when the test is called, and the outer pytest does not call it."""
    for decorated in getattr(item, "cls", None), getattr(item, "obj", None):
        if getattr(decorated, "__unittest_skip__", False) and not item.config.getoption(NO_SKIPS):
            pytest.skip(getattr(decorated, "__unittest_skip_why__", ""))


def must_finish(item: pytest.Item) -> bool:
    finish, has_client = options_of(item).finish, FIXTURE in getattr(item, "fixturenames", ())
    if finish and has_client:
        raise SetupError(f"a test with the fixture {FIXTURE} runs until the run ends, so its marker cannot have finish=True")
    if not options_of(item).ensemble and (has_client or finish is False):
        raise SetupError(f"a test with ensemble=False ends by itself, so it takes neither finish=False nor the fixture {FIXTURE}")
    return not has_client if finish is None else finish


def run_before(body: Callable[[], None], item: pytest.Item) -> None:
    __tracebackhide__ = True
    run(item)
    body()


def run(item: pytest.Item) -> None:
    try:
        options = options_of(item)
        attempt = partial(hunt_item, item, options)
        result = attempt({}, []) if options.ensemble else _existing.hunt(item, needs_no_ensemble, attempt)
    except SetupError as e:
        result = Result(verdict="error", headline=str(e))
    except pytest.fail.Exception as e:  # from the signal of pytest-timeout
        progress: str = item.stash.get(PROGRESS, "its start")
        result = Result(verdict="undecided", headline=f"{e} The hunt has no verdict; it was at: {progress}. "
                        "A timeout is for all plans and seeds, in real time: give this test @pytest.mark.timeout(0).")
    if result["verdict"] == "fail":
        result["warnings"] = [*(result.get("warnings") or []), *_decided.reruns_note(item)]
    item.stash[RESULT] = result
    if "expected_failure" in result:
        pytest.xfail(result["expected_failure"])
    if result["verdict"] == "skipped":
        pytest.skip(result["headline"])
    if result["verdict"] != "pass":
        failure = failure_of(item, result)
        __tracebackhide__ = failure.__traceback__ is not None  # pytest complains if all frames are hidden
        raise failure


def needs_no_ensemble(item: pytest.Item) -> bool:
    markers = list(item.iter_markers("zoobreak"))  # the closest first
    return not next((marker.kwargs["ensemble"] for marker in markers if "ensemble" in marker.kwargs), bool(markers))


def options_of(item: pytest.Item) -> Options:
    """Merges the markers of the module, the class and the test. The closest one wins, but acceptances and variables add up."""
    options = Options()
    for node in item.listchain():
        for marker in node.own_markers:
            if marker.name != "zoobreak":
                continue
            for wrong in [*marker.args, *(name for name in marker.kwargs if name not in KEYWORDS)]:
                raise SetupError(f"the marker zoobreak has no argument {wrong!r}; {keywords_near(wrong)}")
            own = {name: value for name, value in marker.kwargs.items() if name in OWN_KEYWORDS}
            settings = _settings.of_marker({name: value for name, value in marker.kwargs.items() if name not in own})
            own["env"] = {**dict(options.env), **dict(own.get("env", {}))}
            settings["accept"] = [*_settings.texts(options.settings.get("accept")), *_settings.texts(settings.get("accept"))]
            options = dataclasses.replace(options, **own, settings={**options.settings, **settings})
    return options


def keywords_near(wrong: object) -> str:
    near = difflib.get_close_matches(str(wrong), KEYWORDS, n=1, cutoff=0.75)
    return f"did you mean {near[0]}?" if near else "its keywords are " + ", ".join(KEYWORDS)


def hunt_item(item: pytest.Item, options: Options, handover: _existing.Handover, warnings: list[str]) -> Result:
    """Paths are relative to where pytest was started, so that the commands in reports work from there."""
    config, cwd = item.config, item.config.invocation_params.dir
    plans = plans_of(item)
    module = re.sub(r"^(\.\./)+", "", os.path.splitext(os.path.relpath(item.path, cwd))[0])
    flags = [
        "--plans=" + os.path.relpath(plans, cwd),
        "--out=" + os.path.join("zoobreak-out", module, plans.name),
        "--replay-command=" + replay_command(item, "tests" in handover),
        "--test-name=" + name_of(item),
        "--framework=pytest",
        *(f"--{name}={value}" for name in ("plan", "runs", "debug") if (value := config.getoption(f"--zoobreak-{name}"))),
        *["--real"] * bool(config.getoption("--zoobreak-real")),
        *_settings.of_command_line(config),
        "--settings-from=test",
        *["--workers=1"] * ("PYTEST_XDIST_WORKER" in os.environ),
        *["--verbose"] * (config.getoption("verbose", 0) > 0),
        *repeated("--checker", checker_of(item, options)),
        *options.hunt_flags(),
        *repeated("--warn=partly-tested", left_out(item)),
        *repeated("--warn=property-untested", (idle.warning for idle in config.stash.get(IDLE, []) if idle.file == str(item.path))),
        *repeated("--warn", warnings),
    ]
    if options.scenario is None:
        return hunt_clients(item, options, flags, handover)
    return hunt([*flags, "--", os.path.relpath(scenario_of(item, options), cwd)], cwd, options.values(), partial(show_progress, item))


def hunt_clients(item: pytest.Item, options: Options, flags: list[str], handover: _existing.Handover) -> Result:
    env = {}
    if _arguments.arguments_of(item):
        env[_arguments.VARIABLE] = _arguments.export(item, _variables.sums_without_variables(item, dict(options.env)))
    if handover:
        env[_existing.VARIABLE] = json.dumps(handover)
    passed_on = [*env, *(name for name in PLUGIN_VARIABLES if name in os.environ)]
    flags = [*flags, *repeated("--env", passed_on), *options.program_flags(), *["--finish=false"] * (not must_finish(item))]
    if options.servers is not None:
        flags.append("--servers=" + os.path.relpath(scenario_file(item, options.servers), item.config.invocation_params.dir))
    if not options.ensemble and properties_of(item):
        flags.append(f"--warn=property-untested={item.name} has ensemble=False, so there is no tree, and its properties are not checked")
    program = inner_pytest(item, "tests" in handover)
    return hunt([*flags, "--", *program], item.config.invocation_params.dir, env, partial(show_progress, item))


def checker_of(item: pytest.Item, options: Options) -> list[str]:
    """It imports the test's module as the clients do, and so needs their variables."""
    variables = [f"{name}={value}" for name, value in options.values().items() if options.scenario is None]
    return [*["env"] * bool(variables), *variables, *inner_pytest(item)] if options.ensemble and properties_of(item) else []


def scenario_of(item: pytest.Item, options: Options) -> Path:
    for name in "clients", "writes", "finish", "servers", *["ensemble"] * (not options.ensemble):
        if getattr(options, name) != getattr(Options(), name) and (name, getattr(options, name)) not in [("finish", True), ("clients", 1)]:
            raise SetupError(f"the marker zoobreak takes no {name!r} beside 'scenario'; set that in the scenario file")
    return scenario_file(item, str(options.scenario))


def scenario_file(item: pytest.Item, path: str | os.PathLike[str]) -> Path:
    if isinstance(path, int):
        raise SetupError(f"servers names a scenario file; for the size of ZooKeeper write ensemble={path}")
    file = item.path.parent / path
    if not file.is_file():
        raise SetupError(f"the scenario file {file} does not exist; the marker's path is relative to the test's file")
    return file
