"""Reads and writes places in the file of the node's object store."""

import ctypes
import functools
import mmap
import os
import threading
from typing import Any

from mobula._values import forks, private_pages

_MIN_MAPPED_BYTES = 1 << 18
"""A smaller place is copied faster than it is mapped."""

_MIN_PARALLEL_BYTES = 8 << 20
_MADV_POPULATE_READ = 22

_libc = ctypes.CDLL(None, use_errno=True)
_libc.mmap.restype = ctypes.c_void_p
_libc.mmap.argtypes = [ctypes.c_void_p, ctypes.c_size_t, ctypes.c_int, ctypes.c_int, ctypes.c_int, ctypes.c_int64]
_libc.munmap.argtypes = [ctypes.c_void_p, ctypes.c_size_t]
_libc.madvise.argtypes = [ctypes.c_void_p, ctypes.c_size_t, ctypes.c_int]

_addresses: dict[tuple[int, int, int], int] = {}
"""The start of each mapped store, by inode, size and protection. A mapping stays, so a page faults only once."""

_mapping = threading.RLock()


class Place:
    """A place that Java has lent. Every view of it keeps this object alive."""

    def __init__(self, file: str, offset: int, size: int) -> None:
        self.file, self.offset, self.size = file, offset, size

    def read_only(self) -> memoryview:
        return self._view((ctypes.c_char * self.size).from_address(_start(self.file) + self.offset)).toreadonly()

    def private(self) -> memoryview:
        """A writable view. The system copies a page when it is first written, so the store does not change."""
        if self.size < _MIN_MAPPED_BYTES:
            return memoryview(bytearray(self.read_only()))
        with _mapping:
            lasting = private_pages.of(self.file)
            if lasting and (memory := lasting.take(self.offset, self.size)) is not None:
                return self._view(memory)
        skipped = self.offset % mmap.ALLOCATIONGRANULARITY
        with open(self.file, "rb") as store:
            pages = mmap.mmap(
                store.fileno(), skipped + self.size, offset=self.offset - skipped, access=mmap.ACCESS_COPY
            )
        return self._view((ctypes.c_char * self.size).from_buffer(pages, skipped))

    def _view(self, memory: Any) -> memoryview:
        memory.loan = self
        forks.note_view(self)
        return memoryview(memory).cast("B")


def _start(file: str, protection: int = mmap.PROT_READ) -> int:
    status = os.stat(file)
    key = status.st_ino, status.st_size, protection
    if key not in _addresses:
        with open(file, "r+b") as store:
            address = _libc.mmap(None, status.st_size, protection, mmap.MAP_SHARED, store.fileno(), 0)
        if address == ctypes.c_void_p(-1).value:
            raise OSError(ctypes.get_errno(), "Cannot map the object store: " + os.strerror(ctypes.get_errno()))
        _addresses[key] = address
    return _addresses[key]


def unmap_unused() -> None:
    """A mapping would keep the memory of an embedded node after its end. This keeps those that may have views."""
    with _mapping:
        for inode, size, protection in list(_addresses):
            if protection & mmap.PROT_WRITE:
                _libc.munmap(_addresses.pop((inode, size, protection)), size)
        _populate.cache_clear()
        private_pages.forget()


def write(file: str, offset: int, pieces: list[memoryview], threads: int = 1) -> None:
    """Fills a place that Java has reserved."""
    with _mapping:
        address = _start(file, mmap.PROT_READ | mmap.PROT_WRITE) + offset
        size = sum(piece.nbytes for piece in pieces)
        if threads == 1 or not any(map(_is_for_threads, pieces)):
            _populate(address, size)
        place = memoryview((ctypes.c_char * size).from_address(address)).cast("B")
        for piece in pieces:
            if threads > 1 and _is_for_threads(piece):
                _copy_in_threads(piece, place, threads)
            else:
                place[: piece.nbytes] = piece
            place = place[piece.nbytes :]


def _is_for_threads(piece: memoryview) -> bool:
    """Only a writable view tells its address."""
    return piece.nbytes >= _MIN_PARALLEL_BYTES and not piece.readonly


def _copy_in_threads(source: memoryview, target: memoryview, threads: int) -> None:
    """Each thread maps and fills its share. Both calls let other threads run."""
    from concurrent.futures import ThreadPoolExecutor  # slow to import

    to, start = (ctypes.addressof(ctypes.c_char.from_buffer(view)) for view in (target, source))
    share = -(-source.nbytes // threads)

    def copy(at: int) -> None:
        size = min(share, source.nbytes - at)
        _populate(to + at, size)
        ctypes.memmove(to + at, start + at, size)

    with ThreadPoolExecutor(threads - 1) as pool:  # after Ctrl-C, its end waits for the copies
        others = pool.map(copy, range(share, source.nbytes, share))
        copy(0)
        list(others)


@functools.lru_cache(maxsize=64)
def _populate(address: int, size: int) -> None:
    """Maps the pages in one call, which is four times as fast as their faults. Old kernels refuse it."""
    _libc.madvise(address - address % mmap.PAGESIZE, size, _MADV_POPULATE_READ)
