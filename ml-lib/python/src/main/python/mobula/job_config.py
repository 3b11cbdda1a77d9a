"""Ray's other way to give options to `init`."""

import os
from collections.abc import Mapping, Sequence
from typing import Any


class JobConfig:
    """For `init(job_config=…)`. The folders of `code_search_path` come first in the module path of the workers."""

    def __init__(
        self,
        *,
        code_search_path: Sequence[str] | None = None,
        runtime_env: Mapping[str, Any] | None = None,
        ray_namespace: str | None = None,
    ) -> None:
        self.code_search_path, self.runtime_env, self.ray_namespace = code_search_path, runtime_env, ray_namespace

    def _added_to(self, given: Mapping[str, Any]) -> dict[str, Any]:
        env = {**(self.runtime_env or {}), **(given.get("runtime_env") or {})}
        if self.code_search_path:
            variables = env.get("env_vars", {})
            paths = filter(None, [*map(os.path.abspath, self.code_search_path), variables.get("PYTHONPATH")])
            env["env_vars"] = {**variables, "PYTHONPATH": os.pathsep.join(paths)}
        namespace = given.get("namespace")
        return {**given, "runtime_env": env, "namespace": self.ray_namespace if namespace is None else namespace}
