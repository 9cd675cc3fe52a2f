import { type ChartTree, pathsOnlyIn } from './chart-tree.ts'
import type { Release, Setting } from './release.ts'

/** What the code knows about a release, in the terms of `Release`. */
export interface Known {
  /** The newest patch of this minor that was compared, or undefined for a new minor. */
  readonly newestPatch: number | undefined
  readonly settings: Readonly<Record<string, Setting>>
  readonly ingressControllers: readonly string[]
  readonly charts: readonly string[]
  /** Without these a cluster does not become ready. */
  readonly neededCharts: readonly string[]
  readonly gatedObjects: readonly string[]
  readonly cilium: {
    /** Minors of Cilium that this release may have. */
    readonly minors: readonly [first: number, last: number]
    /** The newest chart that was compared, by minor of Cilium. */
    readonly charts: Readonly<Record<number, KnownChart>>
    /** API groups that Cilium may read, and for which the code knows what it does without their CRDs. */
    readonly readGroups: readonly string[]
    /** The minor of Cilium up to which its source says so. */
    readonly sourceMinor: number
    /** Objects that node scripts ask for. */
    readonly objects: readonly string[]
  }
  /** Archives that nodes import before RKE2 starts. */
  readonly archives: readonly string[]
  /** Images of the stand-in. */
  readonly images: readonly string[]
  readonly ports: readonly (readonly [first: number, last: number])[]
  readonly files: readonly string[]
  readonly programFiles: readonly string[]
  readonly units: Readonly<Record<string, readonly string[]>>
}

interface KnownChart {
  readonly version: string
  readonly keys: ChartTree
  /** As in `NeededCrds.objects`. */
  readonly crds: readonly string[]
}

/**
 * `breaks`: a cluster fails, or lacks what the user asked for. `ignored`: the code accepts what RKE2 ignores. `refused`: the code refuses
 * what RKE2 has. `differs`: only the local cloud, or nothing yet, depends on it.
 */
type Effect = 'breaks' | 'ignored' | 'refused' | 'differs'

export interface Finding {
  readonly part:
    | 'release'
    | 'settings'
    | 'ingress-controller'
    | 'charts'
    | 'objects'
    | 'Cilium'
    | 'images'
    | 'ports'
    | 'files'
    | 'units'
  readonly change: 'new' | 'gone' | 'changed'
  readonly what: string
  readonly effect: Effect
  readonly why: string
  /** The file to edit, or `UPDATE`. */
  readonly fix: string
}

/** The data is generated: `npm run upstream -- VERSION --update`. */
export const UPDATE = '--update'

/** Everything in which a release differs from what the code knows. */
export const compareRelease = (release: Release, known: Known): Finding[] => [
  ...releaseFindings(release, known),
  ...settingFindings(release, known),
  ...ingressFindings(release, known),
  ...chartFindings(release, known),
  ...objectFindings(release, known),
  ...ciliumFindings(release, known),
  ...imageFindings(release, known),
  ...portFindings(release, known),
  ...fileFindings(release, known),
  ...unitFindings(release, known),
]

const missingIn = (some: readonly string[], others: readonly string[]) =>
  some.filter((one) => !others.includes(one))

type About = Omit<Finding, 'what'>
const each = (all: readonly string[], about: About): Finding[] => all.map((what) => ({ ...about, what }))

/** What only the release has, then what only the code knows. */
const differences = (
  theirs: readonly string[],
  ours: readonly string[],
  about: Pick<Finding, 'part' | 'fix'>,
  meanings: Record<'new' | 'gone', Pick<Finding, 'effect' | 'why'>>,
): Finding[] => [
  ...each(missingIn(theirs, ours), { ...about, change: 'new', ...meanings.new }),
  ...each(missingIn(ours, theirs), { ...about, change: 'gone', ...meanings.gone }),
]

const objectFindings = ({ gatedObjects }: Release, known: Known): Finding[] =>
  each(missingIn(gatedObjects, known.gatedObjects), {
    ...{ part: 'objects', change: 'new', effect: 'differs', fix: 'bin/build/upstream/gated-objects.ts' },
    why: 'the checks have never met it. List it once a real cluster with it passes without a warning',
  })

function releaseFindings({ version }: Release, { newestPatch }: Known): Finding[] {
  const patch = Number(/^v\d+\.\d+\.(\d+)/.exec(version)?.[1])
  if (newestPatch !== undefined && patch <= newestPatch) return []
  const about = { part: 'release', change: 'new', effect: 'differs', fix: UPDATE } as const
  return each([version], { ...about, why: 'runs with settings of their own warn that it was not compared' })
}

