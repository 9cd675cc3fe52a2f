import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test } from '@jest/globals'
import { environmentOf, type LocalCloud, startLocalCloud } from '../../local-cloud/client.ts'
import { codeBlocks } from '../docs/markdown.ts'
import { missingLines } from '../docs/shown-output.ts'
import { textOf } from '../workflows/workflow-files.ts'
import { dist, FAST } from './cloud.ts'

const file = 'docs/tutorial-aws.md'
const directory = mkdtempSync(join(tmpdir(), 'rke2-action-tutorial-'))
let cloud: LocalCloud

beforeAll(async () => {
  cloud = await startLocalCloud(join(dist, 'local-cloud/index.js'), ['--control-plane', 'light', ...FAST])
  const { channelUrl, artifactUrl, kubectl } = cloud.ready
  // Without the internet, RKE2 must come from the local cloud.
  const command = `#!/bin/sh
case $1 in up | plan) set -- "$@" --channel-url ${channelUrl} --artifact-url ${artifactUrl};; esac
exec '${process.execPath}' '${join(dist, 'cli/index.js')}' "$@"`
  writeFileSync(join(directory, 'rke2-action'), command, { mode: 0o755 })
  symlinkSync(kubectl, join(directory, 'kubectl'))
})
afterAll(async () => {
  await cloud?.stop()
  rmSync(directory, { recursive: true, force: true })
})

test('the commands of the tutorial for AWS work in their order, and print what it shows', async () => {
  const { AWS_REGION: _, ...account } = environmentOf(cloud.ready)
  const env = {
    ...{ PATH: `${directory}:/usr/bin:/bin`, HOME: directory, TMPDIR: directory },
    ...{ ...account, AWS_EC2_METADATA_DISABLED: 'true' },
  }
  const [region, ...blocks] = codeBlocks({ file, text: textOf(file) })
  let printed = ''
  for (const { language, text } of blocks)
    if (language === 'sh') {
      const script = `exec 2>&1\n${region.text}${text}`
      printed = (await promisify(execFile)('bash', ['-ec', script], { cwd: directory, env })).stdout
    } else expect(missingLines(text, printed)).toEqual([])
  expect(printed).toMatch('has no rke2-action clusters')
})
