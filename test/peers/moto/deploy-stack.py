"""Lints a template, then creates, updates and deletes its stack in three accounts. Prints what each has after each step, as JSON."""

from __future__ import annotations

import json
import re
import sys
from typing import Any

import boto3
from cfnlint.api import ManualArgs, lint
from moto import mock_aws
from moto.cloudformation import parsing
from moto.core.common_models import CloudFormationModel

REGIONS = ['eu-west-1', 'us-gov-west-1', 'cn-north-1']
READERS = ['ReadOnlyAccess', 'AmazonSSMReadOnlyAccess', 'AmazonSSMManagedInstanceCore']

template = json.load(sys.stdin)
resources = json.loads(template)['Resources']
moto = mock_aws()
moto.start()
stacks, iam, kms = (boto3.client(name, region_name=REGIONS[0]) for name in ('cloudformation', 'iam', 'kms'))

# Moto's CloudFormation has no OIDC providers, deletes only roles, and ignores dependencies when it deletes. Our additions follow the
# CloudFormation User Guide (DeletionPolicy, DependsOn, AWS::KMS::Key), and make the calls that each type's schema lists for deleting.
parsing.ResourceMap.delete = lambda _: None
clean_json = parsing.clean_json


def resolve(value: Any, resource_map: Any) -> Any:
    """Unlike moto, CloudFormation drops AWS::NoValue from lists, and gives a Number parameter as a string."""
    resolved = clean_json(value, resource_map)
    if isinstance(resolved, list):
        return [one for one in resolved if one is not None]
    is_reference = isinstance(value, dict) and 'Ref' in value
    return str(resolved) if is_reference and isinstance(resolved, (int, float)) else resolved


parsing.clean_json = resolve


class Provider(CloudFormationModel):  # type: ignore[misc]
    __module__ = 'moto.iam'  # Moto reads the service from it.
    cloudformation_type = staticmethod(lambda: 'AWS::IAM::OIDCProvider')
    cloudformation_name_type = staticmethod(lambda: '')

    def __init__(self, arn: str) -> None:
        self.physical_resource_id = arn

    @classmethod
    def create_from_cloudformation_json(
        cls, _name: str, resource: Any, *_args: Any, **_kwargs: Any
    ) -> Provider:
        given = resource['Properties']
        created = iam.create_open_id_connect_provider(
            Url=given['Url'], ClientIDList=given['ClientIdList'], Tags=given['Tags']
        )
        return cls(created['OpenIDConnectProviderArn'])


def delete_role(name: str, _properties: Any) -> None:
    for policy in iam.list_role_policies(RoleName=name)['PolicyNames']:
        iam.delete_role_policy(RoleName=name, PolicyName=policy)
    iam.delete_role(RoleName=name)


def is_boundary(arn: str) -> bool:
    roles = [iam.get_role(RoleName=role['RoleName'])['Role'] for role in iam.list_roles()['Roles']]
    return any(role.get('PermissionsBoundary', {}).get('PermissionsBoundaryArn') == arn for role in roles)


DELETE: dict[str, Any] = {
    'AWS::IAM::Role': delete_role,
    'AWS::IAM::ManagedPolicy': lambda arn, _: iam.delete_policy(PolicyArn=arn),
    'AWS::IAM::OIDCProvider': lambda arn, _: iam.delete_open_id_connect_provider(
        OpenIDConnectProviderArn=arn
    ),
    'AWS::KMS::Key': lambda key, given: kms.schedule_key_deletion(
        KeyId=key, PendingWindowInDays=given.get('PendingWindowInDays', 30)
    ),
}


def depends_on(name: str, other: str) -> bool:
    return bool(re.search(rf'"(Ref|DependsOn)": "{other}"|\$\{{{other}[.}}]', json.dumps(resources[name])))


