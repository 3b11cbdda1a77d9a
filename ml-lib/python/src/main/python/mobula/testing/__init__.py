"""The plugin for pytest, with the fixture `mobula_kit`. Each start of pytest imports it, so the rest comes later."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing
from typing import TYPE_CHECKING

import pytest

if TYPE_CHECKING:
    from mobula.testing._jvm import Jvm
    from mobula.testing._kit import TestKit as TestKit
    from mobula.testing._kit import TestRun as TestRun
else:

    def __getattr__(name):
        if name in ("TestKit", "TestRun"):
            return getattr(__import__("mobula.testing._kit", fromlist=[name]), name)
        raise AttributeError(f"module 'mobula.testing' has no attribute {name!r}")


@pytest.fixture(scope="session")
def _mobula_jvm() -> Iterator[Jvm]:
    from mobula.testing._jvm import Jvm

    with closing(Jvm()) as jvm:
        yield jvm


@pytest.fixture
def mobula_kit(_mobula_jvm: Jvm) -> Iterator[TestKit]:
    """An embedded Mobula for this test. It runs workflows with a controlled clock, replaced steps and crashes."""
    from mobula.testing._kit import TestKit

    with closing(TestKit(_mobula_jvm)) as kit:
        yield kit
