"""`start` and `start_once`, and their runs."""

from collections.abc import Mapping
from typing import Generic, ParamSpec, TypeVar

from mobula._errors import RunFailed
from mobula._flow.workflow import Workflow, require_workflow
from mobula._libraries.runs import RunCalls
from mobula._libraries.script import Needs, Script, value_of
from mobula._names import MAIN
from mobula._protocol.messages import Held
from mobula._protocol.refusals import in_python_words
from mobula._remote.options import text
from mobula._remote.program import current
from mobula._remote.refs import nanoseconds
from mobula._values import pickles
from mobula._values.plain import for_python

P = ParamSpec("P")
R = TypeVar("R")


class WorkflowRun(RunCalls, Generic[R]):
    """A run from `start`. A cluster goes on with it when this program ends. An embedded run waits for `start_once`."""

    def __init__(self, id: str, run: Held, script: Script) -> None:
        super().__init__(lambda question, _id, *more: run.connection.ask("library", "run", question, run, *more), id)
        self._script = script  # a retry saves its values

    def result(self, timeout: float | None = None) -> R:
        """Waits for the end. Raises RunFailed, or TimeoutError after this many seconds; the run then continues."""
        with current().waiting():
            end = self._ask("result", self.id, nanoseconds(timeout))
        if end.get("code") == "RUN_NOT_ENDED":
            raise TimeoutError(end["why"])
        if "value" not in end:
            raise RunFailed(end["code"], in_python_words(end["why"]), end["step"] or None)
        result: R = end["value"]
        return result

    def retry(self, *, from_step: str | None = None) -> None:
        """Continues an ended run with this program's code. Finished steps stay, except `from_step` and later ones."""
        if from_step is None:
            self._ask("retry", self.id)
        else:
            self._ask("retry_from", self.id, from_step)


def start(workflow: Workflow[P, R], /, *args: P.args, **kwargs: P.kwargs) -> WorkflowRun[R]:
    """Starts a new run, and returns when it is on disk. For an argument that is a ref, the run saves the value."""
    require_workflow(workflow)
    return _start(workflow, workflow.input(*args, **kwargs), {})


def start_once(key: str, workflow: Workflow[P, R], /, *args: P.args, **kwargs: P.kwargs) -> WorkflowRun[R]:
    """Like `start`, but returns the workflow's run with this key if there is one, and continues it."""
    require_workflow(workflow)
    return _start(workflow, workflow.input(*args, **kwargs), {"key": text("The key", key)})


def _start(workflow: Workflow[..., R], given: Mapping[str, object], settings: dict[str, str]) -> WorkflowRun[R]:
    script = Script(workflow, outlives_program=True)
    input = {name: value_of(argument) for name, argument in given.items()}
    with pickles.naming_main(script.add_code):
        pickles.Pickle(input)  # finds the script's classes and functions in it
    with pickles.naming_main(lambda code: f"{MAIN}:{code.__qualname__}"):
        id, run = script.start("workflow", Needs(), settings | {"target": script.target}, for_python(input))
    return WorkflowRun(id, run, script)
