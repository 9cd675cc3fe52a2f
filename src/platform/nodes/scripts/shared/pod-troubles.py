# Included before programs that are joined from fragments, which use these names without importing them.
# ruff: noqa: F401
import json
import os
import re
import subprocess

from lib import pages
from lib.pods import last_words, trouble_of, troubles
