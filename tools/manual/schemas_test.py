"""Tests that the schemas are up to date, accept each file of the project, and refuse mistakes."""

import json
import os
import pathlib
import subprocess
import sys

import jsonschema
import yaml

SCHEMAS = pathlib.Path("docs/schemas")

# Each plan has one mistake, which the schema must refuse.
WRONG_PLANS = {
    "no format": "steps: []",
    "unknown operation": "{cmapsim: 1, steps: [{op: dispatsh}]}",
    "unknown field": "{cmapsim: 1, step: []}",
    "field of another operation": "{cmapsim: 1, steps: [{op: finalize, key: a}]}",
    "missing field": "{cmapsim: 1, steps: [{op: set, key: a}]}",
    "wrong duration": "{cmapsim: 1, steps: [{op: sleep, duration: 5 weeks}]}",
    "value without type": "{cmapsim: 1, keys: [{key: a, value: 7}]}",
    "unknown fault": "{cmapsim: 1, faults: [{fault: service.kill}]}",
    "fault of another field": "{cmapsim: 1, faults: [{fault: service.process.kill, errno: EINTR}]}",
    "fault without its field": "{cmapsim: 1, faults: [{fault: host.poll.errno}]}",
    "unknown errno": "{cmapsim: 1, faults: [{fault: host.poll.errno, errno: EINTRO}]}",
    "mistake in a reaction": "{cmapsim: 1, steps: [{op: track_add, key: a, track: [add],"
    " on_callback: [{steps: [{op: nothing}]}]}]}",
}
WRONG_EXPECTATIONS = {
    "no evidence": "{target: a, expectations: [{clause: cmap_dec, accept: [x], reason: r}]}",
    "unknown situation": "{target: a, expectations: [{clause: cmap_dec, situation: sometimes,"
    " accept: [x], reason: r, evidence: e}]}",
}

failures = []


def expect(holds, message):
    if not holds:
        failures.append(message)


def validator(name):
    schema = json.loads((SCHEMAS / f"{name}.schema.json").read_text())
    jsonschema.Draft7Validator.check_schema(schema)
    return jsonschema.Draft7Validator(schema)


def accept(schema, document, name):
    error = next(schema.iter_errors(document), None)
    if error is not None:
        place = "/".join(str(part) for part in error.absolute_path)
        failures.append(f"{name}: {place}: {error.message[:200]}")


def check_generated():
    made = pathlib.Path(os.environ["TEST_TMPDIR"])
    for directory in ("schemas", "clusters/reference"):
        (made / directory).mkdir(parents=True)
    subprocess.run(["docs/write_schemas", made], check=True)
    names = ("plan", "expectations", "results", "programs", "cluster")
    for file in ["clusters/reference/cluster-plans.md", *(f"schemas/{name}.schema.json" for name in names)]:
        expect(
            (made / file).read_text() == (SCHEMAS.parent / file).read_text(),
            f"docs/{file} is not what its generator makes: bazel run //docs:write_schemas",
        )


def check_files(schema, pattern, least):
    files = sorted(pathlib.Path("fixtures").glob(pattern))
    expect(len(files) >= least, f"{pattern}: only {len(files)} files are there")
    for file in files:
        accept(schema, yaml.load(file.read_text(), yaml.CSafeLoader), file)


def check_wrong(schema, documents):
    for name, text in documents.items():
        expect(not schema.is_valid(yaml.safe_load(text)), f"accepted: {name}: {text}")


def check_clusters():
    class Loader(yaml.SafeLoader):
        """For YAML 1.1 the field `on` is a truth value."""

        yaml_implicit_resolvers = {
            first: rules for first, rules in yaml.SafeLoader.yaml_implicit_resolvers.items() if first != "o"
        }

    schema = validator("cluster")
    files = sorted(pathlib.Path("fixtures/clusters").glob("**/*.yaml"))
    expect(len(files) >= 8, f"only {len(files)} plans of clusters are there")
    for file in files:
        accept(schema, yaml.load(file.read_text(), Loader), file)
    typed = "{cmapsim: 1, nodes: 2, steps: [{wait: 1.5s, run: true}, {clock: node1, by: -1h30m}]}"
    accept(schema, yaml.load(typed, Loader), typed)
    steps = ("{kil: a}", "{freeze: a}", "{kill: a, stop: a}", "{when: soon, cut: a}", "{loss: 5}",
             "{kill: a, for: 1s}")
    check_wrong(schema, {step: "{cmapsim: 1, nodes: [a, b], steps: [" + step + "]}" for step in steps})


def check_results():
    output = pathlib.Path(os.environ["TEST_TMPDIR"]) / "result.json"
    command = ["tools/cmapsim", "check", "--service=sim", "--cases=50", "--format=json"]
    done = subprocess.run([*command, f"--output={output}"], check=False, stderr=subprocess.PIPE)
    expect(done.returncode == 0, f"{command} ended with {done.returncode}: {done.stderr}")
    results = json.loads(output.read_text())
    schema = validator("results")
    accept(schema, results, "the results of a check")
    del results[0]["identity"]
    expect(not schema.is_valid(results), "accepted: results without identity")


def check_program_results():
    command = ["tools/cmapsim", "sweep", "--format=json", "--faults=service.*", "--expect-exit=0"]
    command += ["--", "corosync-cmapctl", "-g", "totem.version"]
    done = subprocess.run(command, check=False, capture_output=True)
    expect(done.returncode == 1, f"{command} ended with {done.returncode}: {done.stderr}")
    results = json.loads(done.stdout)
    schema = validator("programs")
    accept(schema, results, "the results of a sweep of a program")
    expect(len(results[0]["findings"]) > 0, "the sweep of a program has no finding")
    del results[0]["findings"][0]["id"]
    expect(not schema.is_valid(results), "accepted: a finding without id")


def check_driver():
    """Each line that cmapsim and a driver say to each other."""
    command = ["tools/cmapsim", "driver-test", "-v", "--", "python3", "fixtures/drivers/driver.py"]
    done = subprocess.run(command, check=False, capture_output=True, text=True)
    expect(done.returncode == 0, f"{command} ended with {done.returncode}: {done.stderr}")
    lines = [line.strip()[2:] for line in done.stdout.splitlines() if line.startswith("      ")]
    expect(len(lines) > 200, f"only {len(lines)} lines were said")
    schema = validator("driver")
    for line in lines:
        accept(schema, json.loads(line), f"driver: {line}")
    for line in ('{"return": "CS_OK"}', '{"call": "get"}', '{"enter": 1}', '{"return": 1, "a": "\\u0100"}'):
        expect(not schema.is_valid(json.loads(line)), f"accepted: {line}")


check_generated()
plans = validator("plan")
check_files(plans, "plans/**/*.yaml", 300)
check_wrong(plans, WRONG_PLANS)
expectations = validator("expectations")
check_files(expectations, "expectations/corosync.yaml", 1)
check_wrong(expectations, WRONG_EXPECTATIONS)
check_clusters()
check_results()
check_program_results()
check_driver()
for failure in failures:
    print("FAILED:", failure)
sys.exit(1 if failures else 0)
