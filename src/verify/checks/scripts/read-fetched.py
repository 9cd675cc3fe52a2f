# Included before programs that reduce what a script has fetched into DIR.
import json, os, re

def read(name):
    try:
        with open(os.path.join(os.environ['DIR'], name), errors='replace') as file:
            return file.read().strip()
    except OSError:
        return ''

