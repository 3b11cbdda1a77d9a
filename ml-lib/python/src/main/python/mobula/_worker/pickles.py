"""The bytes of a `PythonValue`: a pickle of protocol 5, followed by its arrays, so that they can be read in place.

The layout is stored with runs, and must stay readable: 64-bit numbers in little-endian order for the flags, the count
of parts and the size of each part; then the parts. The first part is the pickle. Each begins at a multiple of 64.
"""

import contextlib
import contextvars
import copyreg
import ctypes
import io
import pickle
import struct
import sys
import types
from collections.abc import Callable, Iterator
from typing import Any

_ALIGNMENT = 64
_HAS_TENSORS = 1
"""Tells a worker of release f9ca2fbd that the value needs writable memory."""

_name_in_workers: contextvars.ContextVar[Callable[[Any], str]] = contextvars.ContextVar("name_in_workers")


class Pickle:
    """A pickled value. Its arrays are not copied."""

    def __init__(
        self,
        value: Any,
        *,
        lists_objects: bool = False,
        external: Callable[[Any], Any] | None = None,
        pickler_class: Callable[..., pickle.Pickler] | None = None,
    ) -> None:
        """`external` gives the persistent id of an object that is stored elsewhere, and None for any other."""
        self.value = value
        self.arrays: list[pickle.PickleBuffer] = []
        self._flags = 0
        stream = io.BytesIO()
        pickler = (pickler_class or _pickler_class(external))(stream, 5, buffer_callback=self.arrays.append)
        if pickler_class is None and "torch" in sys.modules:  # PyTorch would copy a tensor into the pickle
            pickler.dispatch_table = {**copyreg.dispatch_table, sys.modules["torch"].Tensor: self._reduce_tensor}
        pickler.dump(value)
        self.stream = stream.getvalue()
        self.objects: dict[int, tuple[int, Any]] = pickler.memo.copy() if lists_objects else {}
        """The objects within the value by their ids, each with its number."""

    def pieces(self) -> list[memoryview]:
        """The bytes to write one after the other."""
        parts = [memoryview(self.stream), *(array.raw() for array in self.arrays)]
        sizes = (part.nbytes for part in parts)
        head = memoryview(struct.pack(f"<{len(parts) + 2}q", self._flags, len(parts), *sizes))
        return [piece for part in (head, *parts) for piece in (part, memoryview(bytes(-part.nbytes % _ALIGNMENT)))]

    def _reduce_tensor(self, tensor: Any) -> Any:
        if not _is_plain(tensor):
            return tensor.__reduce_ex__(5)
        self._flags |= _HAS_TENSORS
        dense = tensor.contiguous()
        memory: Any = (ctypes.c_char * (dense.numel() * dense.element_size())).from_address(dense.data_ptr())
        memory.owner = dense
        return load_tensor, (pickle.PickleBuffer(memory), tensor.dtype, tuple(tensor.shape), tensor.requires_grad)


@contextlib.contextmanager
def naming_main(target_of: Callable[[Any], str]) -> Iterator[None]:
    """Pickles the classes and functions of the main script under the names by which a worker imports them."""
    token = _name_in_workers.set(target_of)
    try:
        yield
    finally:
        _name_in_workers.reset(token)


def _pickler_class(external: Callable[[Any], Any] | None) -> type[pickle.Pickler]:
    """Each hook costs a call for each object, so a class has only those that are needed."""
    hooks: dict[str, Any] = {"persistent_id": staticmethod(external)} if external else {}
    if _name_in_workers.get(None):
        hooks["reducer_override"] = staticmethod(_reduce_main)
    return type("Pickler", (pickle.Pickler,), hooks) if hooks else pickle.Pickler


def _reduce_main(value: Any) -> Any:
    if isinstance(value, type | types.FunctionType) and value.__module__ == "__main__":
        import pkgutil  # slow to import, and workers rarely need it

        return pkgutil.resolve_name, (_name_in_workers.get()(value),)
    return NotImplemented


def load(view: memoryview) -> Any:
    """The value, whose arrays lie in the view. They are writable if the view is."""
    _, count = struct.unpack_from("<2q", view)
    at = 8 * (count + 2)
    parts = []
    for size in struct.unpack_from(f"<{count}q", view, 16):
        at += -at % _ALIGNMENT
        parts.append(view[at : at + size])
        at += size
    return pickle.loads(parts[0], buffers=parts[1:])


def load_tensor(memory: memoryview, dtype: Any, shape: tuple[int, ...], requires_grad: bool) -> Any:
    """Stored pickles name this function."""
    torch = sys.modules["torch"]  # imported for the dtype
    return torch.frombuffer(memory, dtype=dtype).reshape(shape).detach().requires_grad_(requires_grad)


def _is_plain(tensor: Any) -> bool:
    dense = tensor.device.type == "cpu" and tensor.layout == sys.modules["torch"].strided
    special = tensor.is_quantized or tensor.is_nested or tensor.is_conj() or tensor.is_neg() or vars(tensor)
    return bool(dense and not special and tensor.numel() > 0)
