"""Starts, retries, registers and schedules workflows."""

from collections.abc import Mapping
from datetime import datetime
from typing import Any, Literal, ParamSpec, TypeVar

from mobula._flow import inputs
from mobula._flow.parameters import IfChanged
from mobula._flow.workflow import Workflow, inputs_of, require_workflow
from mobula._libraries.runs import OwnRun, Run
from mobula._libraries.script import Needs, Script, value_of
from mobula._names import MAIN
from mobula._remote.options import text
from mobula._settings import preview
from mobula._values import pickles
from mobula._values.plain import for_python, json_bytes, to_json
from mobula._values.values import data

P = ParamSpec("P")
R = TypeVar("R")


def start(workflow: Workflow[P, R], /, *args: P.args, **kwargs: P.kwargs) -> Run[R]:
    """Starts a new run, and returns when it is on disk. For an argument that is a ref, the run saves the value."""
    require_workflow(workflow)
    return _start(workflow, workflow.input(*args, **kwargs), {})


def start_once(key: str, workflow: Workflow[P, R], /, *args: P.args, **kwargs: P.kwargs) -> Run[R]:
    """Like `start`, but returns the workflow's run with this key if there is one, and continues it."""
    require_workflow(workflow)
    return _start(workflow, workflow.input(*args, **kwargs), {"key": text("The key", key)})


def _start(workflow: Workflow[..., R], given: Mapping[str, object], settings: dict[str, str]) -> Run[R]:
    script = Script(workflow, outlives_program=True)
    input = {name: value_of(argument) for name, argument in given.items()}
    with pickles.naming_main(script.add_code):
        pickles.Pickle(input)  # finds the script's classes and functions in it
    with pickles.naming_main(lambda code: f"{MAIN}:{code.__qualname__}"):
        id, run = script.start("workflow", Needs(), settings | {"target": script.target}, for_python(input))
    return Run(id, OwnRun(id, run, script))


def retry(
    run: str | Run[Any],
    workflow: Workflow[..., R],
    *,
    from_step: str | None = None,
    if_changed: IfChanged | None = None,
) -> Run[R]:
    """Continues an ended run with the code as it is now. Finished steps keep their results.

    Args:
        run: a run of this workflow, or its id.
        from_step: this step runs again, and so do those after it.
        if_changed: what becomes of the saved work of a sweep or a training run that has changed.
    """
    require_workflow(workflow)
    if if_changed not in (None, "stop", "keep", "repeat"):
        raise ValueError(f"if_changed is {if_changed!r}. Give 'stop', 'keep' or 'repeat'")
    id = run.id if isinstance(run, Run) else text("The id of the run", run)
    script = Script(workflow, outlives_program=True)
    script.add_classes()
    settings = {"run": id, "from": None if from_step is None else text("from_step", from_step), "ifChanged": if_changed}
    return Run(id, OwnRun(id, _ask_with_definition("retry", script, workflow, settings), script))


def register(workflow: Workflow[..., Any]) -> None:
    """Stores a workflow under its name, so that the command, the dashboard and any client can start it.

    A further call replaces the code, and keeps the schedule. Without a cluster, it holds while this program runs.
    """
    require_workflow(workflow)
    preview.refuse_change()
    _ask_with_definition("register", Script(workflow, outlives_program=True), workflow, {})


def schedule(
    workflow: Workflow[..., Any],
    /,
    input: Mapping[str, object] | None = None,
    *,
    cron: str | None = None,
    every: str | None = None,
    once: str | datetime | None = None,
    zone: str | None = None,
    overlap: Literal["queue", "skip", "replace", "allow"] | None = None,
    missed: Literal["last", "all", "none"] | None = None,
    unless: Mapping[str, str] | None = None,
    start_paused: bool | None = None,
) -> None:
    """Registers a workflow, and starts it at the times of `cron`, `every` or `once`, by the trigger `NAME.schedule`.

    A further call replaces the code and the schedule. Without a cluster, it holds while this program runs.

    Args:
        input: the arguments of each run by their names. They must be JSON.
        cron: such as `"30 2 * * *"`, in the `zone`, whose default is UTC.
        every: such as `"15m"`.
        once: such as `"2027-01-04T06:00"`.
        overlap: what happens at a time when the run before has not ended.
        missed: what happens to the times that have passed while the cluster was down.
        unless: leaves out a time, such as `{"succeeded": "import", "within": "1h"}`.
        start_paused: a new schedule waits for `mobula triggers resume`.
    """
    given = dict(locals())
    if not isinstance(workflow, Workflow):
        raise TypeError("schedule() takes a function with @mobula.workflow. A file names its own triggers")
    if [cron, every, once].count(None) != 2:
        raise TypeError('schedule() needs one of cron="30 2 * * *", every="15m" and once="2027-01-04T06:00"')
    options = {name: one for name, one in given.items() if one is not None and name not in ("workflow", "input")}
    trigger = {inputs.key_of(name): to_json(one, name, converts=True) for name, one in options.items()}
    settings = {
        "text": inputs.json_file({"triggers": {"schedule": trigger}}).decode(),
        "input": json_bytes(to_json(workflow.input(**(input or {})), "The input")).decode(),
    }
    preview.refuse_change()
    _ask_with_definition("schedule", Script(workflow, outlives_program=True), workflow, settings)


def _ask_with_definition(
    question: str, script: Script, workflow: Workflow[..., Any], settings: Mapping[str, object]
) -> Any:
    return script.start(question, Needs(), {"target": script.target, **settings}, data(inputs_of(workflow)))
