"""Lets a worker survive SIGTERM, which Slurm and a shutdown send to all processes. The node ends it after its drain."""

import os
import resource
import signal
import threading

_signals = 0


def carry_on(*_: object) -> None:
    global _signals
    _signals += 1


def survive() -> None:
    """Forks of the worker still end on SIGTERM, because `multiprocessing` stops them with it."""
    masks = threading.local()

    def block() -> None:  # a signal just after the fork would reach the handler
        masks.before = signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])

    def unblock() -> None:
        signal.pthread_sigmask(signal.SIG_SETMASK, masks.before)

    def restore_default() -> None:
        if signal.getsignal(signal.SIGTERM) is carry_on:
            signal.signal(signal.SIGTERM, signal.SIG_DFL)
        unblock()

    signal.signal(signal.SIGTERM, carry_on)
    signal.siginterrupt(signal.SIGTERM, False)
    os.register_at_fork(before=block, after_in_parent=unblock, after_in_child=restore_default)


class Watch:
    """Watches one call. If the signal has ended a program that the call has started, its result may be incomplete."""

    def __init__(self) -> None:
        self._signals = _signals
        self._ended_children = resource.getrusage(resource.RUSAGE_CHILDREN)

    def die_if_in_doubt(self) -> None:
        """The call then counts as lost."""
        if _signals != self._signals and self._had_children():
            os._exit(128 + signal.SIGTERM)

    def _had_children(self) -> bool:
        try:
            os.waitpid(-1, os.WNOHANG)
        except ChildProcessError:
            return resource.getrusage(resource.RUSAGE_CHILDREN) != self._ended_children
        return True
