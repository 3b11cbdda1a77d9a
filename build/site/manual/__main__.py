"""The command `mobula site`."""

import argparse
import os
import sys
from pathlib import Path

from manual import http_api, python_api
from manual.build import build
from manual.java_api import JAVADOC_PAGE, Java

ROOT = Path(__file__).resolve().parents[3]
SITE = ROOT / "target" / "site"


def main() -> None:
    parser = argparse.ArgumentParser(
        prog="mobula site",
        allow_abbrev=False,
        description="Builds the manual as a site in target/site. Fails if a link or an anchor is broken, or if "
        "docs/index.md lacks a page.",
    )
    parser.add_argument(
        "--java",
        action="store_true",
        help="also add the Javadoc of the public API, the help of all commands and the keys of workflow files; "
        "this builds Mobula first",
    )
    java = Java(ROOT, Path(os.environ["JAVA_HOME"]), os.environ["CLASSPATH"]) if parser.parse_args().java else None
    generated = [python_api.page(), python_api.modules_page(), *http_api.pages(ROOT)]
    if java:
        generated = [java.commands_page(), java.workflow_keys_page(), JAVADOC_PAGE, *generated]
    if mistakes := build(ROOT, SITE, generated):
        sys.exit("\n".join([*mistakes, "mobula: The site was not built."]))
    if java:
        java.write_javadoc(SITE / "javadoc")
    print(SITE / "index.html")


main()
