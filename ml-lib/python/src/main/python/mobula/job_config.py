"""Ray's other way to give options to `init`."""

import os
from collections.abc import Mapping, Sequence
from typing import Any, Literal

_LIFETIME_VARIABLE = "MOBULA_DEFAULT_ACTOR_LIFETIME"


class JobConfig:
    """For `init(job_config=…)`. The folders of `code_search_path` come first in the module path of the workers."""

    def __init__(
        self,
        *,
        code_search_path: Sequence[str] | None = None,
        runtime_env: Mapping[str, Any] | None = None,
        ray_namespace: str | None = None,
        default_actor_lifetime: Literal["detached", "non_detached"] = "non_detached",
    ) -> None:
        if default_actor_lifetime not in ("detached", "non_detached"):
            raise ValueError(f'default_actor_lifetime is {default_actor_lifetime!r}. Give "detached" or "non_detached"')
        self._is_detached = default_actor_lifetime == "detached"
        self.code_search_path, self.runtime_env, self.ray_namespace = code_search_path, runtime_env, ray_namespace

    def _added_to(self, given: Mapping[str, Any]) -> dict[str, Any]:
        env = {**(self.runtime_env or {}), **(given.get("runtime_env") or {})}
        if self.code_search_path:
            variables = env.get("env_vars", {})
            paths = filter(None, [*map(os.path.abspath, self.code_search_path), variables.get("PYTHONPATH")])
            env["env_vars"] = {**variables, "PYTHONPATH": os.pathsep.join(paths)}
        if self._is_detached:
            env["env_vars"] = {**env.get("env_vars", {}), _LIFETIME_VARIABLE: "detached"}
        namespace = given.get("namespace")
        return {**given, "runtime_env": env, "namespace": self.ray_namespace if namespace is None else namespace}
