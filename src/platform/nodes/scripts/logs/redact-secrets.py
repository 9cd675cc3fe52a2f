# Included before programs that return text to the caller. The patterns are those of redact-secrets.ts.
import json, os, re

SECRETS = [re.compile(pattern, re.ASCII if cased else re.ASCII | re.IGNORECASE) for pattern, cased in json.loads(os.environ['SECRETS'])]

def redact(text):
    """Needs a whole file or its last lines: a secret can't be recognized by its second half."""
    for secret in SECRETS:
        text = secret.sub(lambda match: ''.join(match.groups()) + '***', text)
    return text
