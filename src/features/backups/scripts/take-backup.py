# `now` takes a backup, `schedule` takes one whenever it is due, and `newest` looks for the last one.
# A backup is NAME.db, the snapshot, and NAME.json, its record. The record is
# written last and deleted first, so a backup with a record is whole.
import calendar, contextlib, fcntl, glob, hashlib, json, os, re, subprocess, sys, tempfile, time

HOME = os.path.dirname(os.path.abspath(sys.argv[0])) + '/'
TIME = '%Y%m%dT%H%M%SZ'
SNAPSHOT = 'rke2-action-backup'
KEPT_ON_DISK = 2
tidy_errors = []

def cluster_id():
    """Tells this cluster from an earlier one of the same name, whose backups it must not delete."""
    with open(os.environ['RKE2_DATA'] + '/server/tls/server-ca.crt', 'rb') as file:
        return sha256_of(file)[:8]

def own_files(names):
    pattern = r'\d{8}T\d{6}Z-%s\.(db|json)$' % cluster_id()
    return sorted(name for name in names if re.match(pattern, name))

def whole_backups(names):
    return [name[:-3] for name in own_files(names) if name.endswith('.db') and name[:-3] + '.json' in names]

def time_of(name):
    return calendar.timegm(time.strptime(name[:16], TIME))

def expired_files(names, keep, new):
    """What is older than the last `keep` whole backups, records first. Never the new one, whatever other clocks said."""
    oldest = min(whole_backups(names)[-keep:] + [new])
    return [name for name in reversed(own_files(names)) if name < oldest]

@contextlib.contextmanager
def tidying():
    """A backup is good even if older files stay, as in a bucket that forbids deleting."""
    try:
        yield
    except (SystemExit, OSError, subprocess.TimeoutExpired) as error:
        tidy_errors.append(str(error)[:200])

def snapshot_command(*arguments):
    for _ in range(30):
        done = subprocess.run(['rke2', 'etcd-snapshot', *arguments, '--name', SNAPSHOT],
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=600)
        output = done.stdout.decode(errors='replace').strip()
        if not done.returncode:
            return output
        # RKE2's own schedule has midnight too.
        if 'already in progress' not in output:
            break
        time.sleep(2)
    raise SystemExit('rke2 etcd-snapshot failed: ' + output[-300:])

def save_snapshot(path):
    """Saves a snapshot, and checks the SHA-256 that etcd appends. Returns that of the whole file."""
    saved = re.search(r'Snapshot (\S+) saved', snapshot_command('save'))
    if not saved:
        raise SystemExit('RKE2 saved no snapshot: see journalctl -u rke2-server')
    with open(snapshot_directory() + '/' + saved.group(1), 'rb') as source, open(path, 'w+b') as file:
        with tidying():
            snapshot_command('prune', '--snapshot-retention', '1')
        copy_database(source, file)
        digest, size = hashlib.sha256(), os.path.getsize(path) - 32
        while file.tell() < size:
            digest.update(file.read(min(1 << 20, size - file.tell())))
        if file.read() != digest.digest():
            raise SystemExit('the snapshot does not match its checksum: check the disk')
        digest.update(digest.digest())
        return digest.hexdigest()

def upload(config, name, file):
    key = config['folder'] + '/' + name
    if file.seek(0, os.SEEK_END) > 5 << 30:
        raise SystemExit('the snapshot exceeds the limit of 5 GiB. Defragment etcd')
    file.seek(0)
    digest = sha256_of(file)
    s3('PUT', config['bucket'], key, file=file)
    if s3('GET', config['bucket'], key, consume=sha256_of) != digest:
        raise SystemExit('%s differs from the copy that was read back from S3' % key)

def upload_backup(config: dict, name: str) -> None:
    with open(HOME + name + '.db', 'rb') as snapshot, tempfile.TemporaryFile(dir=HOME) as encrypted:
        encrypted_snapshot.encrypt(config['snapshotKey'], snapshot, encrypted)
        upload(config, name + '.db', encrypted)
    with open(HOME + name + '.json', 'rb') as record:
        upload(config, name + '.json', record)

