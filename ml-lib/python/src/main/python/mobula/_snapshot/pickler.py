"""Pickles functions that have no name."""

import marshal
import pkgutil
from types import CodeType, FunctionType
from typing import Any

import cloudpickle

from mobula._names import generator_of, has_name, random_module_of
from mobula._snapshot import reader


class FunctionPickler(cloudpickle.Pickler):  # type: ignore[misc]
    """Pickles classes only by name. After a code replay, a stored copy of a class would differ from the new class."""

    def reducer_override(self, part: Any) -> Any:
        if isinstance(part, CodeType):  # cloudpickle would drop the name of the file, which tracebacks need
            return reader.load_code, (reader.PYTHON, marshal.dumps(part))
        if module := random_module_of(part):
            return generator_of, (module,)
        if isinstance(part, type):
            return super().reducer_override(part) if part.__module__ == "builtins" else NotImplemented
        if not (callable(part) and has_name(part)):
            return super().reducer_override(part)
        if isinstance(part, FunctionType) or not hasattr(part, "__wrapped__"):
            return NotImplemented
        return pkgutil.resolve_name, (f"{part.__module__}:{part.__qualname__}",)  # such as a workflow
