"""Writes what the pods of NAMESPACES use, as gzipped JSON, to the file in its argument."""

import gzip
import json
import sys
from pathlib import Path

from lib import dependencies, kube, node

try:
    links = dependencies.read_links(node.setting('NAMESPACES').split(), int(node.setting('WITHIN')))
except kube.KubeError as error:
    node.fail(str(error))
Path(sys.argv[1]).write_bytes(gzip.compress(json.dumps(links).encode()))
