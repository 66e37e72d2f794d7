"""A client passes only if its test has run without a failure."""
import signal

import pytest

FAILED = "zoobreak: test-failed test_it "
STOP = "os.kill(os.getpid(), signal.SIGTERM); time.sleep(0.01)"


def endless(body, arguments=""):
    return f"@pytest.mark.zoobreak(finish=False)\ndef test_it({arguments}):\n" + "".join(f"    {line}\n" for line in body)


def test_a_test_that_passes_declares_nothing(project):
    assert project.client("def test_it(): pass") == (0, "")


@pytest.mark.parametrize("statement, says", [
    ("os._exit(0)", "os._exit(0) before its end test_it test_a.py 4"),
    ("sys.exit(0)", "SystemExit"),
    ("pytest.exit('enough', returncode=0)", "Exit enough"),
    ("pytest.skip('no')", "Skipped no"),
    ("print('open', end=''); assert 1 == 2", "assert 1 == 2"),
])
def test_an_early_end_is_a_failure(project, statement, says):
    _, declared = project.client(f"def test_it(): {statement}")
    assert declared.startswith(FAILED) and says in declared


def test_the_failure_of_an_endless_test_has_its_exception_and_its_line(project):
    project.write("test_a.py", endless(["print('zoobreak: reachable started')", "time.sleep(1)", "raise RuntimeError('no books')"]))
    output = project.hunt().stdout
    assert "ends with exit code 1: RuntimeError: no books" in output and "test_a.py:8: Failed" in output


def test_an_exit_that_no_hook_sees_is_a_failure(project):
    project.write("test_a.py", """
        import ctypes
        pytestmark = pytest.mark.zoobreak(shrink=0)

        def test_exits():
            zoobreak.always("it runs", True)
            ctypes.CDLL(None).exit(0)

        def test_leaves_a_line_open():
            zoobreak.always("it runs", True)
            print("open", end="")
    """)
    out = project.hunt().stdout
    assert "fails the test test_exits: EarlyExit" in out and "1 failed, 1 passed" in out


def test_a_program_that_replaces_the_test_decides_it(project):
    project.write("test_a.py", """
        @pytest.mark.zoobreak(shrink=0)
        @pytest.mark.parametrize("program", ["true", "false"])
        def test_it(program): os.execlp(program, program)
    """)
    out = project.hunt().stdout
    assert "PASSED test_a.py::test_it[true]" in out and "FAILED test_a.py::test_it[false]" in out and "the test calls exec" in out


def test_a_child_process_may_exit(project):
    assert project.client("def test_it():\n if not os.fork(): os._exit(0)\n os.wait()") == (0, "")


@pytest.mark.parametrize("conftest", [
    "def pytest_sessionfinish(session): session.exitstatus = 0",
    "def pytest_runtest_protocol(): return True",
    """
    def pytest_runtest_protocol(item):
        from _pytest.runner import runtestprotocol
        return bool(runtestprotocol(item, log=False) and runtestprotocol(item))
    """,
])
def test_no_hook_hides_a_failure(project, conftest):
    project.write("conftest.py", conftest)
    code, declared = project.client("tries = []\ndef test_it():\n tries.append(1)\n assert len(tries) > 1")
    assert code == 0 and declared.startswith(FAILED)


@pytest.mark.parametrize("fixture, statement", [
    ("capfd", "zoobreak.always('a', False)"), ("capsys", "print('zoobreak: always \"a\" false')"),
])
def test_a_captured_assertion_arrives(project, fixture, statement):
    assert project.client(f"def test_it({fixture}): {statement}; {fixture}.readouterr()") == (0, 'zoobreak: always "a" false')


@pytest.mark.parametrize("statement, marker, fails", [
    ("assert 1 == 2", "", True),
    ("1 / 0", "", False),
    ("assert 1 == 2", "@pytest.mark.filterwarnings('ignore::pytest.PytestUnhandledThreadExceptionWarning')", False),
])
def test_the_crash_of_a_thread_is_printed_and_its_assertion_fails(project, statement, marker, fails):
    _, declared = project.client(
        f"def work(): {statement}\n{marker}\ndef test_it(capfd):\n t = threading.Thread(target=work, name='w'); t.start(); t.join()")
    assert "Exception in thread w:" in declared and (FAILED in declared) == fails


