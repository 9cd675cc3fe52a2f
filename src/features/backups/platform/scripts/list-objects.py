# Included before take-backup.py, which uses these names without importing them.
# ruff: noqa: F401
import hashlib

from lib.objects import call_with_keys as etcd
from lib.objects import current_revision, hex_hash, list_objects, summarize
