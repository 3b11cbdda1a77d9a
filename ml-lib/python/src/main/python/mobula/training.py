"""The view that a training loop has of its run."""

from __future__ import annotations

import os
from functools import cached_property
from typing import Any


class Worker:
    """One rank of a training run. A function gets it as its first argument; a script calls `current_worker`.

    Attributes:
        rank: the number of this rank, from 0.
        size: the number of ranks.
        local_rank: the number of this rank on its node. With one GPU for each rank, it is the number of that GPU.
        iteration: the number of reports that the run has completed, including those before a restart.
    """

    _current: Worker | None = None

    def __init__(self, iteration: int) -> None:
        self.rank = int(os.environ["RANK"])
        self.size = int(os.environ["WORLD_SIZE"])
        self.local_rank = int(os.environ["LOCAL_RANK"])
        self.iteration = iteration

    @cached_property
    def checkpoint(self) -> Any:
        """The checkpoint from which this attempt continues, or None at the start of the run."""
        from mobula._protocol.caller import ask

        return ask("checkpoint")

    def should_checkpoint(self) -> bool:
        """Whether the next report should have a checkpoint, because a node is going away. All ranks agree."""
        from mobula._protocol.caller import ask

        return bool(ask("should_checkpoint"))

    def report(self, *, checkpoint: object = None, **metrics: object) -> None:
        """Reports the metrics of a step, and waits until all ranks have done so.

        The checkpoint is any value that pickle takes. That of rank 0 is saved before this method returns, and
        stands for all ranks. So the others pass the same state, or none.
        """
        from mobula._protocol.caller import ask
        from mobula._values import rank_states
        from mobula._values.metrics import plain_metrics
        from mobula._values.values import pickled

        if isinstance(checkpoint, os.PathLike):
            raise TypeError(
                f"A rank cannot save a folder or a file as its checkpoint, only the name {checkpoint}. Pass the state"
                " itself. If the files stay in a folder that all nodes share, pass str(path)"
            )
        state: list[object] = [] if checkpoint is None else [pickled(checkpoint)]
        if state and self.size > 1:
            state.append(rank_states.checksum(checkpoint))
        ask("report", plain_metrics(metrics), *state)
        self.iteration += 1


def current_worker() -> Worker | None:
    """The rank that this process runs, or None if no training run of Mobula has started it, as under torchrun."""
    return Worker._current
