"""The `verify` command of a service. Its arguments are the name of the service and a JSON Lines file of the inputs."""

import json
import sqlite3
import sys
from pathlib import Path


def points(inputs):
    """Returns the inputs that are in no acknowledged sum."""
    lines = [line.split() for line in Path("points.log").read_text().splitlines()]
    summed = {words[2] for words in lines if len(words) == 3 and words[1] == "done"}
    return [record for record in inputs if f"{record['partition']}:{record['offset']}" not in summed]


def profiles(inputs):
    """Returns the inputs that are newer than the row of their customer."""
    rows = sqlite3.connect("profiles.db", timeout=10).execute("select customer, input_offset from profiles")
    stored = dict(rows)
    return [record for record in inputs if stored.get(record["key"], -1) < int(record["offset"])]


name, file = sys.argv[1:]
inputs = [json.loads(line) for line in Path(file).read_text().splitlines()]
missing = {"points": points, "profiles": profiles}[name](inputs)
print(f"The results lack {len(missing)} of {len(inputs)} inputs.")
sys.exit(1 if missing else 0)
