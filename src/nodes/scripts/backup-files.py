# Files of backups and restores. Included before other programs.
import json, os, shutil, zipfile

def read_json(path):
    with open(path) as file:
        return json.load(file)

def write_json(path, value):
    """Readers see the old content or the new one, whenever this is interrupted."""
    part = '%s.%d.part' % (path, os.getpid())
    with open(part, 'w') as file:
        json.dump(value, file, indent=1, sort_keys=True)
        file.flush()
        os.fsync(file.fileno())
    os.replace(part, path)

def copy_database(source, target):
    """Copies an open snapshot. With etcd-snapshot-compress it is the only file of a ZIP archive."""
    source.seek(0)
    is_zip = source.read(2) == b'PK'
    source.seek(0)
    if is_zip:
        archive = zipfile.ZipFile(source)
        source = archive.open(archive.namelist()[0])
    shutil.copyfileobj(source, target)
    target.flush()
    os.fsync(target.fileno())
    target.seek(0)
