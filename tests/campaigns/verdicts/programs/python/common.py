"""The log, the database and the form of a result, which the Python services share."""

import json
import os
import sqlite3
import sys
import time

NAME = sys.argv[1]
BOOTSTRAP = os.environ["KAFKA_BOOTSTRAP_SERVERS"]
_log = open(f"{NAME}.log", "a", buffering=1)


def log(event, detail=""):
    _log.write(f"{time.time_ns() // 1_000_000} {event} {detail}\n")


def encode(sources, **fields):
    """Encodes a result. Its field `from` has the positions of its inputs, which only the audit uses."""
    return json.dumps({**fields, "from": sources}).encode()


def open_database():
    database = sqlite3.connect(f"{NAME}.db", timeout=30)
    database.execute("pragma journal_mode = wal")
    database.execute("pragma synchronous = normal")
    database.execute("create table if not exists results (id text primary key, source text)")
    return database


def insert(database, rows):
    with database:
        database.executemany("insert or ignore into results values (?, ?)", rows)
