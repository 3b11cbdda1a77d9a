"""The types of actors, and `exit_actor`."""

from mobula._remote.actors import ActorClass, ActorHandle, ActorMethod
from mobula._remote.context import exit_actor

__all__ = ["ActorClass", "ActorHandle", "ActorMethod", "exit_actor"]
