# Looks at this server's snapshots of etcd. Included before other programs.
import glob, json, os, re, time, zipfile

def rke2_setting(name, default):
    """A simple value of RKE2's configuration. Later files win, as in RKE2."""
    value = default
    for path in ['/etc/rancher/rke2/config.yaml'] + sorted(glob.glob('/etc/rancher/rke2/config.yaml.d/*.y*ml')):
        try:
            with open(path, errors='replace') as file:
                found = re.findall(r'^["\']?%s["\']?\s*:\s*(.+?)\s*(?:\s#.*)?$' % name, file.read(), re.M)
        except OSError:
            continue
        value = found[-1].strip('"\'') if found else value
    return value

def snapshot_fault(path, size):
    """Why etcd could not restore a snapshot: it is a database of etcd, in pages, followed by its SHA-256."""
    try:
        if path.endswith('.zip'):
            return '' if zipfile.is_zipfile(path) else 'is not a complete ZIP file'
        with open(path, 'rb') as file:
            magic = file.read(20)[16:]
    except OSError as error:
        return 'cannot be read: ' + str(error.strerror)
    if magic != b'\xed\xda\x0c\xed':
        return 'is not an etcd database'
    return '' if size % 512 == 32 else 'is not complete'

def snapshot_directory():
    return rke2_setting('etcd-snapshot-dir', os.environ['RKE2_DATA'] + '/server/db/snapshots')

def backup_status(now):
    """What take-backup.py has noted. Nothing on a server that takes no backups."""
    home, known = '/var/lib/rke2-action/backups/', {}
    for path in filter(os.path.exists, [home + 'config.json', home + 'status.json']):
        with open(path) as file:
            known.update(json.load(file))
        known.setdefault('takenAt', os.path.getmtime(path))
    return known and {'backup': {
        'everySeconds': known.get('everySeconds', 0), 'place': known.get('place', ''), 'ageSeconds': round(now - known['takenAt']),
        'error': known.get('error', ''), 'errorAgeSeconds': round(now - known.get('failedAt', now)),
        'tidyError': '' if known.get('error') else known.get('tidyErrors', {}).get(known.get('place'), ''),
    }}

def snapshots(etcd_started):
    directory = snapshot_directory()
    found, now = [], time.time()
    for path in glob.glob(glob.escape(directory) + '/*'):
        # etcd writes to NAME.part until a snapshot is complete.
        if os.path.isfile(path) and not path.endswith('.part'):
            state = os.stat(path)
            found.append((state.st_mtime, path, state.st_size))
    created, path, size = max(found, default=(now, '', 0))
    return {
        'disabled': rke2_setting('etcd-disable-snapshots', 'false').lower() == 'true',
        'schedule': rke2_setting('etcd-snapshot-schedule-cron', '0 */12 * * *'), 'directory': directory,
        's3': rke2_setting('etcd-s3', 'false').lower() == 'true', 'count': len(found), 'newest': os.path.basename(path),
        'ageSeconds': round(now - created), 'bytes': size, 'fault': snapshot_fault(path, size) if path else '',
        'upSeconds': round(now - etcd_started) if etcd_started else 0, **backup_status(now),
    }
