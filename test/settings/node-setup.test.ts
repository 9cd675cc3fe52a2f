import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { afterAll, expect, test } from '@jest/globals'
import { isJobFile } from '../../src/runtime/read-text-file.ts'
import { parseSettings, settingsText } from '../../src/settings/stored/kept-settings.ts'
import { setupFaults } from '../../src/settings/validate/setup-faults.ts'
import { setupScript } from '../../src/settings/values/node-setup.ts'

test('a file from Windows is stored as its script, which stays the same without the file', () => {
  const directory = mkdtempSync(join(tmpdir(), 'node-setup-'))
  writeFileSync(join(directory, 'setup.sh'), '\ufeff#!/bin/sh\r\necho "{{ é }}"')
  const script = setupScript.parse(join(directory, 'setup.sh'))
  rmSync(directory, { recursive: true })
  expect(script).toBe('#!/bin/sh\necho "{{ é }}"\n')
  const settings = { 'node-setup': script, 'node-groups': [{ name: 'a', count: 1, 'node-setup': 'sync\n' }] }
  expect(settingsText(settings)).not.toContain('{{')
  expect(parseSettings(settingsText(settings))).toEqual(settings)
})

test.each([
  ['ci/missing.sh', /there is no file ci\/missing.sh/],
  [`echo ${'é'.repeat(8200)}`, /has 16406 bytes, but the limit is 16384/],
  ['#!bash\ntrue', /full path/],
])('a script that can’t work is refused: %#', (value, fault) => {
  expect(setupScript.safeParse(value).error?.issues[0].message).toMatch(fault)
})

test('none removes the script', () => {
  expect(setupScript.parse('none')).toBe('')
})

const project = mkdtempSync(join(tmpdir(), 'node-setup-'))
afterAll(() => rmSync(project, { recursive: true }))
const FILE = relative('.', join(project, 'setup.sh'))
writeFileSync(FILE, 'sync')

const faultsOf = (value: string, more = {}) =>
  setupFaults({ 'node-setup': setupScript.parse(value), ...more }, isJobFile).map(({ message }) => message)

test('a path with a space is read, but stored text never is', () => {
  const path = join(project, 'my setup.sh')
  writeFileSync(path, 'sync')
  expect([setupScript.parse(path), setupScript.parse(`${path}\n`)]).toEqual(['sync\n', `${path}\n`])
})

test.each([
  ['#cloud-config\npackages: [jq]', 'this is cloud-config for cloud-init'],
  ['#cloud-config-archive\n- type: x', 'this is cloud-config for cloud-init'],
  ['# mine\nruncmd:\n  - sync', 'cloud-config without its header'],
  ['#cloud-boothook\n#!/bin/sh\nsync', 'a boothook'],
  ['#include\nhttps://example.com/a.sh', 'a list of URLs'],
  ['## template: jinja\n#!/bin/sh\necho {{ v1.region }}', 'a Jinja template'],
  ['Content-Type: multipart/mixed; boundary="//"\nMIME-Version: 1.0', 'a MIME archive'],
  ['MIME-Version: 1.0\r\nContent-Type: multipart/mixed', 'a MIME archive'],
  ['<powershell>\ndir\n</powershell>', 'for Windows'],
  ['{ "ignition": {} }', 'Ignition'],
  [btoa('#!/bin/bash\necho hello'), 'in base64'],
  ['#!/usr/bin/env bash -e\nsync', 'Write #!/usr/bin/env -S bash -e'],
  ['#!/bin/bash -euo pipefail\nsync', 'Write #!/usr/bin/env -S /bin/bash -euo pipefail'],
  [`bash ${FILE}`, `${FILE} is on this machine, not on the nodes`],
  [`${FILE} --fast`, 'not on the nodes'],
  [`mkdir -p /etc/a && sudo cp "${FILE}" /etc/a`, 'not on the nodes'],
  ['My Project/missing.sh', 'there is no file "My Project/missing.sh"'],
  ['curl -sfL https://get.rke2.io | sh -\nsystemctl enable --now rke2-server', 'installs and starts RKE2'],
  ['sync\nreboot', '"reboot" would interrupt the run. To reboot, end the script with: ['],
  ['#!/bin/sh\nsudo /sbin/shutdown -r now\nsleep 60', 'would interrupt the run'],
  ['echo >/var/lib/rancher/rke2/server/manifests/rke2-cilium-config.yaml', 'cilium-values'],
])('%j is refused by name', (script, fault) => {
  expect(faultsOf(script)).toEqual([expect.stringContaining(fault)])
})

test.each([
  '#!/bin/bash -xe\nsync',
  '#!/usr/bin/env -S python3 -u\nreboot',
  '#include the tools\nsync',
  'bash /opt/setup.sh',
  `cd /opt/shop\nbash ${FILE}`,
  `cat >${FILE} <<EOF\nsync\nEOF\nbash ${FILE}`,
  'if [ -e /run/reboot-required ]; then\nreboot\nfi',
  'cat >/etc/cloud/a.cfg <<EOF\n#cloud-config\npackages: [jq]\nEOF',
  'echo "mirrors:" >/etc/rancher/rke2/registries.yaml',
])('%j is accepted', (script) => {
  expect(faultsOf(script)).toEqual([])
})

test.each([
  ['/etc/rancher/rke2/registries.yaml', { registries: 'mirrors: {}' }],
  [
    '/etc/pss.yaml',
    { 'pod-security': 'baseline', 'rke2-config': { 'pod-security-admission-config-file': '/etc/pss.yaml' } },
  ],
])('the script and an input may not both write %s', (path, inputs) => {
  expect(faultsOf(`echo a >${path}`, inputs)).toEqual([
    expect.stringContaining(`${path} would be overwritten`),
  ])
})

test('a stored script that a new run would refuse stays, with its group', () => {
  const settings = { 'node-groups': [{ name: 'a', count: 0, 'node-setup': '#cloud-boothook\nreboot\n' }] }
  expect(parseSettings(settingsText(settings))).toEqual(settings)
})
