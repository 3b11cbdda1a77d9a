"""Cloudpickle, in the place where Ray has its copy."""

from cloudpickle import CloudPickler, Pickler, dump, dumps, load, loads
from cloudpickle import register_pickle_by_value as register_pickle_by_value
from cloudpickle import unregister_pickle_by_value as unregister_pickle_by_value

__all__ = ["CloudPickler", "Pickler", "dump", "dumps", "load", "loads"]
