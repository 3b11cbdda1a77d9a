"""Ranks that connect with plain sockets at torchrun's address."""

import os
import signal
import socket
import sys
import threading
import time

import numpy as np


def connect():
    address = os.environ["MASTER_ADDR"], int(os.environ["MASTER_PORT"])
    if os.environ["RANK"] == "0":
        with socket.create_server(address) as server:
            return server.accept()[0]
    while True:
        try:
            return socket.create_connection(address)
        except ConnectionRefusedError:
            time.sleep(0.01)


def add(peer, own):
    peer.sendall(bytes([own]))
    if other := peer.recv(1):
        return own + other[0]
    raise ConnectionResetError("the peer is gone")


def variables(worker):
    return dict(os.environ)


def count(worker, rounds, kill_at=None):
    peer = connect()
    state = worker.checkpoint or {7: np.zeros(1), "starts": ()}
    state["starts"] += (worker.iteration,)
    for step in range(worker.iteration, rounds):
        if (worker.rank, step, os.environ["TORCHELASTIC_RESTART_COUNT"]) == (1, kill_at, "0"):
            os.kill(os.getpid(), signal.SIGKILL)
        state[7] += add(peer, step + worker.rank)
        worker.report(total=state[7][0], checkpoint=state)
    return describe(state)


def describe(state):
    return f"{state[7][0]} {state['starts']}"


def fail_after_the_peer(worker):
    """Rank 1 is the cause, but it raises only when rank 0 has."""
    peer = connect()
    if worker.rank == 0:
        try:
            peer.recv(1)
            raise ConnectionResetError("the peer is gone")
        finally:
            peer.close()
    try:
        return {}["age"]
    finally:
        peer.shutdown(socket.SHUT_WR)
        peer.recv(1)


def stay_away(worker):
    worker.report(pid=os.getpid())
    if worker.rank == 1:
        signal.signal(signal.SIGTERM, signal.SIG_IGN)
        threading.Event().wait()
    worker.report(pid=os.getpid())


if __name__ == "__main__":
    import mobula

    mobula.current_worker().report(total=add(connect(), int(sys.argv[1])))
    sys.exit(int(sys.argv[2]))
