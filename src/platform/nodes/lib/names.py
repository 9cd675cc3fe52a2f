"""Names of nodes as ranges: a thousand names must fit into a command, and into an answer."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping


def names_in(by_stem: Mapping[str, list[int]]) -> list[str]:
    """{'x-agent-': [1, 3, 7, 7]} is x-agent-1 to x-agent-3, and x-agent-7. 0 is a name without a number."""
    return [
        stem + str(number or '')
        for stem, bounds in by_stem.items()
        for first, last in zip(bounds[::2], bounds[1::2])
        for number in range(first, last + 1)
    ]


def _split(name: str) -> tuple[str, int]:
    digits = re.search(r'[1-9]\d*$', name)
    return (name[: digits.start()], int(digits[0])) if digits else (name, 0)


def ranges(names: Iterable[str]) -> list[list[str | int]]:
    """Names with consecutive numbers as one range, such as ['x-agent-', 1, 1000]."""
    runs: list[list[str | int]] = []
    for stem, number in sorted(map(_split, names)):
        if number and runs and runs[-1][0] == stem and runs[-1][-1] == number - 1:
            runs[-1][2] = number
        else:
            runs.append([stem, number, number] if number else [stem])
    return runs
