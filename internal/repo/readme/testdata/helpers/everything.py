import zoobreak as z

z.always('a "quoted" name', True, "two\nlines")
z.sometimes("é", False)
z.reachable("here")
z.acquiring("/lock")
z.acquire_failed("timed out")
z.acquiring("/lock")
z.lease(1.5)
z.lease_granted()
z.acquired("/lock", token=7)
assert z.read("n") == 3 and z.read("n", token=7) is None and not z.write("n", 4, token=7)
z.releasing()
z.released()
z.permits("s", 2)
z.acquired_shared("r")
z.releasing("r")
z.released("r")
z.leading("/e")
z.not_leading("/e")
z.registered("/r")
z.view("/v", b"a b")
z.missing("/v")
z.children("/c", {"b", "a"})
z.retract("/c")
z.arrived("/b", 1)
z.passed("/b")
z.leaving("/b")
z.left("/b")
z.enqueuing("/q", "job 1")
z.enqueued("/q", "job 1")
z.processed("/q", "job 1")
z.at_most_once("/q")
z.eventually("I am listed", False)
z.within("a job is done", "job 1", 2)
z.within("a call returns", "call 1", 2, during_faults=True)
z.happened("a job is done", "job 1")
z.leads(2)
z.follows()
z.node("/v", "x")
z.deleted("/v")
z.call("t", "put", "k", 1)
z.returned("t", "unknown")
z.done(5)
for wrong in lambda: z.view("/v", "a\nb"), lambda: z.missing("/a b"):
    try:
        wrong()
    except ValueError:
        print("refused", flush=True)


class Client:
    def __init__(self, host):
        print("open", host, flush=True)

    def close(self):
        print("close", flush=True)


class Lost(Exception):
    def __repr__(self):
        return "lost"


def enqueue(client, value):
    raise z.Failed("full") if value == "1" else Lost()


z.drive(Client, add=lambda c, v: True, read=lambda c: {0: b"10"}, dequeue=lambda c: None,
        cas=lambda c, k, old, new: old == "1", enqueue=enqueue, txn=lambda c, steps: [[steps[0]["key"], b"8"], None])
