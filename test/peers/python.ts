import { execFile, execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { createOnce } from '../../bin/create-once.mjs'
import { pipInstall } from '../../bin/tools.mjs'
import { cacheDirectory } from '../../local-cloud/src/host/tools/cache-directory.ts'

const requirements = join(import.meta.dirname, 'requirements.txt')
const python = process.env['PYTHON'] ?? 'python3'

/**
 * The directory with the Python packages of requirements.txt, with pinned versions and hashes. Installs them into the cache if they
 * are missing, with pip only, as not every Python has venv.
 */
function peerPackages(): string {
  const version = execFileSync(python, ['-c', 'import sys; print(sys.implementation.cache_tag)'], {
    encoding: 'utf8',
  }).trim()
  const hash = createHash('sha256').update(readFileSync(requirements)).digest('hex').slice(0, 12)
  const directory = join(cacheDirectory(), `peers-${hash}-${version}`)
  createOnce(directory, 'boto3', (draft: string) =>
    pipInstall(['--no-deps', '--require-hashes', '--target', draft, '--requirement', requirements], python),
  )
  return directory
}

/** The environment of the programs, without settings for AWS clients. */
export function peerEnvironment(more: Record<string, string> = {}): Record<string, string> {
  return {
    PATH: process.env['PATH'] ?? '/usr/bin:/bin',
    PYTHONPATH: peerPackages(),
    PYTHONDONTWRITEBYTECODE: '',
    AWS_CONFIG_FILE: '/nonexistent',
    AWS_SHARED_CREDENTIALS_FILE: '/nonexistent',
    AWS_EC2_METADATA_DISABLED: 'true',
    ...more,
  }
}

/** Runs a Python script with these packages. Input and output are JSON on stdin and stdout. */
export async function runPython(
  script: string,
  input: unknown,
  environment: Record<string, string>,
): Promise<string> {
  return new Promise((resolve, reject) => {
    const options = { maxBuffer: 200_000_000, env: peerEnvironment(environment) }
    const child = execFile(python, [script], options, (error, stdout, stderr) =>
      error ? reject(new Error(`${script}: ${error.message}\n${stderr}`)) : resolve(stdout),
    )
    child.stdin?.end(JSON.stringify(input))
  })
}

export const pythonProgram = python
