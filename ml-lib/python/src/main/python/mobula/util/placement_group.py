"""Placement groups."""

from mobula._remote.groups import PlacementGroup, placement_group, remove_placement_group

__all__ = ["PlacementGroup", "placement_group", "remove_placement_group"]