def delete_stack(left: dict[str, str]) -> dict[str, Any]:
    """Deletes each resource after those that depend on it, and takes it out of `left`, which has physical ids by logical id."""
    while True:
        # CloudFormation detaches a policy, but does not remove it as a boundary. IAM then refuses with DeleteConflict.
        free = [
            name
            for name in left
            if not is_boundary(left[name]) and not any(depends_on(one, name) for one in left)
        ]
        if not free:
            break
        for name in free:
            resource, physical_id = resources[name], left.pop(name)
            if resource.get('DeletionPolicy', 'Delete') == 'Delete':
                DELETE[resource['Type']](physical_id, resource['Properties'])
    if not left:
        stacks.delete_stack(StackName='shop')
    return {**contents(), 'left': sorted(left)}


def contents() -> dict[str, Any]:
    return {
        'roles': {role['RoleName']: role['AssumeRolePolicyDocument'] for role in iam.list_roles()['Roles']},
        'policies': len(iam.list_policies(Scope='Local')['Policies']),
        'providers': [
            one['Arn'] for one in iam.list_open_id_connect_providers()['OpenIDConnectProviderList']
        ],
        'keys': [
            kms.describe_key(KeyId=key['KeyId'])['KeyMetadata']['KeyState'] for key in kms.list_keys()['Keys']
        ],
    }


def managed_policy(name: str) -> Any:
    arn = f'arn:aws:iam::aws:policy/{name}'
    version = iam.get_policy(PolicyArn=arn)['Policy']['DefaultVersionId']
    return iam.get_policy_version(PolicyArn=arn, VersionId=version)['PolicyVersion']['Document']


def deploy(call: Any, **parameters: str) -> dict[str, Any]:
    parameters['RepositoryId'] = '4711'
    call(
        StackName='shop',
        TemplateBody=template,
        Capabilities=['CAPABILITY_NAMED_IAM'],
        Parameters=[{'ParameterKey': key, 'ParameterValue': value} for key, value in parameters.items()],
    )
    # Moto's CloudFormation stores the policy of a key as an object, which its KMS can't read.
    for key in kms.list_keys()['Keys']:
        kms.put_key_policy(KeyId=key['KeyId'], PolicyName='default', Policy='{"Statement": []}')
    return {**contents(), 'status': stacks.describe_stacks(StackName='shop')['Stacks'][0]['StackStatus']}


def physical_ids() -> dict[str, str]:
    listed = stacks.list_stack_resources(StackName='shop')['StackResourceSummaries']
    return {one['LogicalResourceId']: one['PhysicalResourceId'] for one in listed if one['LogicalResourceId']}


def in_empty_account() -> dict[str, Any]:
    return {
        'before': contents(),
        'created': deploy(stacks.create_stack, ProviderOwner=''),
        'updated': deploy(stacks.update_stack, ProviderOwner='shop', Branch='master'),
        'deleted': delete_stack(physical_ids()),
    }


def with_provider() -> dict[str, Any]:
    iam.create_open_id_connect_provider(Url=resources['Provider']['Properties']['Url'])
    return {
        'before': contents(),
        'created': deploy(stacks.create_stack, ProviderOwner='None'),
        'deleted': delete_stack(physical_ids()),
    }


def with_cluster() -> dict[str, Any]:
    before = contents()
    deploy(stacks.create_stack, ProviderOwner='')
    left = physical_ids()
    iam.create_role(
        RoleName='rke2-pr-1', AssumeRolePolicyDocument='{}', PermissionsBoundary=left['PullRequestBoundary']
    )
    refused = delete_stack(left)
    iam.delete_role(RoleName='rke2-pr-1')
    return {'before': before, 'refused': refused, 'deleted': delete_stack(left)}


result: dict[str, Any] = {
    'findings': [
        str(one) for one in lint(template, config=ManualArgs(regions=REGIONS, include_checks=['I']))
    ],
    'readers': [managed_policy(name) for name in READERS],
}
for account in (in_empty_account, with_provider, with_cluster):
    result[account.__name__] = account()
    moto.reset()
json.dump(result, sys.stdout)
