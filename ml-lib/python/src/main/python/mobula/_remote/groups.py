"""Placement groups, and the strategies that choose a bundle or a node."""

from __future__ import annotations

import dataclasses
import math
import time
import warnings
from collections.abc import Mapping, Sequence
from typing import Any

from mobula._protocol.messages import Held
from mobula._remote import options
from mobula._remote.program import current
from mobula._remote.refs import ObjectRef, get
from mobula._remote.values import pack
from mobula.exceptions import GetTimeoutError, TaskUnschedulableError

_STRATEGIES = ("PACK", "SPREAD", "STRICT_PACK", "STRICT_SPREAD")
_OWN_NAMES = {ray: own for own, ray in options.RAY_NAMES.items()}
_made: list[PlacementGroup] = []
"""The groups that this process has made."""


class PlacementGroup:
    """Bundles of resources that are reserved together. It ends with `remove_placement_group` or with its program."""

    def __init__(self, bundles: list[dict[str, float]], strategy: str, name: str) -> None:
        self.bundle_specs = bundles
        self.bundle_count = len(bundles)
        self._facts = {"name": name, "strategy": strategy, "bundles": dict(enumerate(bundles))}
        made = current().ask("reserve", list(map(_own_names, bundles)), strategy, name, pack(True, "True"))
        self._group: ObjectRef[Any] = ObjectRef(made[0])
        self._ready: ObjectRef[bool] = ObjectRef(made[1])
        self.id = self._ready.binary()
        self._is_reserved = False
        self._actors = [0.0] * len(bundles)
        self._tasks = [0.0] * len(bundles)
        """For each bundle, the shares of it that this process has asked for so far."""

    def ready(self) -> ObjectRef[bool]:
        """A ref that has a value when the bundles are reserved."""
        return self._ready

    def wait(self, timeout_seconds: float | None = 30) -> bool:
        """Returns whether the bundles were reserved in time. If they fit no node, only a wait without a limit fails."""
        start = time.monotonic()
        try:
            self._is_reserved = self._is_reserved or get(self._ready, timeout=timeout_seconds)
        except GetTimeoutError:
            return False
        except TaskUnschedulableError as error:
            if timeout_seconds is None or timeout_seconds == math.inf:
                raise
            warnings.warn(str(error), stacklevel=2)
            with current().waiting():  # a loop around this call must not spin
                time.sleep(max(0, start + timeout_seconds - time.monotonic()))
            return False
        return True

    def __eq__(self, other: object) -> bool:
        return isinstance(other, PlacementGroup) and self.id == other.id

    def __hash__(self) -> int:
        return hash(self.id)

    def _strategy(self, index: int | None, captures: bool | None) -> options.Strategy:
        return PlacementGroupSchedulingStrategy(self, -1 if index is None else index, captures)

    def _row(self) -> dict[str, Any]:
        return {"placement_group_id": self.id.hex(), "state": "CREATED" if self.wait(0) else "PENDING", **self._facts}

    def _choose(self, index: int, needed: Mapping[str, float], is_actor: bool) -> int:
        """Takes turns among the bundles that are large enough, and prefers those that actors have not filled."""
        shares = {at: _share(needed, bundle) for at, bundle in enumerate(self.bundle_specs) if index in (-1, at)}
        fitting = [at for at, share in shares.items() if share <= 1]
        if not fitting:
            where = "no bundle" if index == -1 else f"no bundle {index}"
            raise ValueError(f"The placement group has {where} with room for {needed}. It has {self.bundle_specs}")
        used = self._actors if is_actor else self._tasks
        chosen = min(fitting, key=lambda at: (round(self._actors[at] + shares[at], 6) > 1, used[at] + shares[at]))
        used[chosen] += shares[chosen]
        return chosen


def _share(needed: Mapping[str, float], bundle: Mapping[str, float]) -> float:
    room = _own_names(bundle)
    return max((amount / room[name] if room.get(name) else 2 for name, amount in needed.items() if amount), default=0)


