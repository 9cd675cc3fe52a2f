import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'

// A fixture is named after the release that stored it. Tests outside this folder name a release by what its data lacks.

/** Its clusters have only hashes of their settings. */
export const HASHED_SETTINGS = '20440be9'
/** Its servers and agents share one token and one role, and its timers don't wait after a boot. */
export const SHARED_TOKEN = '2e1b13ca'

const CLUSTERS = {
  small:
    "up shop --servers 1 --agents 1 --min-zones 1 --balancer none --rke2-version v1.34 --ttl 90m --agent-instance-type m7i.large --volume-size 40 --server-labels team=shop --agent-labels team=web --rke2-config '{kubelet-arg: [max-pods=200], debug: true}'",
  groups:
    "up shop --servers 3 --rke2-version v1.35 --ttl 47h --node-groups '[{name: db, count: 1, instance-type: m7i.large}]'",
}

/** The clusters from which random sequences start, with the command that made each. Other recordings have their commands inside. */
export const RECORDED: Readonly<Record<string, string>> = Object.fromEntries(
  [HASHED_SETTINGS, SHARED_TOKEN].flatMap((release) =>
    Object.entries(CLUSTERS).map(([name, line]) => [`${release}-${name}`, line]),
  ),
)

/** The template that `setup acme/shop` of a release wrote. */
export const recordedStack = (release: string): string =>
  String(gunzipSync(readFileSync(`test/fixtures/releases/${release}-stack.json.gz`)))

/** The template of a stack whose pull requests have no budget. */
export const stackWithoutBudget = (): string => recordedStack('c687163b')
