"""The Python class of `FaultyService`. As a script, it is that class behind an HTTP server."""

import json
import os
import sys
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Model:
    def __init__(self, version: str, mark: str) -> None:
        self.version = version
        self.leaked: list[bytes] = []
        try:
            os.remove(mark)
        except FileNotFoundError:
            return
        raise RuntimeError("the constructor fails")

    def answer(self, order: str) -> str:
        if order == "THROWS" or order == self.version:
            raise RuntimeError("the method fails")
        if order == "HANGS":
            threading.Event().wait()
        if order == "EXITS":
            os._exit(3)
        if order == "LEAKS":
            self.leaked.append(b"x" * (80 << 20))
        time.sleep(0.02)
        return order


class Handler(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        order = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        try:
            status, body = 200, json.dumps(model.answer(order)).encode()
        except RuntimeError:
            status, body = 500, b""
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: object) -> None:
        pass


if __name__ == "__main__":
    model = Model(*sys.argv[1:])
    ThreadingHTTPServer((os.environ["HOST"], int(os.environ["PORT"])), Handler).serve_forever()
