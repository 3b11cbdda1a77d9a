"""The bytes of a `PythonValue`: a pickle of protocol 5, followed by its arrays, so that they can be read in place.

The layout is stored with runs, and must stay readable: 64-bit numbers in little-endian order for the flags, the count
of parts and the size of each part; then the parts. The first part is the pickle. Each begins at a multiple of 64.
"""

import copyreg
import ctypes
import io
import pickle
import struct
import sys
from typing import Any

_ALIGNMENT = 64
_HAS_TENSORS = 1


def dump(value: Any) -> list[memoryview]:
    """The pieces to write one after the other. Arrays are not copied."""
    arrays: list[pickle.PickleBuffer] = []
    stream = io.BytesIO()
    pickler = pickle.Pickler(stream, 5, buffer_callback=arrays.append)
    flags = 0

    def reduce_tensor(tensor: Any) -> Any:
        nonlocal flags
        if not _is_plain(tensor):
            return tensor.__reduce_ex__(5)
        flags |= _HAS_TENSORS
        dense = tensor.contiguous()
        memory: Any = (ctypes.c_char * (dense.numel() * dense.element_size())).from_address(dense.data_ptr())
        memory.owner = dense
        return load_tensor, (pickle.PickleBuffer(memory), tensor.dtype, tuple(tensor.shape), tensor.requires_grad)

    if "torch" in sys.modules:  # PyTorch would copy a tensor into the pickle
        pickler.dispatch_table = {**copyreg.dispatch_table, sys.modules["torch"].Tensor: reduce_tensor}
    pickler.dump(value)
    parts = [memoryview(stream.getvalue()), *(array.raw() for array in arrays)]
    head = memoryview(struct.pack(f"<{len(parts) + 2}q", flags, len(parts), *(part.nbytes for part in parts)))
    return [piece for part in (head, *parts) for piece in (part, memoryview(bytes(-part.nbytes % _ALIGNMENT)))]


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


def has_tensors(view: memoryview) -> bool:
    """Whether the value needs a writable view, because PyTorch has no read-only tensors."""
    return bool(struct.unpack_from("<q", view)[0] & _HAS_TENSORS)


def load_tensor(memory: memoryview, dtype: Any, shape: tuple[int, ...], requires_grad: bool) -> Any:
    """Stored pickles name this function."""
    torch = sys.modules["torch"]  # imported for the dtype
    return torch.frombuffer(memory, dtype=dtype).reshape(shape).detach().requires_grad_(requires_grad)


def _is_plain(tensor: Any) -> bool:
    dense = tensor.device.type == "cpu" and tensor.layout == sys.modules["torch"].strided
    special = tensor.is_quantized or tensor.is_nested or tensor.is_conj() or tensor.is_neg() or vars(tensor)
    return bool(dense and not special and tensor.numel() > 0)
