# Included before take-backup.py, which uses these names without importing them.
# ruff: noqa: F401
from lib import encrypted_snapshot
from lib.database import copy_database
from lib.files import read_json, write_json
from lib.objects import call_with_keys as etcd
from lib.objects import current_revision, list_objects, summarize
