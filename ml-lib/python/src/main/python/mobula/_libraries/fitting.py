"""`sweep` and `train`."""

import dataclasses
from collections.abc import Mapping, Sequence
from typing import Any

from mobula._flow import inputs
from mobula._libraries.results import SweepResults
from mobula._libraries.script import Code, Needs, Script, collect_files
from mobula._libraries.settings import StepStart, note
from mobula._remote.options import text as checked_text


@dataclasses.dataclass(frozen=True)
class TrainResult:
    """The result of `train`."""

    value: Any
    """The value that rank 0 has returned."""
    metrics: dict[str, Any]
    """The last report of rank 0."""
    checkpoint: Any
    """The newest checkpoint, or None."""
    steps: int
    restarts: int


def sweep(
    name: str,
    function: Code,
    /,
    *,
    with_: Mapping[str, object] | None = None,
    keep_checkpoints: int = 1,
    detached: bool = False,
    quiet: bool = False,
    preload: Sequence[str] = (),
    **options: Any,
) -> SweepResults:
    """Runs a sweep, and returns its results. It is saved under its name, so the same call continues it later.

    The options are the keys of the step `sweep`, with `_` for `-`. After an edit, `if_changed` says what becomes
    of the saved trials. `retry_failed=True` runs the failed ones again.

    Args:
        function: `train(config, trial)`, or Optuna's `objective(trial)`. It sees the values of its script.
        with_: its further arguments. A ref arrives as its value.
        keep_checkpoints: the number of best trials that keep their checkpoints.
        detached: the cluster runs the sweep, so that it goes on when this program ends.
        quiet: prints no progress.
        preload: modules that a node imports once, and not for each trial.
    """
    inputs.refuse_keywords_of_optuna(options)
    if type(keep_checkpoints) is not int or keep_checkpoints < 0:
        raise ValueError(f"keep_checkpoints is {keep_checkpoints!r}. Give a whole number from 0 on")
    script = Script(function, outlives_program=detached)
    script.add_arguments(with_)
    own = {"isDetached": bool(detached), "isQuiet": bool(quiet), "keptCheckpoints": min(keep_checkpoints, 1 << 30)}
    needs = Needs(StepStart(is_sweep=True, retried=None), preload)
    try:
        answer = script.start("sweep", needs, _entry("sweep", name, script, options) | own)
    except KeyboardInterrupt:
        note(f"The reports of {name} so far are saved. Repeat the call to get the rest")
        raise
    if detached:
        collect_files()
    if any(trial["files"] for trial in answer["trials"]):
        note(f'The sweep {name} keeps the files that its trials have written. Get them with .copy_files("trials")')
    maximizes = options.get("maximize") is not None
    return SweepResults(answer, maximizes, options["maximize" if maximizes else "minimize"])


def train(
    name: str,
    function: Code,
    /,
    *,
    with_: Mapping[str, object] | None = None,
    preload: Sequence[str] = (),
    **options: Any,
) -> TrainResult:
    """Calls `function(worker)` on each rank. The run is saved under its name, so the same call continues it later.

    The options are the keys of the step `train`, with `_` for `-`. The other arguments are those of `sweep`.
    """
    script = Script(function, outlives_program=False)
    script.add_arguments(with_)
    needs = Needs(StepStart(is_sweep=False, retried=None), preload)
    return TrainResult(**script.start("train", needs, _entry("train", name, script, options)))


def _entry(kind: str, name: str, script: Script, options: Mapping[str, object]) -> dict[str, object]:
    keys, _, _ = inputs.step_keys(options)
    text = inputs.options_file({kind: keys | {"python": script.target}}, keys)
    return {"name": checked_text("The name", name), "text": text.decode()}
