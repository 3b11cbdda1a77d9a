"""One writable mapping of the object store, in which the system copies a page when it is first written.

A new mapping for each argument would fault each of its pages in again, which takes longer than reading them. This one
stays, and drops only the pages of a place that was written. Linux tells of those in `/proc/self/pagemap`.
"""

import ctypes
import functools
import mmap
import os
import sys
import weakref
from typing import Any

_MAP_NORESERVE = 0x4000
_FAULTS_IN_USAGE = slice(8, 10)
_ENTRY_BYTES = 8
_PRESENT, _SWAPPED, _OF_FILE = 0x80, 0x40, 0x20
_UNWRITTEN = bytes(flags for flags in range(256) if not flags & _SWAPPED and (flags & _OF_FILE or not flags & _PRESENT))

_libc = ctypes.CDLL(None)


class PrivatePages:
    """Used by one thread at a time, but a place may be given back by any."""

    def __init__(self, file: str) -> None:
        with open(file, "rb") as store:
            self._pages = mmap.mmap(store.fileno(), 0, flags=mmap.MAP_PRIVATE | _MAP_NORESERVE)
        self._address = ctypes.addressof(ctypes.c_char.from_buffer(self._pages))
        self._taken: set[range] = set()
        faults_before = _faults()
        self._pages[0] = 0
        if _faults() == faults_before or not self._is_written(range(1)):
            raise OSError("This system does not report written pages")
        self._pages.madvise(mmap.MADV_DONTNEED, 0, mmap.PAGESIZE)

    def take(self, offset: int, size: int) -> Any:
        """The place as a ctypes array. None if one of its pages is in use, where a write would show twice."""
        pages = range(offset // mmap.PAGESIZE, -(-(offset + size) // mmap.PAGESIZE))
        if any(other.start < pages.stop and pages.start < other.stop for other in self._taken.copy()):
            return None
        memory = (ctypes.c_char * size).from_buffer(self._pages, offset)
        self._taken.add(pages)
        weakref.finalize(memory, self._give_back, pages, _faults()).atexit = False
        return memory

    def _give_back(self, pages: range, faults_before: tuple[int, int]) -> None:
        try:
            if _faults() != faults_before and self._is_written(pages):
                self._pages.madvise(mmap.MADV_DONTNEED, pages.start * mmap.PAGESIZE, len(pages) * mmap.PAGESIZE)
        except OSError:
            return  # the pages stay taken, so nobody sees what was written
        self._taken.remove(pages)

    def _is_written(self, pages: range) -> bool:
        with open("/proc/self/pagemap", "rb", buffering=0) as table:
            first = self._address // mmap.PAGESIZE + pages.start
            entries = os.pread(table.fileno(), len(pages) * _ENTRY_BYTES, first * _ENTRY_BYTES)
        flags = entries[_ENTRY_BYTES - 1 :: _ENTRY_BYTES]
        return len(flags) < len(pages) or bool(flags.translate(None, _UNWRITTEN))


def _faults() -> tuple[int, int]:
    """Changes at the first write to a page, and is much cheaper to read than the table of pages."""
    usage = (ctypes.c_long * 32)()
    _libc.getrusage(0, usage)  # an import of the module `resource` would hide a user's module of that name
    return os.getpid(), sum(usage[_FAULTS_IN_USAGE])


def of(file: str) -> PrivatePages | None:
    """None if this system has no such mapping."""
    return _of(file, os.stat(file).st_ino) if sys.platform == "linux" and sys.byteorder == "little" else None


def forget() -> None:
    """Each mapping then ends with its last place."""
    _of.cache_clear()


@functools.cache
def _of(file: str, inode: int) -> PrivatePages | None:
    try:
        return PrivatePages(file)
    except OSError:
        return None
