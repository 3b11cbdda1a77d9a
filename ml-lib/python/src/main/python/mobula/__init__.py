"""Mobula for Python. `remote` makes tasks and actors, `workflow` durable functions, and `connect` a client."""

from typing import TYPE_CHECKING

from mobula._errors import DefinitionError, Mistake, MobulaError, RunFailed, StepFailed
from mobula.serving import BadInput, Form, Media, WebRequest, WebResponse, deployment_file
from mobula.training import Worker, current_worker

if TYPE_CHECKING:
    from mobula import actor, exceptions, util
    from mobula._client.client import Client, Deployment, connect
    from mobula._client.run import LogEntry, Run
    from mobula._flow.steps import Steps
    from mobula._flow.workflow import Workflow, workflow
    from mobula._remote.actors import get_actor, kill, method
    from mobula._remote.context import cluster_resources, get_gpu_ids, get_runtime_context, nodes
    from mobula._remote.functions import remote
    from mobula._remote.generators import ObjectRefGenerator
    from mobula._remote.program import init, is_initialized, shutdown
    from mobula._remote.refs import ObjectRef, get, put
    from mobula._remote.waiting import cancel, wait
    from mobula.tuning import Trial, TrialStopped
else:
    # Each worker imports this package, so the larger parts are imported at their first use.
    _MODULES = {
        "_client.client": ("Client", "Deployment", "connect"),
        "_client.run": ("LogEntry", "Run"),
        "_flow.steps": ("Steps",),
        "_flow.workflow": ("Workflow", "workflow"),
        "_remote.actors": ("get_actor", "kill", "method"),
        "_remote.context": ("cluster_resources", "get_gpu_ids", "get_runtime_context", "nodes"),
        "_remote.functions": ("remote",),
        "_remote.generators": ("ObjectRefGenerator",),
        "_remote.program": ("init", "is_initialized", "shutdown"),
        "_remote.refs": ("ObjectRef", "get", "put"),
        "_remote.waiting": ("cancel", "wait"),
        "tuning": ("Trial", "TrialStopped"),
    }

    def __getattr__(name):
        for module, names in _MODULES.items():
            if name in names:
                globals()[name] = getattr(__import__(f"mobula.{module}", fromlist=names), name)
                return globals()[name]
        if name in ("actor", "exceptions", "util"):
            return __import__(f"mobula.{name}", fromlist=["__name__"])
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
    "ObjectRef",
    "ObjectRefGenerator",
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
    "actor",
    "cancel",
    "cluster_resources",
    "connect",
    "current_worker",
    "deployment_file",
    "exceptions",
    "get",
    "get_actor",
    "get_gpu_ids",
    "get_runtime_context",
    "init",
    "is_initialized",
    "kill",
    "method",
    "nodes",
    "put",
    "remote",
    "shutdown",
    "util",
    "wait",
    "workflow",
]
