"""Mobula for Python. `remote` makes tasks and actors, on which `sweep`, `train`, `deploy` and `start` build."""

import os as _os
from typing import TYPE_CHECKING

from mobula._errors import DefinitionError, Mistake, MobulaError, RunFailed, StepFailed
from mobula._settings import defaults as _defaults  # noqa: F401 - as the next one
from mobula._settings import main_part as _main_part  # noqa: F401 - it must see the imports and lines that follow
from mobula.serving import BadInput, Form, Media, WebRequest, WebResponse, deployment_file
from mobula.training import Worker, current_worker

__version__ = "0.6.0.dev0"

if "MOBULA_WITHHELD_IN" in _os.environ:
    from mobula._worker import submitted as _submitted

    _submitted.guard(_os.environ["MOBULA_WITHHELD_IN"])

if TYPE_CHECKING:
    from mobula import actor as actor
    from mobula import cloudpickle as cloudpickle
    from mobula import exceptions as exceptions
    from mobula import job_config as job_config
    from mobula import util as util
    from mobula._client.client import Client, connect
    from mobula._client.deployment import Deployment
    from mobula._client.run import LogEntry, Run
    from mobula._client.sweeps import AskedTrial as AskedTrial
    from mobula._flow.steps import StartedStep as StartedStep
    from mobula._flow.steps import Steps
    from mobula._flow.workflow import Workflow, workflow
    from mobula._libraries.fitting import TrainResult as TrainResult
    from mobula._libraries.fitting import sweep as sweep
    from mobula._libraries.fitting import train as train
    from mobula._libraries.handle import DeploymentHandle as DeploymentHandle
    from mobula._libraries.results import SweepResults as SweepResults
    from mobula._libraries.results import TrialResult as TrialResult
    from mobula._libraries.services import Service as Service
    from mobula._libraries.services import deploy as deploy
    from mobula._libraries.services import get_service as get_service
    from mobula._libraries.workflows import WorkflowRun as WorkflowRun
    from mobula._libraries.workflows import start as start
    from mobula._libraries.workflows import start_once as start_once
    from mobula._remote.actors import get_actor as get_actor
    from mobula._remote.actors import kill as kill
    from mobula._remote.actors import method as method
    from mobula._remote.context import available_resources as available_resources
    from mobula._remote.context import cluster_resources as cluster_resources
    from mobula._remote.context import get_gpu_ids as get_gpu_ids
    from mobula._remote.context import get_runtime_context as get_runtime_context
    from mobula._remote.context import nodes as nodes
    from mobula._remote.functions import remote as remote
    from mobula._remote.generators import ObjectRefGenerator as ObjectRefGenerator
    from mobula._remote.keys import by_key as by_key
    from mobula._remote.maps import map as map
    from mobula._remote.maps import map_lazily as map_lazily
    from mobula._remote.program import init as init
    from mobula._remote.program import is_initialized as is_initialized
    from mobula._remote.program import shutdown as shutdown
    from mobula._remote.program import timeline as timeline
    from mobula._remote.refs import ObjectID as ObjectID
    from mobula._remote.refs import ObjectRef as ObjectRef
    from mobula._remote.refs import get as get
    from mobula._remote.refs import put as put
    from mobula._remote.state import Restorable as Restorable
    from mobula._remote.waiting import cancel as cancel
    from mobula._remote.waiting import wait as wait
    from mobula.tuning import Trial, TrialStopped
    from mobula.tuning import TrialPruned as TrialPruned
    from mobula.tuning import copy_checkpoint as copy_checkpoint
else:
    # Each worker imports this package, so the larger parts are imported at their first use.
    _MODULES = {
        "_client.client": ("Client", "connect"),
        "_client.deployment": ("Deployment",),
        "_client.run": ("LogEntry", "Run"),
        "_client.sweeps": ("AskedTrial",),
        "_flow.steps": ("StartedStep", "Steps"),
        "_flow.workflow": ("Workflow", "workflow"),
        "_libraries.fitting": ("TrainResult", "sweep", "train"),
        "_libraries.handle": ("DeploymentHandle",),
        "_libraries.results": ("SweepResults", "TrialResult"),
        "_libraries.services": ("Service", "deploy", "get_service"),
        "_libraries.workflows": ("WorkflowRun", "start", "start_once"),
        "_remote.actors": ("get_actor", "kill", "method"),
        "_remote.context": ("available_resources", "cluster_resources", "get_gpu_ids", "get_runtime_context", "nodes"),
        "_remote.functions": ("remote",),
        "_remote.generators": ("ObjectRefGenerator",),
        "_remote.keys": ("by_key",),
        "_remote.maps": ("map", "map_lazily"),
        "_remote.program": ("init", "is_initialized", "shutdown", "timeline"),
        "_remote.refs": ("ObjectID", "ObjectRef", "get", "put"),
        "_remote.state": ("Restorable",),
        "_remote.waiting": ("cancel", "wait"),
        "tuning": ("Trial", "TrialPruned", "TrialStopped", "copy_checkpoint"),
    }

    def __dir__():
        return sorted({*globals(), *(name for names in _MODULES.values() for name in names)})

    def __getattr__(name):
        for module, names in _MODULES.items():
            if name in names:
                globals()[name] = getattr(__import__(f"mobula.{module}", fromlist=names), name)
                return globals()[name]
        if name in ("actor", "cloudpickle", "exceptions", "job_config", "util"):
            return __import__(f"mobula.{name}", fromlist=["__name__"])
        raise AttributeError(f"module 'mobula' has no attribute {name!r}")


# Without the later names: with `import *`, `get` or `wait` would hide those of released programs.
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
