"""Keeps PyTorch's rendezvous server, which has no login, on the address of its node. By itself it listens on all."""

import contextlib
import socket
import sys
from importlib.machinery import ModuleSpec, PathFinder
from types import ModuleType
from typing import Any

_MODULE = "torch.distributed.rendezvous"
_LOOPBACK = ("127.0.0.1", "::1", "localhost")


def confine() -> None:
    """Imports nothing, because a rank may use the port for another library."""
    if _MODULE in sys.modules:
        _bind_stores_of(sys.modules[_MODULE])
    else:
        sys.meta_path.insert(0, _Finder())


class _Finder:
    def find_spec(self, name: str, path: Any = None, target: Any = None) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path) if name == _MODULE else None
        if spec is None:
            return None
        loader: Any = spec.loader
        execute = loader.exec_module

        def exec_module(module: ModuleType) -> None:
            execute(module)
            _bind_stores_of(module)

        loader.exec_module = exec_module
        return spec


def _bind_stores_of(module: ModuleType) -> None:
    store_type = vars(module).get("TCPStore")
    if store_type is None:
        return
    takes_socket = "master_listen_fd" in str(store_type.__init__.__doc__)

    def store(*args: Any, **options: Any) -> Any:
        given = dict(zip(("host_name", "port", "world_size", "is_master"), args, strict=False)) | options
        is_server = given.get("is_master") and given.get("port")
        if is_server and not takes_socket and given["host_name"] in _LOOPBACK:
            raise RuntimeError(
                "This PyTorch would let other machines reach its rendezvous server, which has no login."
                " Install PyTorch 2.1 or newer"
            )
        if is_server and takes_socket:
            # If the port is taken, PyTorch reuses this process's earlier server, or else reports that itself.
            with contextlib.suppress(OSError):
                options["master_listen_fd"] = _listen(given["host_name"], given["port"]).detach()
        return store_type(*args, **options)

    vars(module)["TCPStore"] = store


def _listen(host: str, port: int) -> socket.socket:
    family, *_, address = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)[0]
    return socket.create_server(address, family=family, backlog=socket.SOMAXCONN)
