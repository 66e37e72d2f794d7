"""A client's cheap exit skips nothing of the user's."""
FINALIZED = """
    class Resource:
        def __del__(self, write=os.write, name=__name__):
            write(1, b"zoobreak: finalizer of " + name.encode() + b"\\n")

    resource = Resource()
"""


def test_all_that_ends_a_program_still_runs(project):
    project.write("service.py", FINALIZED)
    code, lines = project.client(FINALIZED + """
    import atexit, gc, service

    def say(text):
        print("\\nzoobreak:", text, flush=True)

    def test_it(request):
        assert not any(each is pytest.Item for each in gc.get_objects())
        request.addfinalizer(lambda: say("teardown"))
        atexit.register(say, "handler")
        threading.Thread(target=lambda: (threading.main_thread().join(), say("thread"))).start()
    """)
    assert code == 0
    for step in "teardown", "thread", "handler", "finalizer of service", "finalizer of test_a":
        assert "zoobreak: " + step in lines


def test_the_modules_of_pytest_are_not_taken_apart(project):
    project.write("early.py", "import atexit\natexit.register(lambda: print('\\nzoobreak: can import', 'pytest' in sys.modules))")
    _, lines = project.client(FINALIZED + """
    def test_it():
        pytest.kept = resource
        del globals()["resource"]
    """, "-p", "early")
    assert "can import True" in lines and "finalizer" not in lines


def test_pytest_does_not_compile_the_plugin_again(project):
    (project.path / "early.py").write_text("import pytest\npytest.register_assert_rewrite('zoobreak')")
    code, _ = project.client("""
    def test_it():
        assert "@py_builtins" in vars(zoobreak) and "@py_builtins" not in vars(zoobreak._inner)
    """, "-p", "early")
    assert code == 0
