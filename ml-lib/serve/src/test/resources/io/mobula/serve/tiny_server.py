"""A server for the tests of replicas that are servers. It needs only Python's own modules."""

import base64
import hashlib
import json
import os
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

HEALTHY, GATE, LEFT = threading.Event(), threading.Semaphore(0), threading.Semaphore(0)
HEALTHY.set()


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def log_message(self, *_):
        pass

    def whole(self, status, body, *headers):
        self.send_response(status)
        for name, value in (("Content-Length", len(body)), ("X-Pid", os.getpid()), *headers):
            self.send_header(name, str(value))
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    def begin(self, kind):
        self.send_response(200)
        for name, value in (("Content-Type", kind), ("Transfer-Encoding", "chunked"), ("X-Pid", os.getpid())):
            self.send_header(name, str(value))
        self.end_headers()

    def chunk(self, data):
        self.wfile.write(b"%x\r\n%s\r\n" % (len(data), data))

    def answer(self):
        path = self.path.split("?")[0]
        if path == "/early":
            self.close_connection = True
            return self.whole(413, b"too much")
        self.body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        getattr(self, "on_" + path.strip("/").replace("/", "_"), self.describe)()

    do_GET = do_HEAD = do_POST = do_PUT = do_OPTIONS = answer

    def describe(self):
        headers = "".join(f"{name.lower()}={value}\n" for name, value in self.headers.items())
        text = f"{self.command} {self.path} {self.body.decode()}\n{headers}"
        self.whole(201, text.encode(), ("Content-Type", "text/x-test"), ("Set-Cookie", "a=1"), ("Set-Cookie", "b=2"))

    def on_health(self):
        self.whole(200 if HEALTHY.is_set() else 500, b"")

    def on_metrics(self):
        self.whole(200, b'tiny:running{model="a"} 1.0\ntiny:waiting 2\n')

    def on_sicken(self):
        HEALTHY.clear()
        self.whole(200, b"")

    def on_variable(self):
        value = os.environ.get(self.body.decode(), "unset")
        print("asked for", value)
        self.whole(200, value.encode())

    def on_echo(self):
        self.whole(200, self.body)

    def on_version(self):
        self.whole(500 if sys.argv[3:] == ["broken"] else 200, " ".join(sys.argv[3:]).encode())

    def on_open(self):
        GATE.release()
        self.whole(200, b"")

    def on_left(self):
        self.whole(200 if LEFT.acquire(timeout=30) else 504, b"")

    def on_gated(self):
        self.begin("text/event-stream")
        self.chunk(b"data: one\n\n")
        GATE.acquire()
        self.chunk(b"data: two\n\n")
        self.chunk(b"")

    def on_endless(self):
        self.begin("application/octet-stream")
        try:
            while True:
                self.chunk(bytes(50_000))
        except OSError:
            LEFT.release()

    def on_unframed(self):
        self.wfile.write(b"HTTP/1.1 103 Early Hints\r\n\r\nHTTP/1.0 200 OK\r\n\r\nuntil the end")
        self.close_connection = True

    def on_garbage(self):
        self.wfile.write(b"no HTTP at all\r\n\r\n")

    def on_drop(self):
        self.close_connection = True

    def on_cut(self):
        self.begin("text/plain")
        self.chunk(b"half")
        self.close_connection = True

    def on_crash_once(self):
        mark = Path(self.body.decode())
        if not mark.exists():
            mark.touch()
            os._exit(3)
        self.whole(200, b"second")

    def on_socket(self):
        """Returns each frame."""
        key = self.headers["Sec-WebSocket-Key"] + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"
        accept = base64.b64encode(hashlib.sha1(key.encode()).digest())
        self.wfile.write(
            b"HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
            b"Sec-WebSocket-Accept: %s\r\n\r\n\x81\x05hello" % accept
        )
        self.close_connection = True
        while head := self.rfile.read(2):
            longer = self.rfile.read({254: 2, 255: 8}.get(head[1], 0))
            length = int.from_bytes(longer, "big") or head[1] & 127
            mask = int.from_bytes((self.rfile.read(4) * length)[:length], "big")
            data = (int.from_bytes(self.rfile.read(length), "big") ^ mask).to_bytes(length, "big")
            self.wfile.write(bytes([head[0], head[1] & 127]) + longer + data)
            if head[0] & 15 == 8:
                return
        LEFT.release()

    def on_v1_audio_transcriptions(self):
        self.whole(200, b'{"text": "heard"}')

    def on_v1_chat_completions(self):
        request = json.loads(self.body)
        if not request["messages"]:
            return self.whole(422, b"no messages")
        if not request.get("stream"):
            return self.whole(200, json.dumps({"model": sys.argv[3], "usage": {"completion_tokens": 7}}).encode())
        self.begin("text/event-stream")
        for delta in ({"role": "assistant"}, {"content": "a"}, {"content": "b"}, {"content": "c"}):
            self.chunk(b"data: %s\n\n" % json.dumps({"choices": [{"delta": delta}]}).encode())
        if request.get("stall"):
            GATE.acquire()
        self.chunk(b"data: [DONE]\n\n")
        self.chunk(b"")


if __name__ == "__main__":
    ThreadingHTTPServer.request_queue_size = 128
    ThreadingHTTPServer((sys.argv[1], int(sys.argv[2])), Handler).serve_forever()
