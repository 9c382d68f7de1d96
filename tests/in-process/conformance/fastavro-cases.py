"""Prints random Avro schemas with unions, and values that fastavro encoded with them, as JSON lines.

    pip install fastavro
    python tests/in-process/conformance/fastavro-cases.py 40 > main/serde/schemas/fixtures/fastavro.jsonl

To check more schemas than the fixture holds, write them to another file and name it in $FASTAVRO_CASES when you run
main/serde/schemas/avro/fastavro.test.ts.
"""

import io
import itertools
import json
import random
import sys

import fastavro

# Values of different types look alike in JSON on purpose, so that a union needs the name of its branch.
SCALARS = {
    "null": [None],
    "boolean": [True, False],
    "int": [0, 5, -(2**31)],
    "long": [5, 2**53 + 1, -(2**63)],
    "float": [5.0, 0.5, float("inf")],
    "double": [5.0, 0.1, float("nan")],
    "string": ["", "A", "5", "NaN", "0x01", "Zo\u00eb"],
    "bytes": [b"", b"A", b"\x01\xff"],
}
COMPLEX = ["enum", "fixed", "array", "map", "record", "record"]
numbers = itertools.count()


def make_type(kind, depth):
    name = f"T{next(numbers)}"
    if kind == "union":
        kinds = random.sample([*SCALARS, *(COMPLEX if depth < 3 else [])], random.randint(2, 4))
        return [make_type(each, depth + 1) for each in kinds]
    if kind == "enum":
        return {"type": kind, "name": name, "symbols": ["A", "NaN"]}
    if kind == "fixed":
        return {"type": kind, "name": name, "size": 1}
    if kind in ("array", "map"):
        return {"type": kind, "items" if kind == "array" else "values": make_member(depth)}
    if kind == "record":
        fields = [{"name": field, "type": make_member(depth)} for field in ["id", "a"][: random.randint(1, 2)]]
        return {"type": kind, "name": name, "fields": fields}
    return kind


def make_member(depth):
    return make_type("union" if depth == 0 or random.random() < 0.4 else random.choice([*SCALARS]), depth + 1)


def make_value(schema):
    if isinstance(schema, str):
        return random.choice(SCALARS[schema])
    if isinstance(schema, list):
        branch = random.choice(schema)
        return (branch if isinstance(branch, str) else branch.get("name", branch["type"]), make_value(branch))
    kind = schema["type"]
    if kind == "enum":
        return random.choice(schema["symbols"])
    if kind == "fixed":
        return random.choice([b"A", b"\x01"])
    if kind == "array":
        return [make_value(schema["items"]) for _ in range(random.randint(0, 2))]
    if kind == "map":
        return {key: make_value(schema["values"]) for key in random.sample(["id", "a", "int", "string"], random.randint(0, 2))}
    return {field["name"]: make_value(field["type"]) for field in schema["fields"]}


def encode(schema):
    output = io.BytesIO()
    fastavro.schemaless_writer(output, schema, make_value(schema))
    return output.getvalue().hex()


random.seed(1)
for _ in range(int(sys.argv[1])):
    schema = make_type("record", 0)
    values = sorted({encode(schema) for _ in range(8)})
    print(json.dumps({"schema": schema, "values": values}, separators=(",", ":")))
