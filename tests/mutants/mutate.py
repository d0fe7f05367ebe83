#!/usr/bin/env python3
"""mutate: changes the code that finds and judges outages, and sees which tests notice.

All mutants are compiled into one object, in which the variable MUTANT switches one on.
"""

import argparse
import csv
import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import Any

Node = dict[str, Any]
Span = tuple[int, int]

TOP = Path(__file__).resolve().parents[2]
BUILD = TOP / "build"
COPY = BUILD / "mutants"
FATES = TOP / "tests/mutants/fates.tsv"
FOLDER = "harness/analysis/verdict"
FILES = ["probe_outages.h", "probe_outages.cpp", "rto.cpp", "rto_check.cpp", "outage_course.cpp",
         "outage_kind.cpp", "run_parts.cpp"]  # fmt: skip
# The quickest first: the name of a link in build/, its program, and GoogleTest's filter.
TESTS = [
    ("test_verdict", "tests_with_probes", "*"),
    ("test_sim", "tests_with_sim", "Claims.HoldForGenerated*"),
    ("test_sim", "tests_with_sim", "Claims.HoldForStored*"),
]
TIMEOUT_S = 120
SWAPS = {
    "<": ["<=", ">="], "<=": ["<", ">"], ">": [">=", "<="], ">=": [">", "<"], "==": ["!="],
    "!=": ["=="], "&&": ["||"], "||": ["&&"], "+": ["-"], "-": ["+"], "*": ["/"], "/": ["*"],
}  # fmt: skip
WORDS = {"true": "false", "false": "true", "std::min": "std::max", "std::max": "std::min"}
SWITCH = """#include <cstdlib>
inline bool mutant(int number) {
  static const int chosen = std::atoi(std::getenv("MUTANT"));
  return number == chosen;
}
"""


@dataclass(frozen=True, order=True)
class Mutant:
    file: str
    span: Span
    change: str
    code: str  # in place of the span; empty: the statement is dropped


def commands(target: str) -> list[list[str]]:
    ninja = ["ninja", "-C", str(BUILD), "-t", "commands", target]
    return [shlex.split(line) for line in subprocess.check_output(ninja, text=True).splitlines()]


def compiler() -> list[str]:
    """The build's command, with the copy's files and without precompiled headers."""
    words = next(one for one in commands(TESTS[0][1]) if "from_probes.dir/Unity" in one[-1])
    first = next(i for i, word in enumerate(words) if "clang++" in word)
    return [words[first], f"-I{COPY}", *words[first + 1 : words.index("-Winvalid-pch")]]


def syntax_tree(unit: Path) -> Node:
    file = ""

    def with_file(node: Node) -> Node:
        # Clang names a place's file only where it differs from the one before.
        nonlocal file
        if "offset" in node:
            file = node.setdefault("file", file)
        return node

    dump = ["-fsyntax-only", "-Xclang", "-ast-dump=json", "-Xclang", "-ast-dump-filter=ernstfall"]
    trees = subprocess.check_output([*compiler(), *dump, str(unit)], text=True)
    as_list = "[" + re.sub(r"\n}\s*{", "},{", trees) + "]"
    return {"inner": json.loads(as_list, object_hook=with_file)}


def span_of(node: Node) -> Span:
    begin, end = (node.get("range", {}).get(side, {}) for side in ("begin", "end"))
    if "offset" not in begin or "offset" not in end:
        return 0, 0
    return begin["offset"], end["offset"] + end["tokLen"]


def changes(node: Node, source: str) -> Iterator[tuple[Span, str, str]]:
    """What can be done to this node: the span, the change in words, and the new code."""
    kind, inner, span = node["kind"], node.get("inner", []), span_of(node)
    text = source[slice(*span)]
    if kind in ("BinaryOperator", "CXXOperatorCallExpr") and len(inner) >= 2:
        left, right = sorted(span_of(operand) for operand in inner[-2:])
        sign = source[left[1] : right[0]].strip()
        for other in SWAPS.get(sign, []):
            code = f"({source[slice(*left)]}) {other} ({source[slice(*right)]})"
            yield (left[0], right[1]), f"{sign} to {other}", code
    elif kind == "UnaryOperator" and text.startswith("!") and not text.startswith("!="):
        yield span, "without !", f"!{text}"
    elif kind == "IntegerLiteral" and text.isdigit():
        yield span, f"{text} to {int(text) + 1}", str(int(text) + 1)
    elif kind in ("CXXBoolLiteralExpr", "CallExpr"):
        word = re.split(r"[(<]", text)[0]
        if word in WORDS:
            yield span, f"{word} to {WORDS[word]}", WORDS[word] + text[len(word) :]
    elif kind == "CompoundStmt":
        for statement in inner:
            if statement["kind"] not in ("DeclStmt", "ReturnStmt") and span_of(statement)[1] > 0:
                yield span_of(statement), "dropped", ""


def mutants_in(node: Node, sources: dict[str, str]) -> Iterator[Mutant]:
    if node.get("inline") and node.get("constexpr"):
        return
    file = Path(node.get("range", {}).get("begin", {}).get("file", ""))
    if file.parent == COPY / FOLDER:
        for span, change, code in changes(node, sources[file.name]):
            yield Mutant(file.name, span, change, code)
    for child in node.get("inner", []):
        yield from mutants_in(child, sources)


