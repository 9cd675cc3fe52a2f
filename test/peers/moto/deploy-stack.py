"""Lints a template, then creates, updates and deletes its stack. Prints what the account has after each step, as JSON."""

from __future__ import annotations

import json
import sys
from typing import Any

import boto3
from cfnlint.api import lint

REGIONS = ['eu-west-1', 'us-gov-west-1', 'cn-north-1']
READERS = ['ReadOnlyAccess', 'AmazonSSMReadOnlyAccess', 'AmazonSSMManagedInstanceCore']

template = json.load(sys.stdin)
stacks, iam, kms = (boto3.client(name, region_name=REGIONS[0]) for name in ('cloudformation', 'iam', 'kms'))


def contents() -> dict[str, Any]:
    return {
        'roles': {role['RoleName']: role['AssumeRolePolicyDocument'] for role in iam.list_roles()['Roles']},
        'policies': len(iam.list_policies(Scope='Local')['Policies']),
        'keys': len(kms.list_keys()['Keys']),
    }


def managed_policy(name: str) -> Any:
    arn = f'arn:aws:iam::aws:policy/{name}'
    version = iam.get_policy(PolicyArn=arn)['Policy']['DefaultVersionId']
    return iam.get_policy_version(PolicyArn=arn, VersionId=version)['PolicyVersion']['Document']


def deploy(call: Any, **parameters: str) -> dict[str, Any]:
    call(
        StackName='shop',
        TemplateBody=template,
        Capabilities=['CAPABILITY_NAMED_IAM'],
        Parameters=[{'ParameterKey': key, 'ParameterValue': value} for key, value in parameters.items()],
    )
    return {**contents(), 'status': stacks.describe_stacks(StackName='shop')['Stacks'][0]['StackStatus']}


result = {
    'findings': [str(finding) for finding in lint(template, regions=REGIONS)],
    'readers': [managed_policy(name) for name in READERS],
    'created': deploy(stacks.create_stack, ProviderOwner='None'),
    'updated': deploy(stacks.update_stack, ProviderOwner='None', Branch='master'),
}
stacks.delete_stack(StackName='shop')
json.dump({**result, 'deleted': contents()}, sys.stdout)