def test_sigterm_runs_the_teardown(project):
    source = "@pytest.fixture\ndef checked():\n yield\n assert os.environ['CLEAN']\n" + endless([STOP, "assert False"], "checked")
    assert project.client(source, CLEAN="yes") == (-signal.SIGTERM, "")
    assert project.client(source, CLEAN="")[1].startswith(FAILED)


@pytest.mark.skipif(pytest.version_tuple < (9,), reason="subtests came with pytest 9")
def test_a_failed_subtest_counts_at_sigterm(project):
    body = ["with subtests.test(): assert os.environ['CLEAN']", "while True:", f"    with subtests.test(): {STOP}"]
    assert project.client(endless(body, "subtests"), CLEAN="yes") == (-signal.SIGTERM, "")
    assert FAILED in project.client(endless(body, "subtests"), CLEAN="")[1]


@pytest.mark.parametrize("handler, says", [
    ("sys.exit(143)", None), ("os._exit(0)", None), ("1 / 0", FAILED + "ZeroDivisionError"), ("None", FAILED),
])
def test_a_program_keeps_its_own_handler(project, handler, says):
    _, declared = project.client(endless([f"assert not signal.signal(signal.SIGTERM, lambda *_: {handler})", STOP, "assert False"]))
    assert says in declared if says else not declared


def test_a_failure_before_sigterm_is_a_crash_unless_threads_hide_the_exit(project):
    code, declared = project.client(endless(["assert False"]))
    assert code == 1 and FAILED not in declared and "test-exception test" in declared
    outlive = f"def outlive():\n threading.main_thread().join()\n {STOP}; time.sleep(99)\n"
    code, declared = project.client(outlive + endless(["threading.Thread(target=outlive).start()", "assert False"]))
    assert code == -signal.SIGTERM and FAILED in declared


def test_a_client_ends_by_itself_and_is_judged(project):
    source = f"""
    def test_it(zoobreak_client):
        assert zoobreak_client.running() and zoobreak_client.index == 2
        threading.Timer(0.01, os.kill, [os.getpid(), signal.SIGTERM]).start()
        zoobreak_client.await_end()
        assert not zoobreak_client.running()
        {STOP}
        1 / int(os.environ["DIVISOR"])
    """
    assert project.client(source, DIVISOR="1") == (0, "")
    assert project.client(source, DIVISOR="0")[1].startswith(FAILED + "ZeroDivisionError")


def test_a_teardown_after_sigterm_fails_no_invariant(project):
    pytest.importorskip("kazoo")
    project.write("test_a.py", """
        from kazoo.client import KazooClient
        pytestmark = pytest.mark.zoobreak(shrink=0)

        @pytest.fixture
        def zk():
            client = KazooClient(os.environ["ZOOKEEPER"])
            client.start()
            client.create("/record")
            yield client
            client.delete("/record", recursive=True)

        @always
        def kept(tree):
            assert all(after.exists for _, after in tree.changes("/record"))

        @pytest.mark.zoobreak(finish=False)
        def test_interrupted(zk):
            time.sleep(1000)

        def test_asked(zk, zoobreak_client):
            zoobreak_client.await_end()

        def test_in_the_body(zk, zoobreak_client):
            zoobreak_client.await_end()
            zk.delete("/record")
    """)
    out = project.hunt().stdout
    assert "1 failed, 2 passed" in out and "FAILED test_a.py::test_in_the_body" in out
    assert out.count("follow from the teardown") == 1


def test_exceptions_that_nobody_handles_are_quoted(project):
    project.write("test_a.py", """
        import asyncio
        import logging
        from concurrent.futures import ThreadPoolExecutor

        def check(_):
            assert False, "in a callback"

        def unread():
            raise OSError("in a future")

        def handled():
            raise OSError("taken care of")

        async def poll():
            raise OSError("in a task")

        async def main():
            asyncio.create_task(poll())
            await asyncio.sleep(1)

        @pytest.mark.zoobreak(clients=1)
        def test_it():
            with ThreadPoolExecutor() as pool:
                pool.submit(unread).add_done_callback(check)
                try:
                    pool.submit(handled).result()
                except OSError:
                    logging.exception("will retry")
            asyncio.run(main())
            zoobreak.reachable("the end")
    """)
    out = project.hunt().stdout
    assert "1 failed" in out and "OSError in handled" not in out
    for text in "AssertionError in check", "OSError: in a future", "OSError in poll":
        assert text in out
