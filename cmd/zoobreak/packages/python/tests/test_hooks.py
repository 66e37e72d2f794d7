"""The hooks in a client's process report what nobody has handled, and the program cannot tell that they are there."""
import re

import pytest

PROGRAM = """
    import asyncio, concurrent.futures as futures, contextlib, io, logging, traceback, weakref

    def fail(): raise KeyError("lost")

    def failed():
        with futures.ThreadPoolExecutor() as pool:
            return pool.submit(fail)

    def log_as_library(message):
        try:
            fail()
        except KeyError:
            return logging.getLogRecordFactory()("lib", 40, logging.__file__, 1, message, (), sys.exc_info())
"""

UNCHANGED = PROGRAM + """
    class Unprintable(Exception):
        def __str__(self): raise ValueError()

    def test_it():
        future = futures.Future()
        future.set_exception(KeyError)
        assert future.exception() is KeyError

        future = failed()
        assert vars(future).keys() == vars(futures.Future()).keys()
        with pytest.raises(KeyError) as raised:
            future.result()
        assert sys.version_info < (3, 11) or not any("zoobreak/_" in frame.filename for frame in traceback.extract_tb(raised.tb))
        future, raised = weakref.ref(future), None
        assert future() is None

        assert logging.getLogRecordFactory() is logging.LogRecord
        for trace in (), (None,), (1, 2, 3), True:
            logging.LogRecord("asyncio", 40, "", 1, "", (), trace)
        log_as_library(Unprintable())
        logging.LogRecord("asyncio", 40, "", 1, "", (), (Unprintable, Unprintable(), None))

        os.closerange(3, 100)
        assert isinstance(failed().exception(), KeyError)
        log_as_library("closed")
        print("the end")
        os._exit(7)
"""


def test_the_program_sees_no_hook(project):
    project.write("test_a.py", UNCHANGED)
    for flags in [], ["--zoobreak-inner"]:
        done = project.pytest("-s", *flags, "test_a.py::test_it", ZOOBREAK_INSTANCE="2", PYTHONUNBUFFERED="1")
        assert done.returncode == 7 and "the end" in done.stdout


def test_only_the_users_code_reads_a_future(project):
    cases = {
        "failed(); repr(failed())": "future future",
        "failed().exception()": "future read",
        "with pytest.raises(KeyError): list(futures.ThreadPoolExecutor().map(lambda _: fail(), [1]))": "future read",
        "futures.wait([failed()], return_when=futures.FIRST_EXCEPTION)": "future tested",
        "with pytest.raises(KeyError): asyncio.run(asyncio.to_thread(fail))": "future read",
    }
    body = "".join(f"\n        {statement}\n        zoobreak.reachable('next')" for statement in cases)
    code, declared = project.client(PROGRAM + "\n    def test_it():" + body)
    events = [" ".join(re.findall(r"test-exception (\w+)", part)) for part in declared.split("next")]
    assert code == 0 and events[:-1] == list(cases.values())


def test_the_points_of_delays_stay_where_saved_plans_have_them(project):
    """A point is a call of write. It has the name of the hook, and must not hold up the other users of the future."""
    code, declared = project.client(PROGRAM + """
    def test_it():
        future, write, points = futures.Future(), os.write, []

        def note(descriptor, data):
            names = {frame.name for frame in traceback.extract_stack()}
            points.append((*names & {"set_exception", "read_and_note"}, future._condition._is_owned()))
            return write(descriptor, data)

        os.write = note
        try:
            fail()
        except KeyError as error:
            future.set_exception(error)
        for _ in range(2):
            futures.wait([future], return_when=futures.FIRST_EXCEPTION)
        future.exception()
        os.write = write
        assert points == [("set_exception", False), ("read_and_note", True)]  # wait itself holds the lock
    """)
    assert code == 0 and re.findall(r"test-exception (\w+)", declared) == ["future", "tested", "read"]


def test_a_record_of_the_users_class_is_reported_aside(project):
    _, declared = project.client(PROGRAM + """
    def test_it():
        log_as_library("first")
        logging.LogRecord("asyncio", 40, logging.__file__, 1, "own", (), (KeyError, KeyError(), None))
        logging.setLogRecordFactory(type("Record", (logging.getLogRecordFactory(),), {}))
        log_as_library("second")
    """)
    assert re.findall(r"test-exception (\S+ \w+)", declared) == ["logged first", "logged-2 own", "logged-2 second"]


@pytest.mark.parametrize("factory, event", [("logging.LogRecord", "logged-2"), ("logging.getLogRecordFactory()", "logged")])
def test_a_record_is_reported_aside_once_the_first_factory_is_dropped(project, factory, event):
    _, declared = project.client(PROGRAM + f"""
    def test_it():
        logging.setLogRecordFactory({factory})
        log_as_library("later")
    """)
    assert re.findall(r"test-exception (\S+)", declared) == [event]


def test_a_dropped_job_and_a_listener_of_a_cache_are_reported(project):
    pytest.importorskip("kazoo")
    project.write("test_a.py", PROGRAM + """
    from kazoo.client import KazooClient
    from kazoo.recipe.cache import TreeCache

    @pytest.mark.zoobreak(ensemble=False, shrink=0)
    def test_job():
        async def main():
            asyncio.get_running_loop().run_in_executor(None, fail)
            await asyncio.sleep(1)
        asyncio.run(main())

    @pytest.mark.zoobreak(shrink=0)
    def test_listener():
        zk = KazooClient(os.environ["ZOOKEEPER"])
        zk.start()
        cache = TreeCache(zk, "/a")
        cache.listen(lambda event: fail())
        cache.start()
        time.sleep(3)
    """)
    out = project.hunt().stdout
    assert "1 failed, 1 passed" in out and "FAILED test_a.py::test_listener" in out
    assert re.search("also without faults: .* KeyError: 'lost'", out), "in an existing test that is a note"


CATCHES = """
    import logging, time
    from kazoo.client import KazooClient

    @pytest.mark.zoobreak
    def test_it(zoobreak_client):
        zk, failures = KazooClient(zoobreak_client.connect_string, timeout=4), FAILURES
        zk.start_async().wait()
        while zoobreak_client.running():
            try:
                try:
                    zk.exists("/")
                except Exception:
                    failures["exists"] += 1
            except Exception:
                logging.exception("the round has failed")
            time.sleep(0.5)
"""


@pytest.mark.parametrize("failures, result", [("{}", "KeyError in test_it"), ("{'exists': 0}", "1 passed")])
def test_a_programming_error_that_the_test_logs_after_a_fault_is_a_finding(project, failures, result):
    pytest.importorskip("kazoo")
    project.write("test_a.py", CATCHES.replace("FAILURES", failures))
    assert result in project.pytest("--zoobreak-seeds=2", "--zoobreak-shrink=0", "--zoobreak-no-neighbors").stdout


@pytest.mark.parametrize("is_asked", ["", "1"])
def test_a_logged_error_is_printed_only_if_the_plan_asks(project, is_asked):
    project.write("test_a.py", "import logging\ndef test_it(): logging.getLogger('a').error('failed', exc_info=KeyError('lost'))")
    done = project.pytest("-s", "--zoobreak-inner", "test_a.py::test_it", ZOOBREAK_INSTANCE="1", ZOOBREAK_PRINTS_ERRORS=is_asked)
    assert ("\nfailed\nKeyError: 'lost'" in done.stdout) == bool(is_asked)
