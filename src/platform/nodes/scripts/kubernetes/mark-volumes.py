"""Tags the EBS volumes of CLUSTER with their reclaim policy, so that a deletion knows it when all machines are off.

`note` runs while a server shuts down, and `clear` when one starts, because the policies may then change again.
"""

from __future__ import annotations

import hashlib
import re
import sys
import urllib.parse

# volume-marks.ts makes `signing` of sign-request.py and ssm-endpoint.py.
from lib import pages
from lib.signing import caller, http, signed_headers, ssm_endpoint  # type: ignore[import-not-found]

MODE, CLUSTER, TAG = sys.argv[1:]
UNKNOWN = 'unknown'
AT_ONCE = 200


def call_ec2(action: str, parameters: dict[str, str]) -> str:
    region, domain, keys = caller()
    url = ssm_endpoint(region, domain, 'ec2') + '/'
    body = urllib.parse.urlencode({'Action': action, 'Version': '2016-11-15', **parameters}).encode()
    headers = {'content-type': 'application/x-www-form-urlencoded'}
    signed = signed_headers('POST', url, headers, hashlib.sha256(body).hexdigest(), (region, 'ec2'), keys)
    return str(http(url, 'POST', signed, body))


def find_volumes(tag: str) -> set[str]:
    """The cluster's volumes that have this tag. Without MaxResults, EC2 lists all on one page."""
    filters = {
        'Filter.1.Name': 'tag:rke2-action:cluster',
        'Filter.1.Value.1': CLUSTER,
        'Filter.2.Name': 'tag-key',
        'Filter.2.Value.1': tag,
    }
    return set(re.findall('<volumeId>(.*?)</volumeId>', call_ec2('DescribeVolumes', filters)))


def read_policies() -> dict[str, str]:
    """Of several PersistentVolumes for one volume, any that retains it counts."""
    policies: dict[str, str] = {}
    for volume in pages.each('/api/v1/persistentvolumes', 10):
        handle = volume['spec'].get('csi', {}).get('volumeHandle', '')
        if policies.get(handle) != 'Retain':
            policies[handle] = volume['spec'].get('persistentVolumeReclaimPolicy', 'Retain')
    return policies


def mark(volumes: list[str], policy: str) -> None:
    for start in range(0, len(volumes), AT_ONCE):
        ids = {f'ResourceId.{at}': one for at, one in enumerate(volumes[start : start + AT_ONCE], 1)}
        call_ec2('CreateTags', {**ids, 'Tag.1.Key': TAG, 'Tag.1.Value': policy})


if MODE == 'clear':
    mark(sorted(find_volumes(TAG)), UNKNOWN)
else:
    known = read_policies()
    found = sorted(find_volumes('ebs.csi.aws.com/cluster'))
    # What keeps a volume comes first, in case the machine goes off meanwhile.
    for value in 'Retain', UNKNOWN, 'Delete':
        mark([one for one in found if known.get(one, UNKNOWN) == value], value)
