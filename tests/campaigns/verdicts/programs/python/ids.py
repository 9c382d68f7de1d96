"""The `check` of a service. It prints the ids in the database or the append-only file of the service that it names."""

import sqlite3
import sys
from pathlib import Path

database, rows = Path(f"{sys.argv[1]}.db"), Path(f"{sys.argv[1]}.rows")
if database.exists():
    ids = [row[0] for row in sqlite3.connect(database, timeout=10).execute("select id from results")]
else:
    # The text after the last line break is a row that is still being written.
    ids = [line.split()[0] for line in rows.read_text().split("\n")[:-1]]
print("\n".join(ids))
