"""PyTorch is not installed here, so a package of its name creates the store as its module `rendezvous` does."""

import os
import subprocess
import sys

import pytest

_RENDEZVOUS = '''
import socket

class TCPStore:
    def __init__(self, host_name, port, is_master, master_listen_fd=None):
        """__init__(host_name, port, is_master, master_listen_fd=None)"""
        self.listener = master_listen_fd and socket.socket(fileno=master_listen_fd)

def create(port, rank):
    return TCPStore(host_name="127.0.0.1", port=port, is_master=rank == 0)
'''

_RANK = """
import socket, sys
from mobula._worker import rendezvous
{first}
rendezvous.confine()
from torch.distributed.rendezvous import create
with socket.create_server(("127.0.0.1", 0)) as free:
    port = free.getsockname()[1]
assert create(port, 1).listener is None
server = create(port, 0)
assert server.listener.getsockname() == ("127.0.0.1", port)
assert create(port, 0).listener is None, "a second group shares the server"
"""


def run_rank(folder, module, first=""):
    (package := folder / "torch" / "distributed").mkdir(parents=True)
    (package.parent / "__init__.py").touch()
    (package / "__init__.py").touch()
    (package / "rendezvous.py").write_text(module)
    variables = os.environ | {"PYTHONPATH": os.pathsep.join([str(folder), *sys.path])}
    command = [sys.executable, "-c", _RANK.format(first=first)]
    return subprocess.run(command, env=variables, capture_output=True, text=True)


@pytest.mark.parametrize("first", ["", "import torch.distributed.rendezvous"])
def test_the_server_listens_only_on_the_address_of_rank_0(tmp_path, first):
    ended = run_rank(tmp_path, _RENDEZVOUS, first)
    assert ended.returncode == 0, ended.stderr


def test_a_server_that_cannot_stay_on_loopback_does_not_start(tmp_path):
    ended = run_rank(tmp_path, _RENDEZVOUS.replace(', master_listen_fd=None)"""', ')"""'))
    assert "Install PyTorch 2.1 or newer" in ended.stderr
