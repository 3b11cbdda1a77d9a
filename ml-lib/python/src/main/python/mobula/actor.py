"""The types of actors, and `exit_actor`."""

from mobula._remote.actors import ActorClass, ActorHandle, ActorMethod
from mobula._remote.context import exit_actor
from mobula._remote.keys import ActorsByKey, KeyHandle
from mobula.exceptions import ActorClassInheritanceException as ActorClassInheritanceException

__all__ = ["ActorClass", "ActorHandle", "ActorMethod", "ActorsByKey", "KeyHandle", "exit_actor"]
