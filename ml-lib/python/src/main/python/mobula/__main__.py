"""The command `mobula`."""

import os
import sys

from mobula._client.cluster import environment
from mobula._errors import MobulaError
from mobula._launcher import launcher


def main() -> None:
    try:
        command = [*launcher(), *sys.argv[1:]]
    except MobulaError as error:
        sys.exit(f"mobula: {error}")
    os.execvpe(command[0], command, environment())


if __name__ == "__main__":
    main()
