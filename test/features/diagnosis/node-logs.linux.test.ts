import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from '@jest/globals'
import { provisionNodes } from '../../../src/actions/provision-nodes/provision-nodes.ts'
import { runNodeLogs } from '../../../src/features/diagnosis/logs.ts'
import { stepIo } from '../../operations/step-io.ts'
import { createMachine } from '../../platform/nodes/scripts/machine.ts'
import { fakeCluster } from '../../simulator/fake-cluster.ts'
import { failing } from '../../simulator/nodes/script.ts'

// Its log needs several answers.
test('the archive has what the machines return through Run Command', async () => {
  const { context, scripts, world } = await fakeCluster({ servers: 1, agents: 0 })
  await provisionNodes.run({ ...context, run: { id: '1-1', repository: 'acme/shop' } })
  const machine = createMachine({ crictl: 'exit 1', journalctl: 'exit 1' })
  const logs = machine.disk('/var/lib/rancher/rke2/agent/logs')
  mkdirSync(logs, { recursive: true })
  const text = Array.from({ length: 3000 }, (_, at) => `${at} ${Math.sin(at)}\n`).join('')
  writeFileSync(join(logs, 'kubelet.log'), `${text}token: abc123\n`)
  scripts['pack-node'] = ({ text }) => Buffer.from(machine.enter(['/bin/bash', '-c', text]).stdout)
  scripts['pack-cluster'] = failing('no API')
  const { io, lines, outputs } = stepIo()
  const tempDirectory = mkdtempSync(join(tmpdir(), 'node-logs-'))
  try {
    await runNodeLogs({ 'cluster-name': 'pr-42', 'aws-region': world.region }, { ...io, tempDirectory })
    const names = execFileSync('tar', ['-tzf', outputs['archive'] ?? ''], { encoding: 'utf8' })
    expect(names).toContain('rke2-diagnose/pr-42-server-1/kubelet.log\n')
    expect(lines.join('\n')).toContain('the state of the cluster is incomplete: no server returned it')
    const log = readFileSync(join(outputs['directory'] ?? '', 'pr-42-server-1', 'kubelet.log'), 'utf8')
    expect(log).toBe(`${text}token: ***\n`)
  } finally {
    rmSync(tempDirectory, { recursive: true })
  }
})
