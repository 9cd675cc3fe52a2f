# Included before programs that are joined from fragments, which use these names without importing them.
# ruff: noqa: F401
from lib import kube, pages, wait
from lib.names import names_in, ranges
from lib.pods import find_troubles, trouble_of, troubles
