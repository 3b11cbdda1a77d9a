"""Placement groups, and the strategies that choose a bundle or a node."""

from __future__ import annotations

import dataclasses
from collections.abc import Mapping, Sequence
from typing import Any

from mobula._protocol.messages import Held
from mobula._remote import options
from mobula._remote.program import current
from mobula._remote.refs import ObjectRef, get
from mobula._remote.values import pack
from mobula.exceptions import GetTimeoutError

_STRATEGIES = ("PACK", "SPREAD", "STRICT_PACK", "STRICT_SPREAD")
_OWN_NAMES = {ray: own for own, ray in options.RAY_NAMES.items()}


class PlacementGroup:
    """Bundles of resources that are reserved together. It ends with `remove_placement_group` or with its program."""

    def __init__(self, bundles: list[dict[str, float]], group: ObjectRef[Any], ready: ObjectRef[bool]) -> None:
        self.bundle_specs = bundles
        self.bundle_count = len(bundles)
        self._group = group
        self._ready = ready
        self._is_reserved = False
        self._actors = [0.0] * len(bundles)
        self._tasks = [0.0] * len(bundles)
        """For each bundle, the shares of it that this process has asked for so far."""

    def ready(self) -> ObjectRef[bool]:
        """A ref that has a value when the bundles are reserved."""
        return self._ready

    def wait(self, timeout_seconds: float | None = 30) -> bool:
        """Returns whether the bundles were reserved in time."""
        try:
            self._is_reserved = self._is_reserved or get(self._ready, timeout=timeout_seconds)
        except GetTimeoutError:
            return False
        return True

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


def placement_group(bundles: Sequence[Mapping[str, float]], strategy: str = "PACK", **other: Any) -> PlacementGroup:
    """Begins to reserve the bundles, such as `[{"CPU": 2}, {"CPU": 1, "GPU": 1}]`."""
    if given := [name for name, value in other.items() if value]:
        raise ValueError(f"Mobula does not have the option {given[0]} for placement groups")
    if strategy not in _STRATEGIES:
        raise ValueError(f"strategy is {strategy!r}, but must be one of {', '.join(_STRATEGIES)}")
    if not bundles or not all(isinstance(bundle, Mapping) and any(bundle.values()) for bundle in bundles):
        raise ValueError(f'bundles is {bundles!r}, but must be a list of resources, such as [{{"CPU": 1}}]')
    specs = [{name: float(amount) for name, amount in bundle.items()} for bundle in bundles]
    group, ready = current().ask("reserve", list(map(_own_names, specs)), strategy, pack(True, "True"))
    return PlacementGroup(specs, ObjectRef(group), ObjectRef(ready))


def remove_placement_group(placement_group: PlacementGroup) -> None:
    """Frees the bundles, and ends the tasks and actors in them."""
    current().ask("unreserve", placement_group._group._held)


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
