"""A set of numbers in a file. POST /42 adds one, and GET / returns all. With the argument "sync" it loses none."""
import json
import os
import re
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

log = os.open("/simdisk/set", os.O_RDWR | os.O_CREAT | os.O_APPEND)
os.fsync(os.open("/simdisk", os.O_RDONLY))


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self) -> None:
        os.write(log, f"<{self.path[1:]}>".encode())  # the brackets show a torn write
        self.reply("")

    def do_GET(self) -> None:
        values = re.findall(rb"<(\d+)>", os.pread(log, os.fstat(log).st_size, 0))
        self.reply(json.dumps([int(v) for v in values]))

    def reply(self, body: str) -> None:
        if sys.argv[1] == "sync":
            os.fsync(log)
        self.send_response_only(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())


class Server(ThreadingHTTPServer):
    def handle_error(self, request: object, client_address: object) -> None:
        if not isinstance(sys.exc_info()[1], OSError):  # faults break connections
            raise


Server(("", 8080), Handler).serve_forever()
