# Removes secrets from a file with sections that begin with `== title`. Then each keeps its last lines.
import sys

MOST = 5000

def shorten(section):
    title, end, text = section.partition('\n')
    return title + end + redact(text)[-MOST:]

with open(sys.argv[1], encoding='utf-8', errors='replace') as file:
    sections = file.read().split('\n== ')
with open(sys.argv[1], 'w', encoding='utf-8') as file:
    file.write('\n== '.join(map(shorten, sections)))
