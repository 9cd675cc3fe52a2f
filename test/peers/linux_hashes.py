"""Leaves of a requirements file with hashes, read from standard input, what a Linux of today can install: two thirds of them
are of wheels for other systems, and hashes do not compress."""

import json
import re
import sys
import urllib.request

from pip._internal.models.index import PyPI

WANTED = re.compile(
    r"\.tar\.gz$|-py3-none-any\.whl$|-py2\.py3-none-any\.whl$"
    r"|-cp3(1[0-5]-cp31\d|\d+-abi3)-manylinux\w*_(x86_64|aarch64)[\w.]*\.whl$"
)
INDEX = "application/vnd.pypi.simple.v1+json"


def digests(name, version):
    request = urllib.request.Request(f"{PyPI.simple_url}/{name}/", headers={"Accept": INDEX})
    with urllib.request.urlopen(request) as answer:
        files = json.load(answer)["files"]
    wheel = re.compile(rf"{name.replace('-', '[-_.]')}-{version}(-|\.tar)", re.IGNORECASE)
    return sorted(
        one["hashes"]["sha256"]
        for one in files
        if wheel.match(one["filename"]) and WANTED.search(one["filename"])
    )


for requirement in re.findall(r"^\S+==\S+", sys.stdin.read(), re.MULTILINE):
    hashes = [f"    --hash=sha256:{digest}" for digest in digests(*requirement.split("=="))]
    print(" \\\n".join([requirement, *hashes]))
