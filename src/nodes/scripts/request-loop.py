# Included before programs that send requests in the background, and log them in DIR, until the time in its file `until`.
import http.client, json, os, socket, ssl, threading, time

DIR = os.environ['DIR']
log = os.open(DIR + '/requests', os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o600)

def note(*words):
    os.write(log, (' '.join(map(str, [round(time.time() * 1000), *words])) + '\n').encode())

def note_request(kind, succeeded, started, *detail):
    note(kind, 'ok' if succeeded else 'no', round((time.monotonic() - started) * 1000), *detail)

def start(action, *arguments):
    threading.Thread(target=action, args=arguments, daemon=True).start()

def at_rate(period, action):
    """However long the answers take."""
    while True:
        start(action)
        time.sleep(period - time.monotonic() % period)

def detach():
    """Otherwise Run Command would wait for this process, and end it."""
    child = os.fork()
    if child:
        with open(DIR + '/pid', 'w') as file:
            file.write(str(child))
        os._exit(0)
    os.setsid()

def is_over():
    """A log that was deleted belongs to no run any more."""
    with open(DIR + '/until') as file:
        return time.time() > float(file.read() or 'inf') or not os.fstat(log).st_nlink

def wait_until_over():
    while not is_over():
        time.sleep(1)
