import { chmod, copyFile, mkdir, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { copyProgram } from '../copy-program.ts'
import { API_ADDRESS } from '../firewall.ts'
import { findRealAgent } from './real-agent.ts'
import workerScript from './run-step.sh'

export interface AgentPrograms {
  /** The bundle of the simulated one. */
  bundle: string
  /** Directory with the real agent's programs; empty to run the simulated one. */
  real: string
  region: string
}

const ENDPOINT = `http://${API_ADDRESS}`
/** Directory in a machine with everything that all machines share. */
const SHARED = '/opt/local-cloud'

/**
 * Installs the SSM agent for all machines: its configuration, unit and programs. Everything but the programs is the same for the real
 * agent and the simulated one.
 * @param store directory whose `usr` and `etc` are layers of every machine's file system
 * @throws UserError for a real agent that can't run here
 */
export async function installAgent(store: string, { bundle, real, region }: AgentPrograms): Promise<void> {
  const path = (...parts: string[]) => join(store, ...parts)
  for (const directory of ['programs/ssm-agent', 'usr/bin', 'usr/lib/systemd/system', 'etc/amazon/ssm'])
    await mkdir(path(directory), { recursive: true })
  const names = real ? await copyReal(real, path('programs/ssm-agent')) : await installSimulated(path, bundle)
  for (const name of names) await symlink(`${SHARED}/ssm-agent/${name}`, path('usr/bin', name))
  await writeFile(path('usr/lib/systemd/system/amazon-ssm-agent.service'), agentUnit)
  await writeFile(path('etc/amazon/ssm/amazon-ssm-agent.json'), configuration(region))
}

/** Copies the programs, so that machines can't modify those of the host. */
async function copyReal(from: string, to: string): Promise<string[]> {
  const names = await findRealAgent(from, process.arch)
  for (const name of names) {
    await copyFile(join(from, name), join(to, name))
    await chmod(join(to, name), 0o755)
  }
  return names
}

// The agent is idle most of the time, so node.js' heap is kept small.
const simulatedAgent = `#!/bin/sh
exec ${SHARED}/node --max-semi-space-size=1 --max-old-space-size=64 ${SHARED}/agent.js "$@"
`

async function installSimulated(path: (...parts: string[]) => string, bundle: string): Promise<string[]> {
  await copyProgram(bundle, path('programs/agent.js'))
  await writeFile(path('programs/run-step.sh'), workerScript, { mode: 0o755 })
  await writeFile(path('programs/ssm-agent/amazon-ssm-agent'), simulatedAgent, { mode: 0o755 })
  return ['amazon-ssm-agent']
}

/**
 * Settings that the real agent needs here: plain HTTP to one address, no websocket channel (it can't be disabled; it fails and
 * retries, which is harmless), no self-updates.
 */
const configuration = (region: string) =>
  `${JSON.stringify(
    {
      Agent: { Region: region, SelfUpdate: false },
      Ssm: { Endpoint: ENDPOINT },
      Mds: { Endpoint: ENDPOINT },
      S3: { Endpoint: ENDPOINT },
      Mgs: { Endpoint: '127.0.0.1:9' },
      Identity: { ConsumptionOrder: ['OnPrem', 'EC2'] },
    },
    null,
    2,
  )}\n`

/** The unit of AWS's package, plus the API endpoint as an environment variable for node scripts. */
const agentUnit = `[Unit]
Description=amazon-ssm-agent
After=network-online.target

[Service]
Type=simple
WorkingDirectory=/usr/bin
ExecStart=/usr/bin/amazon-ssm-agent
KillMode=process
RestartPreventExitStatus=194
Restart=always
RestartSec=90
Environment=AWS_ENDPOINT_URL=${ENDPOINT}

[Install]
WantedBy=multi-user.target
`
