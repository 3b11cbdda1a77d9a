"""Facts about the cluster, and about the task or actor that runs here."""

import collections
import os
from typing import Any, NoReturn

from mobula._protocol import caller
from mobula._remote import options
from mobula._remote.actors import ActorHandle, own_handle
from mobula._remote.program import current


class ActorExit(BaseException):
    """Not an `Exception`, so that user code does not swallow it."""


class RuntimeContext:
    """Describes the code that asks. A program has no task, actor or node."""

    @property
    def namespace(self) -> str:
        return current().namespace

    @property
    def current_actor(self) -> ActorHandle:
        return own_handle()

    @property
    def was_current_actor_reconstructed(self) -> bool:
        return bool(_context().get("restarts"))

    def get_job_id(self) -> str:
        return str(current().program)

    def get_task_id(self) -> str | None:
        """None in an actor."""
        facts: dict[str, str] = _context()
        return None if "actor" in facts else facts.get("task")

    def get_actor_id(self) -> str | None:
        facts: dict[str, str] = _context()
        return facts.get("actor")

    def get_node_id(self) -> str:
        """The node's name. A program belongs to no node, unless there is only one."""
        names = [node] if (node := _context().get("node")) else [one["NodeID"] for one in nodes()]
        if len(names) != 1:
            raise RuntimeError("This program runs on none of the nodes. nodes() lists them")
        return str(names[0])

    def set_timer(self, name: str, seconds: float) -> None:
        """Lets this actor by key get the call `on_timer(name)` later. The timer is saved with the state."""
        if not hasattr(kind := _class_of_key(), "on_timer"):
            raise TypeError(f"{kind.__name__} sets a timer, but has no method on_timer(self, name)")
        current().ask(
            "set_timer", options.text("name", name), options.nanos("The delay", seconds), turn=caller.key_turn()
        )

    def cancel_timer(self, name: str) -> None:
        _class_of_key()
        current().ask("cancel_timer", options.text("name", name), turn=caller.key_turn())

    def saved_map(self, name: str) -> NoReturn:
        raise NotImplementedError("Only Java's actors have saved maps. Use a dict in the snapshot, or more keys")


def _class_of_key() -> Any:
    if caller.key_turn() is None:
        raise RuntimeError("Only actors by key have timers, on the thread of their call. See mobula.by_key")
    return caller.this_thread.keys.kind


def get_runtime_context() -> RuntimeContext:
    return RuntimeContext()


def exit_actor() -> NoReturn:
    """Ends the actor whose method runs. It does not restart. A key is deleted, and its call returns None."""
    if "actor" not in _context():
        raise TypeError("exit_actor() works only inside an actor")
    if turn := caller.key_turn():
        current().ask("exit_key", turn=turn)
    raise ActorExit


def get_gpu_ids() -> list[int | str]:
    """The GPUs of this task or actor."""
    visible = os.environ.get("CUDA_VISIBLE_DEVICES", "") if "node" in _context() else ""
    return [int(name) if name.isdigit() else name for name in visible.split(",") if name]


def nodes() -> list[dict[str, Any]]:
    """The living nodes."""
    return [
        {
            "NodeID": name,
            "NodeName": name,
            "NodeManagerAddress": address,
            "Alive": True,
            "Resources": {options.RAY_NAMES.get(one, one): amount for one, amount in amounts.items() if ":" not in one},
        }
        for name, address, amounts in current().ask("nodes")
    ]


def cluster_resources() -> dict[str, float]:
    """The resources of all nodes, whether they are in use or not."""
    total: collections.Counter[str] = collections.Counter()
    for node in nodes():
        total.update(node["Resources"])
    return dict(total)


def _context() -> Any:
    return current().ask("context", turn=caller.key_turn())
