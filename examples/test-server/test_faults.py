"""Injects each fault of "zoobreak serve --dev --faults" between two calls of kazoo. See docs/reference/test-server.md."""
# mypy: allow-untyped-defs, allow-untyped-calls
import json
import os
import subprocess
import threading
import unittest
import urllib.request

from kazoo.client import KazooClient, KazooState
from kazoo.exceptions import ConnectionLoss


class Service:
    """A server, and a way to make it fail."""

    def __init__(self):
        command = [os.environ.get("ZOOBREAK", "zoobreak"), "serve", "--dev", "--faults"]
        command += ["--client", "127.0.0.1:0", "--json", "--log", "none"]
        self.process = subprocess.Popen(command, stdout=subprocess.PIPE, text=True)
        assert self.process.stdout
        ready = json.loads(self.process.stdout.readline())
        self.hosts, self.url, self.token = ready["connect"], ready["faults"], ready["token"]

    def get(self, what):
        return self.send("GET", what, None)

    def post(self, what, /, **body):
        return self.send("POST", what, json.dumps(body).encode())

    def send(self, method, path, body):
        request = urllib.request.Request(self.url + path, data=body, method=method)
        request.add_header("Authorization", "Bearer " + self.token)
        with urllib.request.urlopen(request) as answer:
            return json.load(answer)

    def close(self):
        self.process.terminate()
        self.process.communicate()


class TestFaults(unittest.TestCase):
    def setUp(self):
        self.service = Service()
        self.addCleanup(self.service.close)

    def client(self, **options):
        client = KazooClient(hosts=self.service.hosts, timeout=10, **options)
        client.start(timeout=10)
        self.addCleanup(client.close)
        self.addCleanup(client.stop)
        return client

    def test_expired_session(self):
        worker, boss = self.client(), self.client()
        lost, gone = threading.Event(), threading.Event()
        worker.add_listener(lambda state: lost.set() if state == KazooState.LOST else None)
        worker.create("/alive", ephemeral=True)
        boss.sync("/alive")
        boss.exists("/alive", watch=lambda event: gone.set())
        self.service.post("/expire", session=worker.client_id[0])
        self.assertTrue(gone.wait(10))
        self.assertTrue(lost.wait(10), "the worker learns that its session has expired")
        self.assertIsNone(boss.exists("/alive"))

    def test_lost_reply(self):
        client = self.client()
        client.create("/n", b"0")
        fault = self.service.post("/lose-reply", op="setData", path="/n")
        with self.assertRaises(ConnectionLoss):
            client.set("/n", b"1")
        fault = self.service.get("/faults/%d?wait=10s" % fault["id"])
        self.assertEqual(fault["firings"][0]["path"], "/n")
        self.assertEqual(self.service.get("/tree")["text"], '/n "1" version 1\n')

    def test_lock_whose_create_is_not_answered(self):
        client = self.client()
        client.ensure_path("/lock")
        self.service.post("/lose-reply", op="create", path="/lock/*")
        lock = client.Lock("/lock", "me")
        with lock:
            self.assertTrue(self.service.get("/faults/1")["fired"])
            self.assertEqual(lock.contenders(), ["me"], "kazoo has found the node that it created")
        self.assertEqual(self.service.get("/tree")["text"], "/lock\n")

    def test_late_event(self):
        client, writer = self.client(), self.client()
        client.create("/config", b"1")
        seen = threading.Event()
        client.get("/config", watch=lambda event: seen.set())
        self.service.post("/delay-watch", path="/config", delay="1s")
        writer.set("/config", b"2")
        self.assertTrue(self.service.get("/faults/1?wait=10s")["fired"])
        self.assertFalse(seen.is_set())
        self.assertEqual(client.get("/config")[0], b"2")
        self.assertTrue(seen.wait(10))

    def test_pause(self):
        client = self.client()
        self.service.post("/pause", **{"for": "1h"})
        answer = client.create_async("/n")
        self.assertFalse(answer.wait(0.2), "a paused server does not answer")
        self.service.post("/resume")
        self.assertEqual(answer.get(timeout=10), "/n")


if __name__ == "__main__":
    unittest.main()
