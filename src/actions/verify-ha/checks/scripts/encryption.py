# Reads how this server's API server encrypts Secrets: from the files behind `rke2 secrets-encrypt status`, which needs a working API.
# Included before other programs.
import hashlib, json, os

def fingerprint(key):
    """Identifies a key without revealing it: keys are random, and this is a small part of a hash."""
    return hashlib.sha256(json.dumps(key, sort_keys=True).encode()).hexdigest()[:8]

def encryption():
    cred = os.environ['RKE2_DATA'] + '/server/cred/'
    try:
        with open(cred + 'encryption-config.json') as file:
            # [{"aescbc": {"keys": [{"name": …, "secret": …}]}}, {"identity": {}}]: the first one encrypts, and all can decrypt.
            providers = [pair for provider in json.load(file)['resources'][0]['providers'] for pair in provider.items()]
        with open(cred + 'encryption-state.json') as file:
            # The stage of a rotation, and the hash of the configuration: start-2bb80d53…
            stage = file.read().split('-')[0]
        keys = [' '.join((kind, key['name'], fingerprint(key))) for kind, settings in providers for key in settings.get('keys', [])]
        return {'enabled': providers[0][0] != 'identity', 'keys': keys, 'stage': stage, 'error': ''}
    except OSError as error:
        fault = '%s: %s' % (os.path.basename(error.filename), error.strerror)
    except (ValueError, LookupError, AttributeError, TypeError):
        fault = 'encryption-config.json is not valid'
    return {'enabled': False, 'keys': [], 'stage': '', 'error': fault}