def with_switches(source: str, numbered: dict[Mutant, int]) -> str:
    """Brackets nest, so the wider span opens first, and a statement before its expression."""
    inserts: list[tuple[int, int, int, str]] = []
    for mutant, number in numbered.items():
        begin, end = mutant.span
        if mutant.code:
            inserts.append((begin, 2, -end, f"(mutant({number}) ? ({mutant.code}) : "))
            inserts.append((end, 0, 0, ")"))
        else:
            inserts.append((begin, 1, 0, f"if (mutant({number})) {{}} else "))
    for offset, _, _, text in sorted(inserts, reverse=True):
        source = source[:offset] + text + source[offset:]
    return re.sub(r"(?m)^constexpr (?=[\w:]+ k)", "const ", source)


def build() -> tuple[dict[Mutant, int], dict[str, str]]:
    subprocess.run(["ninja", "-C", BUILD, *(name for name, _, _ in TESTS)], check=True)
    (COPY / FOLDER).mkdir(parents=True, exist_ok=True)
    # Clang counts bytes, and in this encoding each is one character.
    sources = {name: (TOP / FOLDER / name).read_text("latin-1") for name in FILES}
    for name, source in sources.items():
        (COPY / FOLDER / name).write_text(source, "latin-1")
    unit = COPY / "unit.cpp"
    unit.write_text(SWITCH + "".join(f'#include "{FOLDER}/{name}"\n' for name in FILES))
    found = sorted(set(mutants_in(syntax_tree(unit), sources)))
    numbered = {mutant: number for number, mutant in enumerate(found, 1)}
    for name, source in sources.items():
        own = {mutant: number for mutant, number in numbered.items() if mutant.file == name}
        (COPY / FOLDER / name).write_text(with_switches(source, own), "latin-1")
    subprocess.run([*compiler(), "-c", unit, "-o", COPY / "unit.o"], check=True)
    for name, program in {(name, program) for name, program, _ in TESTS}:
        link = [word for word in commands(program)[-1] if word not in (":", "&&")]
        link[link.index("-o") + 1] = str(COPY / name)
        # The linker takes the first of two definitions.
        link[1:1] = [str(COPY / "unit.o"), "-Wl,--allow-multiple-definition"]
        subprocess.run(link, cwd=BUILD, check=True)
    return numbered, sources


def catcher_of(number: int) -> str:
    """The first test that fails; empty if none does."""
    for name, _, wanted in TESTS:
        argv = [str(COPY / name), f"--gtest_filter={wanted}", "--gtest_fail_fast"]
        try:
            run = subprocess.run(argv, cwd=TOP, env={**os.environ, "MUTANT": str(number)},
                                 capture_output=True, timeout=TIMEOUT_S, check=False)  # fmt: skip
        except subprocess.TimeoutExpired:
            return f"a timeout of {name}"
        if run.returncode != 0:
            # GoogleTest also begins the tests that it skips after a failure.
            said = run.stdout.decode("latin-1").split("[  FAILED  ]")[0]
            begun: list[str] = re.findall(r"\[ RUN +\] (\S+)", said)
            return begun[-1] if begun else f"the start of {name}"
    return ""


def named(numbered: dict[Mutant, int], sources: dict[str, str]) -> dict[tuple[str, ...], int]:
    """Names without line numbers, so that an edit elsewhere keeps the sample and the reasons."""
    names: dict[tuple[str, ...], int] = {}
    seen: Counter[tuple[str, ...]] = Counter()
    for mutant, number in numbered.items():
        source, (begin, end) = sources[mutant.file], mutant.span
        if end - begin < len("false") + 1:
            begin, end = source.rfind("\n", 0, begin), source.find("\n", end)
        name = (mutant.file, " ".join(source[begin:end].split())[:90], mutant.change)
        seen[name] += 1
        names[*name[:2], name[2] + (f" #{seen[name]}" if seen[name] > 1 else "")] = number
    return names


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--sample", type=int, default=140, help="how many to try")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--resume", action="store_true", help="try only those without a fate")
    options = parser.parse_args()
    names = named(*build())
    if test := catcher_of(0):
        sys.exit(f"{test} fails without a mutant")
    with FATES.open() as file:
        known = {tuple(row[:3]): row[3] for row in csv.reader(file, delimiter="\t")}
    drawn = sorted(names, key=lambda one: hashlib.sha256(f"{options.seed}{one}".encode()).digest())
    sample = sorted(drawn[: options.sample], key=names.__getitem__)

    def fate_of(name: tuple[str, ...]) -> str:
        fate = known.get(name, "SURVIVED")
        if options.resume and fate != "SURVIVED":
            return fate
        if test := catcher_of(names[name]):
            fate = f"caught by {test}"
        elif not fate.startswith("harmless"):
            fate = "SURVIVED"
        print("\t".join([f"MUTANT={names[name]}", *name, fate]), flush=True)
        return fate

    with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        fates = dict(zip(sample, pool.map(fate_of, sample), strict=True))
    with FATES.open("w") as file:
        rows = ([*name, fate] for name, fate in fates.items())
        csv.writer(file, delimiter="\t", lineterminator="\n").writerows(rows)
    counts = Counter(re.split("[ :]", fate)[0] for fate in fates.values())
    print(f"{len(fates)} of {len(names)} mutants: {dict(counts)}")
    return 1 if counts["SURVIVED"] else 0


if __name__ == "__main__":
    sys.exit(main())
