"""Prints the sum of a file of lines such as "tea,4.50"."""

import sys
from decimal import Decimal
from pathlib import Path

print(sum(Decimal(line.split(",")[1]) for line in Path(sys.argv[1]).read_text().splitlines()))
