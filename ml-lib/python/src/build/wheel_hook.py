"""Puts Mobula's jars, their licences and the launcher into the wheel, as the folder `mobula/_dist`."""

import subprocess
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class JarsHook(BuildHookInterface):
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        if version == "editable":
            return  # the package then uses the launcher of its clone
        root = Path(self.root)
        # It does nothing if the jars are up to date. AOT caches fit only one JDK, so the wheel has none.
        if subprocess.run([root / "bin" / "build-dist", "--no-caches"]).returncode:
            raise SystemExit("Could not build Mobula's jars. The lines above say why.")
        licences = root / "dist" / "LICENCES.txt"
        if subprocess.run([root / "bin" / "tool", "licences", licences]).returncode:
            raise SystemExit("Could not list the licences of the jars. The lines above say why.")
        build_data["force_include"][str(licences)] = "mobula/_dist/LICENCES.txt"
        files = [root / "mobula", *(root / "bin" / name for name in ("common.sh", "find-jdk", "make-aot"))]
        for file in [*files, *root.glob("dist/lib/*.jar"), *root.glob("dist/originals/*")]:
            build_data["force_include"][str(file)] = f"mobula/_dist/{file.relative_to(root)}"
