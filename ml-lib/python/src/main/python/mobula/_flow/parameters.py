"""The parameters of the steps `sweep`, `train` and `deploy`, for `with_parameters_of`. Java checks their values."""

import os
from collections.abc import Callable, Mapping, Sequence
from typing import Any, Literal

Code = Callable[..., object] | str
IfChanged = Literal["stop", "keep", "repeat"]
Search = Literal["random", "grid", "quasi-random", "tpe", "cma-es", "gaussian-process", "bohb"]
Routes = Mapping[str, str]
"""The name of a method for each path."""


def of_sweep(
    self: Any,
    name: str,
    function: Code,
    /,
    *,
    space: Mapping[str, object] | None = None,
    maximize: str | None = None,
    minimize: str | None = None,
    trials: int | None = None,
    with_: Mapping[str, object] | None = None,
    search: Search | None = None,
    sampler: object = None,
    scheduler: Mapping[str, object] | None = None,
    concurrency: int | None = None,
    seed: int | None = None,
    repeats: int | None = None,
    goal: float | None = None,
    patience: int | None = None,
    budget: str | None = None,
    trial_timeout: str | None = None,
    retry: int | None = None,
    give_up_after: int | Literal["never"] | None = None,
    retry_failed: bool | None = None,
    if_changed: IfChanged | None = None,
    workers: int | None = None,
    cpus: float | None = None,
    gpus: float | None = None,
    memory: str | None = None,
    resources: Mapping[str, object] | None = None,
    reuse_processes: bool | None = None,
    secrets: Mapping[str, str] | None = None,
    mlflow: str | None = None,
    experiment: str | None = None,
) -> None: ...


def of_train(
    self: Any,
    name: str,
    function: Code,
    /,
    *,
    workers: int | Mapping[str, int],
    with_: Mapping[str, object] | None = None,
    cpus: float | None = None,
    gpus: float | None = None,
    memory: str | None = None,
    resources: Mapping[str, object] | None = None,
    strategy: Literal["pack", "spread", "strict-pack", "strict-spread"] | None = None,
    retry: int | None = None,
    timeout: str | None = None,
    start_timeout: str | None = None,
    if_changed: IfChanged | None = None,
) -> None: ...


def of_deploy(
    self: Any,
    name: str,
    cls: Code,
    /,
    *,
    model: object = ...,
    with_: Mapping[str, object] | None = None,
    get: Routes | None = None,
    post: Routes | None = None,
    route: Routes | None = None,
    get_stream: Routes | None = None,
    post_stream: Routes | None = None,
    route_stream: Routes | None = None,
    post_batched: Routes | None = None,
    batch: int | None = None,
    listen: Mapping[str, object] | None = None,
    token_secret: str | None = None,
    replicas: int | None = None,
    autoscale: Mapping[str, object] | None = None,
    cpus: float | None = None,
    gpus: float | None = None,
    memory: str | None = None,
    resources: Mapping[str, object] | None = None,
    max_memory: str | None = None,
    max_ongoing: int | None = None,
    max_queued: int | None = None,
    max_retries: int | None = None,
    timeout: str | None = None,
    grace: str | None = None,
    respond_async: str | None = None,
    key: Mapping[str, str] | None = None,
    object_per_key: int | None = None,
    files: Sequence[str | os.PathLike[str]] | str | os.PathLike[str] | None = None,
    env: Mapping[str, str] | None = None,
    secrets: Mapping[str, str] | None = None,
    mlflow: str | None = None,
    canary: int | None = None,
    shadow: int | None = None,
    rollback_on_errors: Mapping[str, object] | None = None,
    drain_timeout: str | None = None,
    deploy_timeout: str | None = None,
) -> None: ...
