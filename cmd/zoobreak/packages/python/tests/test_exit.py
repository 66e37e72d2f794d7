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