def _own_names(bundle: Mapping[str, float]) -> dict[str, float]:
    return {_OWN_NAMES.get(name, name): amount for name, amount in bundle.items()}


def placement_group(
    bundles: Sequence[Mapping[str, float]], strategy: str | None = None, name: str = "", **other: Any
) -> PlacementGroup:
    """Begins to reserve the bundles, such as `[{"CPU": 2}, {"CPU": 1, "GPU": 1}]`."""
    if given := [option for option, value in other.items() if value]:
        raise ValueError(f"Mobula does not have the option {given[0]} for placement groups")
    if (strategy := "PACK" if strategy is None else strategy) not in _STRATEGIES:
        raise ValueError(f"strategy is {strategy!r}, but must be one of {', '.join(_STRATEGIES)}")
    if not bundles or not all(isinstance(bundle, Mapping) and any(bundle.values()) for bundle in bundles):
        raise ValueError(f'bundles is {bundles!r}, but must be a list of resources, such as [{{"CPU": 1}}]')
    if name and _named(name):
        raise ValueError(f"This process has a placement group {name!r} already. Remove it, or choose another name")
    specs = [{resource: float(amount) for resource, amount in bundle.items()} for bundle in bundles]
    _own_groups().append(group := PlacementGroup(specs, strategy, name or ""))
    return group


def _own_groups() -> list[PlacementGroup]:
    _made[:] = [group for group in _made if group._group._held.connection is current()]
    return _made


def _named(name: str) -> list[PlacementGroup]:
    return [group for group in _own_groups() if group._facts["name"] == name]


def get_placement_group(placement_group_name: str) -> PlacementGroup:
    """Finds a group that this process has made."""
    if not (placement_group_name and (found := _named(placement_group_name))):
        raise ValueError(f"This process has made no placement group {placement_group_name!r}. Pass the group itself")
    return found[0]


def get_current_placement_group() -> PlacementGroup | None:
    """The group of the task or actor that runs here."""
    return getattr(options.running.get("scheduling_strategy"), "placement_group", None)


def placement_group_table(placement_group: PlacementGroup | None = None) -> dict[str, Any]:
    """Describes one group, or by their ids the groups that this process has made and not removed."""
    return placement_group._row() if placement_group else {group.id.hex(): group._row() for group in _own_groups()}


def remove_placement_group(placement_group: PlacementGroup) -> None:
    """Frees the bundles, and ends the tasks and actors in them."""
    current().ask("unreserve", placement_group._group._held)
    placement_group._facts["state"] = "REMOVED"
    _made[:] = [group for group in _made if group != placement_group]


@dataclasses.dataclass(frozen=True)
class PlacementGroupSchedulingStrategy(options.Strategy):
    """Runs work in a bundle. The first use waits until the group is reserved."""

    placement_group: PlacementGroup | None
    placement_group_bundle_index: int = -1
    placement_group_capture_child_tasks: bool | None = None

    def _of_children(self) -> options.Strategy | None:
        captures = self.placement_group_capture_child_tasks
        return dataclasses.replace(self, placement_group_bundle_index=-1) if captures else None

    def _place(self, resources: Mapping[str, float], is_actor: bool) -> tuple[dict[str, Any], list[Held]]:
        if (group := self.placement_group) is None:
            return {}, []
        bundle = group._choose(self.placement_group_bundle_index, resources, is_actor)
        group.wait(None)
        return {"bundle": bundle}, [group._group._held]


@dataclasses.dataclass(frozen=True)
class NodeAffinitySchedulingStrategy(options.Strategy):
    """Runs work on one node. If `soft`, another node may take it when that one has no room."""

    node_id: str
    soft: bool

    def _place(self, resources: Mapping[str, float], is_actor: bool) -> tuple[dict[str, Any], list[Held]]:
        return {"preferredNode" if self.soft else "node": self.node_id}, []
