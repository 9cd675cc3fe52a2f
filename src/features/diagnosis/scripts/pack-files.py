# Included before programs that `add` files, the most useful first, and then `pack` them. Nothing is written before its secrets are removed.
import glob, gzip, json, os, subprocess, sys, tarfile, time

# Bytes of one file, and of all of them together as the caller gets them.
MOST_TEXT = 1000000
MOST_PACKED = 500000
DEADLINE = time.monotonic() + 75
files = []
# The node has more important work.
os.nice(10)

def add(name, data):
    """Of a log the newest lines are kept. The line that was cut is left out: it could be the second half of a secret."""
    if name.endswith('.yaml'):
        data = data[:MOST_TEXT]
    elif len(data) > MOST_TEXT:
        data = data[-MOST_TEXT:].partition(b'\n')[2]
    text = data.decode('utf-8', 'replace')
    files.append((name, redact(join_lines(text) if name.startswith('pods/') else text)))

def join_lines(log):
    """containerd writes a long line in several ones, so a secret may be in two of them. The flag of all but the last is P."""
    lines, begun = [], {}
    for line in log.split('\n'):
        fields = line.split(' ', 3)
        if len(fields) < 4 or fields[2] not in ('P', 'F'):
            lines.append(line)
            continue
        stream, flag, text = fields[1:]
        if stream in begun:
            lines[begun[stream]] += text
        else:
            begun[stream] = len(lines)
            lines.append(line)
        if flag == 'F':
            del begun[stream]
    return '\n'.join(lines)

def seconds_left():
    return min(20, max(1, DEADLINE - time.monotonic()))

def run(*command):
    """Its output, or what there is of it after 20 seconds."""
    try:
        return subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=seconds_left()).stdout
    except subprocess.TimeoutExpired as error:
        return (error.stdout or b'') + b'\n(timed out)\n'
    except OSError as error:
        return str(error).encode()

def read(path):
    """The end of a file, one byte longer than `add` takes, which shows that it was cut."""
    try:
        with open(path, 'rb') as file:
            file.seek(max(0, os.path.getsize(path) - MOST_TEXT - 1))
            return file.read()
    except OSError as error:
        return str(error).encode()

def pack(path):
    """One line of JSON for each file, so that the first ones can be read if the rest is lost."""
    most = MOST_TEXT
    while True:
        lines = [json.dumps([name, text[:most] if name.endswith('.yaml') else text[-most:]]) for name, text in files if text]
        packed = gzip.compress(''.join(line + '\n' for line in lines).encode(), 6)
        if len(packed) <= MOST_PACKED or most == 1:
            break
        most //= 2
    with open(path, 'wb') as file:
        file.write(packed)
