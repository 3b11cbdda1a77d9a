"""Mobula for Python. `connect` gives a client of a cluster, and `workflow` makes a function durable."""

from typing import TYPE_CHECKING

from mobula._errors import DefinitionError, Mistake, MobulaError, RunFailed, StepFailed
from mobula.serving import BadInput, Form, Media, WebRequest, WebResponse, deployment_file
from mobula.training import Worker, current_worker

if TYPE_CHECKING:
    from mobula._client.client import Client, Deployment, connect
    from mobula._client.run import LogEntry, Run
    from mobula._flow.steps import Steps
    from mobula._flow.workflow import Workflow, workflow
    from mobula.tuning import Trial, TrialStopped
else:
    # Each worker imports this package, so the larger parts are imported at their first use.
    _MODULES = {
        "_client.client": ("Client", "Deployment", "connect"),
        "_client.run": ("LogEntry", "Run"),
        "_flow.steps": ("Steps",),
        "_flow.workflow": ("Workflow", "workflow"),
        "tuning": ("Trial", "TrialStopped"),
    }

    def __getattr__(name):
        for module, names in _MODULES.items():
            if name in names:
                return getattr(__import__(f"mobula.{module}", fromlist=names), name)
        raise AttributeError(f"module 'mobula' has no attribute {name!r}")


__all__ = [
    "BadInput",
    "Client",
    "DefinitionError",
    "Deployment",
    "Form",
    "LogEntry",
    "Media",
    "Mistake",
    "MobulaError",
    "Run",
    "RunFailed",
    "StepFailed",
    "Steps",
    "Trial",
    "TrialStopped",
    "WebRequest",
    "WebResponse",
    "Worker",
    "Workflow",
    "connect",
    "current_worker",
    "deployment_file",
    "workflow",
]
