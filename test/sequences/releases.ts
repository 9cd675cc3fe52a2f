import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { HASHED_SETTINGS, SHARED_TOKEN, WITH_COMMAND_LINE } from '../compat/release-commits.ts'
import { writeRecording } from '../simulator/account/recording.ts'
import { play } from '../simulator/play.ts'
import { loadProgram, type Program } from '../simulator/process/load-program.ts'

const CLUSTERS = {
  small:
    "up shop --servers 1 --agents 1 --min-zones 1 --balancer none --rke2-version v1.34 --ttl 90m --agent-instance-type m7i.large --volume-size 40 --server-labels team=shop --agent-labels team=web --rke2-config '{kubelet-arg: [max-pods=200], debug: true}'",
  groups:
    "up shop --servers 3 --rke2-version v1.35 --ttl 47h --node-groups '[{name: db, count: 1, instance-type: m7i.large}]'",
}

/** By the name of its fixture, the command with which an earlier release has made a cluster. */
export const RECORDED: Readonly<Record<string, string>> = Object.fromEntries(
  [HASHED_SETTINGS, SHARED_TOKEN].flatMap((release) =>
    Object.entries(CLUSTERS).map(([name, line]) => [`${release}-${name}`, line]),
  ),
)

/** The releases that have a command line, oldest first. */
export const RELEASES = WITH_COMMAND_LINE

/** Whether Git has this release. A shallow clone and an unpacked archive don't. */
export const isInHistory = (release: string): boolean =>
  spawnSync('git', ['cat-file', '-e', `${release}^{commit}`]).status === 0

/** Unpacks a release's dist/ into `root`. @param options for tar */
export function unpackRelease(release: string, root: string, ...options: string[]): void {
  const input = execFileSync('git', ['archive', release, 'dist'], { maxBuffer: 2 ** 28 })
  execFileSync('tar', ['-x', '-C', root, ...options], { input })
}

async function loadFromHistory(release: string): Promise<Program> {
  const root = mkdtempSync(join(tmpdir(), 'release-'))
  try {
    // Without the entries of the actions, which would be bundled with the chunks beside them.
    unpackRelease(release, root, '--exclude', 'dist/*/*')
    return await loadProgram(root, 'dist/index.js')
  } finally {
    rmSync(root, { recursive: true })
  }
}

const loaded: Record<string, Promise<Program>> = {}

/** The command line of a release. It needs Git and its history, so `npm test` can't run it. */
export function loadRelease(release: string): Promise<Program> {
  loaded[release] ??= loadFromHistory(release)
  return loaded[release]
}

/** Writes the fixtures anew: `npm run bench -- sequences --record`. */
export async function recordReleases(): Promise<void> {
  mkdirSync('test/fixtures/releases', { recursive: true })
  for (const [name, line] of Object.entries(RECORDED)) {
    const { run, account, close } = await play({ program: await loadRelease(name.replace(/-.*/, '')) })
    const { exitCode, text } = await run(line)
    if (exitCode !== 0) throw new Error(`${name}: ${text}`)
    writeRecording(account, name, [line])
    close()
  }
}