function settingFindings({ settings }: Release, known: Known): Finding[] {
  const both = Object.keys(settings).filter((name) => known.settings[name])
  const changed = both.filter((name) => formOf(settings[name]) !== formOf(known.settings[name]))
  const about = { part: 'settings', fix: UPDATE } as const
  return [
    ...differences(Object.keys(settings), Object.keys(known.settings), about, {
      new: { effect: 'refused', why: 'rke2-config refuses it as unknown' },
      gone: { effect: 'ignored', why: 'rke2-config accepts it, and RKE2 ignores it' },
    }),
    ...changed.map((what): Finding => {
      const why = `is ${formOf(settings[what])}, and the code knows it as ${formOf(known.settings[what])}`
      return { ...about, change: 'changed', what, effect: 'breaks', why }
    }),
  ]
}

const ROLES = { both: 'all nodes', server: 'servers', agent: 'agents' } as const
const formOf = (setting: Setting | undefined) => setting && `a ${setting.takes} for ${ROLES[setting.roles]}`

function ingressFindings({ ingressControllers }: Release, known: Known): Finding[] {
  const about = { part: 'ingress-controller', fix: 'src/decisions/rke2/ingress-controllers.ts' } as const
  return differences(ingressControllers, known.ingressControllers, about, {
    new: { effect: 'refused', why: 'rke2-config refuses this value' },
    gone: { effect: 'breaks', why: 'rke2-config accepts this value, and RKE2 does not' },
  })
}

function chartFindings({ charts, unrendered }: Release, known: Known): Finding[] {
  const about = { part: 'charts', fix: 'src/decisions/rke2/rke2-charts.ts' } as const
  return [
    ...each(missingIn(charts, known.charts), {
      ...about,
      change: 'new',
      effect: 'refused',
      why: 'refused in "disable" and as a HelmChartConfig, and a manifest with its name would be overwritten',
    }),
    ...each(missingIn(known.neededCharts, charts), {
      ...about,
      ...{ change: 'gone', effect: 'breaks', why: 'every new cluster needs it' },
    }),
    ...Object.entries(unrendered).map(([what, fault]): Finding => {
      const why = `its images and ports were not compared: ${fault}`
      const fix = 'isInstalled in bin/build/upstream/known-release.ts, if a new cluster does not have it'
      return { ...about, change: 'changed', what, effect: 'differs', why, fix }
    }),
  ]
}

export const isOlder = (version: string, other: string): boolean =>
  version.localeCompare(other, 'en', { numeric: true }) < 0

const minorOf = (version: string) => Number(version.split('.')[1])

function ciliumFindings({ cilium }: Release, { cilium: known }: Known): Finding[] {
  const about = { part: 'Cilium', fix: UPDATE } as const
  const minor = minorOf(cilium.version)
  const expected = known.minors.every((one) => one === minor)
  const chart = known.charts[minor] ?? known.charts[Math.max(...Object.keys(known.charts).map(Number))]
  // An older chart of the same minor lacks keys that a newer one has.
  const gone = !chart || isOlder(cilium.version, chart.version) ? [] : pathsOnlyIn(chart.keys, cilium.keys)
  return [
    ...each(expected ? [] : [`1.${minor}`], {
      ...about,
      change: 'changed',
      effect: 'ignored',
      why: `the code expects ${[...new Set(known.minors)].map((one) => `1.${one}`).join(' to ')} in this release, and compares cilium-values with its keys`,
    }),
    ...each(pathsOnlyIn(cilium.keys, chart?.keys ?? {}), {
      ...about,
      ...{ change: 'new', effect: 'refused', why: 'cilium-values refuse it as unknown' },
    }),
    ...each(gone, {
      ...about,
      ...{ change: 'gone', effect: 'ignored', why: 'cilium-values accept it, and the chart ignores it' },
    }),
    ...crdFindings(cilium, known, chart),
    ...renderingFindings(cilium, known.objects),
  ]
}

