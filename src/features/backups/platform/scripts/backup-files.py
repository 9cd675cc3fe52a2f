# Files of backups. Included before programs that are joined from fragments, which use these names without importing them.
# ruff: noqa: F401
import json
import os
import shutil

from lib.database import copy_database
from lib.files import read_json, write_json
