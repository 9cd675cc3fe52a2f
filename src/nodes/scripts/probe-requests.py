# Requests URL ten times a second in the background, at ADDRESS if that is set. Exits with the reason if the first request fails. Runs after
# request-loop.py.
import sys, urllib.parse

URL = urllib.parse.urlsplit(os.environ['URL'])
PERIOD, TIMEOUT = 0.1, 3
# As with the kubelet's probes, no certificate is verified, and a status from 200 to 399 is a success.
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE

def fetch():
    """Whether it succeeded, and the status or the error. Each request has a connection of its own, so that it may reach any replica."""
    connection = http.client.HTTPConnection(URL.netloc)
    try:
        port = URL.port or (443 if URL.scheme == 'https' else 80)
        connection.sock = socket.create_connection((os.environ['ADDRESS'] or URL.hostname, port), TIMEOUT)
        if URL.scheme == 'https':
            connection.sock = tls.wrap_socket(connection.sock, server_hostname=URL.hostname)
        connection.request('GET', URL.path + ('?' + URL.query if URL.query else ''), headers={'User-Agent': 'rke2-action-probe'})
        status = connection.getresponse().status
        return 200 <= status < 400, 'status %d' % status
    except socket.timeout:
        return False, 'no answer in %d s' % TIMEOUT
    except (OSError, http.client.HTTPException) as error:
        return False, getattr(error, 'strerror', None) or type(error).__name__
    finally:
        connection.close()

def probe():
    started = time.monotonic()
    succeeded, detail = fetch()
    note_request('probe', succeeded, started, detail)
    return succeeded, detail

succeeded, detail = probe()
if not succeeded:
    sys.exit(detail)
detach()
start(at_rate, PERIOD, probe)
wait_until_over()
