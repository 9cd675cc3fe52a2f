# Reads when this node's certificates expire: the files that `rke2 certificate check` reads, whose output differs between releases. Included
# before other programs. The supervisor's own certificate (9345) is left out, since RKE2 renews it while it runs.
import base64, calendar, os, re, time

SERVER = 'server/tls/'
CERTIFICATES = [SERVER + name for name in (
    'client-admin', 'client-auth-proxy', 'client-controller', 'client-kube-apiserver', 'client-rke2-cloud-controller',
    'client-scheduler', 'client-supervisor', 'etcd/client', 'etcd/peer-server-client', 'etcd/server-client',
    'kube-controller-manager/kube-controller-manager', 'kube-scheduler/kube-scheduler', 'serving-kube-apiserver',
)] + ['agent/' + name for name in ('client-kube-proxy', 'client-kubelet', 'client-rke2-controller', 'serving-kubelet')]
AUTHORITIES = [SERVER + name for name in ('client-ca', 'etcd/peer-ca', 'etcd/server-ca', 'request-header-ca', 'server-ca')]

def elements(der):
    """Tag and content of each element of a DER sequence."""
    at = 0
    while at < len(der):
        tag, length, at = der[at], der[at + 1], at + 2
        if length > 127:
            size = length - 128
            length, at = int.from_bytes(der[at:at + size], 'big'), at + size
        yield tag, der[at:at + length]
        at += length

def validity(pem):
    """First and last second of a certificate, since the epoch."""
    body = next(elements(next(elements(base64.b64decode(pem)))[1]))[1]
    # Without the version, which is optional: serial number, algorithm, issuer, validity.
    fields = [content for tag, content in elements(body) if tag != 0xa0]
    # Years after 2049 have four digits.
    texts = [content.decode() for _, content in elements(fields[3])]
    return [calendar.timegm(time.strptime(text if len(text) > 13 else '20' + text, '%Y%m%d%H%M%SZ')) for text in texts]

def read_certificates(names, whole_chain):
    """The number of files, those that can't be read, the latest begin, and the first that ends."""
    found, broken = [], []
    for name in names:
        try:
            with open(os.path.join(os.environ['RKE2_DATA'], name + '.crt')) as file:
                pems = re.findall('-----BEGIN CERTIFICATE-----(.+?)-----END', file.read(), re.S)
            # A certificate is followed by its authorities, which have files of their own.
            dates = [validity(pem) for pem in (pems if whole_chain else pems[:1])]
            found.append((min(end for _, end in dates), name.split('/')[-1], max(begin for begin, _ in dates)))
        except FileNotFoundError:
            pass
        except (OSError, ValueError, IndexError, StopIteration):
            broken.append(name.split('/')[-1])
    until, name, _ = min(found, default=(0, '', 0))
    return {'count': len(found), 'broken': broken[:3], 'since': max((begin for _, _, begin in found), default=0),
            'next': name, 'until': until}

def certificates():
    return {'now': int(time.time()), 'own': read_certificates(CERTIFICATES, False), 'authorities': read_certificates(AUTHORITIES, True)}