function crdFindings(
  { crds, version }: Release['cilium'],
  { readGroups, sourceMinor }: Known['cilium'],
  chart: KnownChart | undefined,
): Finding[] {
  const about = { part: 'Cilium', fix: 'src/decisions/cilium/cilium-crds.ts' } as const
  const minor = minorOf(version)
  const known = chart?.crds ?? []
  return [
    ...each(missingIn(crds.objects, known), {
      ...{ ...about, change: 'new', effect: 'breaks', fix: UPDATE },
      why: 'with these values the chart has objects of an API group that a new cluster lacks',
    }),
    ...each(missingIn(known, crds.objects), {
      ...{ ...about, change: 'gone', effect: 'refused', fix: UPDATE },
      why: 'the chart has no objects of this API group with these values',
    }),
    ...each(missingIn(crds.read, readGroups), {
      ...{ ...about, change: 'new', effect: 'breaks' },
      why: 'Cilium may read objects of this API group, and its source says what it does without the CRDs',
    }),
    ...each(minor > sourceMinor ? [`source of 1.${minor}`] : [], {
      ...{ ...about, change: 'new', effect: 'differs' },
      why: `what Cilium does without CRDs is known up to 1.${sourceMinor}`,
    }),
  ]
}

function renderingFindings({ rendered }: Release['cilium'], needed: readonly string[]): Finding[] {
  const about = { part: 'Cilium', effect: 'breaks' } as const
  const missing = Object.values(rendered).flatMap((one) =>
    'objects' in one ? missingIn(needed, one.objects) : [],
  )
  return [
    ...Object.entries(rendered).flatMap(([values, one]): Finding[] => {
      if (!('fault' in one)) return []
      const why = `the chart refuses them: ${one.fault}`
      return [
        {
          ...about,
          change: 'changed',
          what: `our values ${values}`,
          why,
          fix: 'src/decisions/cilium/cilium-values.ts',
        },
      ]
    }),
    ...each([...new Set(missing)], {
      ...about,
      ...{
        change: 'gone',
        why: 'node scripts need it',
        fix: 'src/platform/nodes/scripts/cilium/cilium-rollout.py',
      },
    }),
  ]
}

function imageFindings({ images, chartImages }: Release, known: Known): Finding[] {
  const imported = known.archives.flatMap((archive) => images[archive] ?? [])
  const all = Object.values(images).flat()
  return [
    ...each(missingIn(chartImages, imported), {
      ...{ part: 'images', change: 'new', effect: 'breaks' },
      why: `in none of the archives that nodes import (${known.archives.join(', ')}), so each node pulls it`,
      fix: 'src/platform/nodes/lib/install.sh',
    }),
    ...each(missingIn(known.images, all), {
      ...{ part: 'images', change: 'gone', effect: 'differs', why: 'the local cloud still has it' },
      fix: 'local-cloud/src/simulated-rke2/helm/images.ts',
    }),
  ]
}

const portFindings = ({ ports }: Release, known: Known): Finding[] =>
  each(
    ports.filter((port) => !known.ports.some(([first, last]) => port >= first && port <= last)).map(String),
    {
      ...{ part: 'ports', change: 'new', effect: 'breaks', why: 'closed between nodes' },
      fix: 'src/decisions/network/port-matrix.ts, or LOCAL_PORTS in bin/build/upstream/known-release.ts if no other node needs it',
    },
  )

function fileFindings({ files, programFiles }: Release, known: Known): Finding[] {
  const about = { part: 'files', change: 'gone', effect: 'breaks' } as const
  return [
    ...each(missingIn(known.files, files), {
      ...about,
      ...{ why: 'nodes download it', fix: 'src/platform/nodes/lib/install.sh' },
    }),
    ...each(missingIn(known.programFiles, programFiles), {
      ...about,
      ...{ why: 'node scripts need it', fix: 'src/platform/nodes/scripts' },
    }),
    ...each(missingIn(programFiles, known.programFiles), {
      ...about,
      ...{
        change: 'new',
        effect: 'differs',
        why: 'stays on own machines after a teardown',
      },
      fix: 'src/features/own-machines/scripts/uninstall-rke2.sh, then PROGRAM_FILES in bin/build/upstream/known-release.ts',
    }),
  ]
}

function unitFindings({ units }: Release, known: Known): Finding[] {
  const about = { part: 'units', fix: 'local-cloud/src/simulated-rke2/artifacts/systemd-units.ts' } as const
  return Object.entries(known.units).flatMap(([name, lines]) => {
    const named = (some: readonly string[]) => some.map((line) => `${name}: ${line}`)
    return differences(named(units[name] ?? []), named(lines), about, {
      new: { effect: 'differs', why: 'the local cloud’s unit lacks this line' },
      gone: { effect: 'differs', why: 'the local cloud’s unit still has this line' },
    })
  })
}
