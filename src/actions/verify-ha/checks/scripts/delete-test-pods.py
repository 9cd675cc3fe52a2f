"""Deletes the test pods with their namespace. Runs on a server."""

from lib import namespaces, node

if not namespaces.delete(node.setting('NAMESPACE')):
    node.fail('the API did not delete the namespace')
node.answer({'end': True})
