"""Pickles functions that have no name."""

import marshal
import pkgutil
from types import CodeType, FunctionType
from typing import Any

from mobula._names import has_name, is_local_class
from mobula._snapshot import by_value, reader


class FunctionPickler(by_value.Pickler):
    """Pickles classes by name, because after a code replay a stored copy would differ from the new class.

    The local classes of a run's input are the exception: each replay gets them from the same pickle.
    """

    writes_input = False

    def reducer_override(self, part: Any) -> Any:
        if isinstance(part, CodeType):  # cloudpickle would drop the name of the file, which tracebacks need
            return reader.load_code, (reader.PYTHON, marshal.dumps(part))
        if isinstance(part, type):
            is_of_input = is_local_class(part) and (self.writes_input or by_value.has_arrived(part))
            return super().reducer_override(part) if is_of_input or part.__module__ == "builtins" else NotImplemented
        if not (callable(part) and has_name(part)):
            return super().reducer_override(part)
        if isinstance(part, FunctionType) or not hasattr(part, "__wrapped__"):
            return NotImplemented
        return pkgutil.resolve_name, (f"{part.__module__}:{part.__qualname__}",)  # such as a workflow
