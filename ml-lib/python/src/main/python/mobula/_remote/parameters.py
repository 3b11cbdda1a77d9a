"""The parameters of the public functions with options, for `with_parameters_of`. `options` checks their values."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Literal

from mobula._remote.options import Strategy

Results = int | Literal["streaming", "dynamic"]
Retried = bool | Sequence[type[Exception]]
Placement = Strategy | Literal["DEFAULT", "SPREAD"]
Lifetime = Literal["detached", "non_detached"]


def of_remote(
    target: Any = None,
    /,
    *,
    num_cpus: float | None = None,
    num_gpus: float | None = None,
    memory: float | None = None,
    resources: Mapping[str, float] | None = None,
    name: str | None = None,
    runtime_env: Mapping[str, Any] | None = None,
    scheduling_strategy: Placement | None = None,
    num_returns: Results | None = None,
    retry_exceptions: Retried | None = None,
    enable_task_events: bool | None = None,
    max_retries: int | None = None,
    max_calls: int | None = None,
    namespace: str | None = None,
    lifetime: Lifetime | None = None,
    get_if_exists: bool | None = None,
    max_concurrency: int | None = None,
    concurrency_groups: Mapping[str, int] | None = None,
    allow_out_of_order_execution: bool | None = None,
    max_pending_calls: int | None = None,
    max_restarts: int | None = None,
    max_task_retries: int | None = None,
    snapshot_every: float | None = None,
) -> None: ...


def of_task(
    self: Any,
    *,
    num_cpus: float | None = None,
    num_gpus: float | None = None,
    memory: float | None = None,
    resources: Mapping[str, float] | None = None,
    name: str | None = None,
    runtime_env: Mapping[str, Any] | None = None,
    scheduling_strategy: Placement | None = None,
    num_returns: Results | None = None,
    retry_exceptions: Retried | None = None,
    enable_task_events: bool | None = None,
    max_retries: int | None = None,
    max_calls: int | None = None,
) -> None: ...


def of_actor(
    self: Any,
    *,
    num_cpus: float | None = None,
    num_gpus: float | None = None,
    memory: float | None = None,
    resources: Mapping[str, float] | None = None,
    name: str | None = None,
    runtime_env: Mapping[str, Any] | None = None,
    scheduling_strategy: Placement | None = None,
    namespace: str | None = None,
    lifetime: Lifetime | None = None,
    get_if_exists: bool | None = None,
    max_concurrency: int | None = None,
    concurrency_groups: Mapping[str, int] | None = None,
    allow_out_of_order_execution: bool | None = None,
    enable_task_events: bool | None = None,
    max_pending_calls: int | None = None,
    max_restarts: int | None = None,
    max_task_retries: int | None = None,
    snapshot_every: float | None = None,
) -> None: ...


def of_method(
    *,
    num_returns: Results | None = None,
    retry_exceptions: Retried | None = None,
    enable_task_events: bool | None = None,
    name: str | None = None,
    max_task_retries: int | None = None,
    concurrency_group: str | None = None,
) -> None: ...


def of_call(
    self: Any,
    *,
    num_returns: Results | None = None,
    retry_exceptions: Retried | None = None,
    enable_task_events: bool | None = None,
    name: str | None = None,
    max_task_retries: int | None = None,
    concurrency_group: str | None = None,
) -> None: ...


def of_keys(
    self: Any,
    *,
    sleep_after: float | None = None,
    call_timeout: float | None = None,
    max_attempts: int | None = None,
    max_memory: int | None = None,
    check_states: bool | None = None,
    where: str | None = None,
    runtime_env: Mapping[str, Any] | None = None,
) -> None: ...