def save_backup(config):
    # A name has whole seconds, and no backup may be overwritten.
    while glob.glob(HOME + time.strftime(TIME, time.gmtime()) + '*'):
        time.sleep(0.2)
    now = time.gmtime()
    name = time.strftime(TIME, now) + '-' + cluster_id()
    # The snapshot has the history back to this revision, so the list fits it exactly while others write.
    revision = current_revision()
    digest = save_snapshot(HOME + 'snapshot.part')
    kinds = summarize(list_objects(revision))
    os.replace(HOME + 'snapshot.part', HOME + name + '.db')
    write_json(HOME + name + '.json', dict(
        config['record'], createdAt=time.strftime('%Y-%m-%dT%H:%M:%SZ', now), sha256=digest, revision=revision, kinds=kinds))
    with tidying():
        for old in expired_files(os.listdir(HOME), KEPT_ON_DISK, name):
            os.remove(HOME + old)
    return name, sum(kind['count'] for kind in kinds.values())

def take_backup(config):
    tidy_errors.clear()
    if not etcd('kv/range', key=config['bootstrapKey'], keys_only=True).get('kvs'):
        raise SystemExit('the cluster token has changed')
    name, objects = save_backup(config)
    if config['bucket']:
        # Before the upload: a wrong region or a missing right ends a large one without an answer.
        names = s3_names(config['bucket'], config['folder'])
        upload_backup(config, name)
        names += [name + '.db', name + '.json']
        note_newest(config, name)
        with tidying():
            for old in expired_files(names, config['keep'], name):
                s3('DELETE', config['bucket'], config['folder'] + '/' + old, attempts=3)
    place, tidy_error = note_newest(config, name), ''.join(tidy_errors[:1])
    note(tidyErrors={place: tidy_error})
    return {'place': place, 'objects': objects, 'bytes': os.path.getsize(HOME + name + '.db'), 'tidyError': tidy_error}

def note(**facts):
    """For the check `snapshots`."""
    path = HOME + 'status.json'
    write_json(path, dict(read_json(path) if os.path.exists(path) else {}, **facts))

def note_newest(config, name):
    place = ('s3://{bucket}/{folder}/'.format(**config) if config['bucket'] else HOME) + name + '.db'
    note(place=place, takenAt=time_of(name), error='')
    return place

def with_later_settings(config: dict, newest: str) -> dict:
    """A server that was off has missed the last change of the settings. The newest backup has them, so this one prunes no more than they say."""
    try:
        record = json.loads(s3('GET', config['bucket'], config['folder'] + '/' + newest + '.json', attempts=3).decode())
        if record.get('configuredAt', 0) <= config['record'].get('configuredAt', 0):
            return config
        return dict(config, keep=max(config['keep'], record['keep']), record=record)
    except (SystemExit, ValueError, KeyError, TypeError, AttributeError) as error:
        print('no backup is deleted, because the newest record cannot be read: ' + str(error), flush=True)
        return dict(config, keep=sys.maxsize)

def take_if_due(config):
    """Every server looks into the bucket, one after another, so that the next one steps in for one that is lost."""
    every = config['everySeconds']
    now = time.time() - config['servers'].index(os.environ['AWS_SSM_INSTANCE_ID']) * min(every / 8, 300)
    backups = whole_backups(s3_names(config['bucket'], config['folder']))
    if backups and time_of(backups[-1]) >= now - now % every:
        note_newest(config, backups[-1])
    elif backups or now >= os.path.getmtime(HOME + 'config.json'):
        print(json.dumps(take_backup(with_later_settings(config, backups[-1]) if backups else config)), flush=True)

def attempt(work):
    with open(HOME + 'lock', 'w') as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        try:
            return work(read_json(HOME + 'config.json'))
        except (SystemExit, OSError, subprocess.TimeoutExpired) as error:
            # It may be what has filled the disk.
            for part in glob.glob(HOME + '*.part'):
                os.remove(part)
            note(error=str(error)[:300], failedAt=time.time())
            raise SystemExit(str(error))

def find_newest(config):
    try:
        backups = whole_backups(s3_names(config['bucket'], config['folder']))
    except SystemExit as error:
        if 'NoSuchBucket' not in str(error):
            raise
        backups = []
    if not backups:
        return {'newest': None}
    place = 's3://{bucket}/{folder}/'.format(**config) + backups[-1] + '.db'
    return {'newest': {'place': place, 'ageSeconds': round(time.time() - time_of(backups[-1]))}}

def main(mode):
    os.umask(0o077)
    if mode == 'newest':
        config = read_json(HOME + 'config.json')
        return print(json.dumps(find_newest(config) if config['bucket'] else None))
    if mode == 'now':
        return print(json.dumps(attempt(take_backup)))
    # After a failure systemd starts it again.
    while True:
        time.sleep(min(read_json(HOME + 'config.json')['everySeconds'] / 12, 120))
        attempt(take_if_due)

if __name__ == '__main__':
    main(sys.argv[1])
