"""Tools on top of tasks and actors, in the places where Ray has them."""

from mobula.util import scheduling_strategies
from mobula.util.placement_group import placement_group, remove_placement_group

__all__ = ["placement_group", "remove_placement_group", "scheduling_strategies"]
