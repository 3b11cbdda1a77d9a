"""Tools on top of tasks and actors, in the places where Ray has them."""

from mobula.util import scheduling_strategies
from mobula.util.actor_pool import ActorPool
from mobula.util.executor import Executor
from mobula.util.placement_group import placement_group, remove_placement_group

__all__ = ["ActorPool", "Executor", "placement_group", "remove_placement_group", "scheduling_strategies"]
