"""Finds the user's Mobula folder, and tells where its cluster runs."""

import os
import re
from contextlib import suppress
from pathlib import Path


def mobula_folder() -> Path:
    """Follows the rule of Java's `UserHome`: `~` is HOME, but a folder in the account's own home stays in use."""
    if named := os.environ.get("MOBULA_DIR"):
        return Path(named)
    earlier, home = Path(_home_of_account(), ".mobula"), os.environ.get("HOME", "")
    is_usable = os.path.isabs(home) and (os.path.exists(Path(home, ".mobula")) or os.access(home, os.W_OK))
    return Path(home, ".mobula") if is_usable and not os.path.exists(earlier) else earlier


def is_local(address: str | None) -> bool:
    """Whether a program with this address works on its own machine. It asks no cluster."""
    if named := os.environ.get("MOBULA_ADDRESS") if address in (None, "auto") else address:
        return named.startswith(("local", "embedded", "127.", "unix:"))
    return not any(os.path.exists(mobula_folder() / name) for name in ("hosts.address", "slurm"))


def _home_of_account() -> str:
    """The property `user.home` of a JVM that starts from here."""
    options = " ".join(os.environ.get(name, "") for name in ("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"))
    if given := re.findall(r"-Duser\.home=(\S+)", options):
        return str(given[-1])
    with suppress(ImportError, KeyError):
        import pwd

        return pwd.getpwuid(os.getuid()).pw_dir
    return os.path.expanduser("~")
