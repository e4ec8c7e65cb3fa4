#!/usr/bin/env python3
"""Writes the LCOV file of a test, or that of all tests, for `bazel coverage`.

It stands in for Bazel's own tool, which Debian does not have. It takes that tool's arguments, and
reports lines and functions, but not branches.
"""

import argparse
import gzip
import json
import re
import shutil
from pathlib import Path
from typing import Iterator


def records_of_gcov(path: Path) -> Iterator[str]:
    for file in json.loads(gzip.decompress(path.read_bytes()))["files"]:
        counts: dict[int, int] = {}
        for line in file["lines"]:  # a template has each line once for each instance
            counts[line["line_number"]] = counts.get(line["line_number"], 0) + line["count"]
        rows = ["SF:" + file["file"].removeprefix("/proc/self/cwd/").removeprefix("./")]
        rows += [f"FN:{one['start_line']},{one['name']}" for one in file["functions"]]
        rows += [f"FNDA:{one['execution_count']},{one['name']}" for one in file["functions"]]
        rows += [f"DA:{number},{count}" for number, count in sorted(counts.items())]
        rows += [f"LH:{sum(count > 0 for count in counts.values())}", f"LF:{len(counts)}"]
        yield "\n".join(rows)


def records_of(path: Path) -> Iterator[str]:
    if path.name.endswith(".gcov.json.gz"):
        yield from records_of_gcov(path)
    elif path.suffix == ".dat":
        yield from re.findall(r"^(SF:.*?)\nend_of_record", path.read_text(), re.M | re.S)


def main() -> None:
    parser = argparse.ArgumentParser()
    for name in ["coverage_dir", "reports_file", "output_file", "source_file_manifest"]:
        parser.add_argument("--" + name, type=Path)
    parser.add_argument("--filter_sources", action="append", default=[])
    given = parser.parse_known_args()[0]
    if given.reports_file:
        paths = [Path(line) for line in given.reports_file.read_text().splitlines()]
    else:
        paths = sorted(given.coverage_dir.rglob("*"))
    for path in paths:
        if path.suffix == ".profdata":  # for llvm-cov
            shutil.copyfile(path, given.output_file)
            return
    manifest = given.source_file_manifest
    wanted = set(manifest.read_text().splitlines()) if manifest else None

    def is_wanted(record: str) -> bool:
        source = record.partition("\n")[0].removeprefix("SF:")
        is_filtered = any(re.fullmatch(pattern, source) for pattern in given.filter_sources)
        return not is_filtered and (wanted is None or source in wanted)

    # LCOV's tools add up the records of one source.
    records = [record for path in paths for record in records_of(path) if is_wanted(record)]
    given.output_file.write_text("".join(record + "\nend_of_record\n" for record in records))


main()
