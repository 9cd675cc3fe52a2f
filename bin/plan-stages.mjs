// Decides whether the test stages run as this user, run under sudo, or are left out.

/**
 * @typedef {'root' | 'namespaces' | 'user namespaces' | 'cloud packages' | 'system packages'} Need
 * @typedef {object} Stage
 * @property {string} name
 * @property {Need[]} [needs] without one of these, none of it runs
 * @property {boolean} [isNamed] the user asked for it, and not for its group
 */

/** Why there is no way to root, and the next step, for each state of sudo that gives none. */
const NO_ROOT = {
  'not Linux': ['this is not Linux', 'Run on Linux.'],
  missing: ['sudo is not installed', 'Run as root.'],
  refused: ['sudo refused', 'Run as root, or as a user who may use sudo.'],
  'no terminal': [
    'sudo has no terminal to ask for a password',
    'Run in a terminal, or allow sudo without a password.',
  ],
  'is root': [
    'even root is restricted here',
    'Start a container with --privileged, and set the sysctl user.max_user_namespaces above 0.',
  ],
}

const LACKS = {
  root: 'no root rights',
  namespaces: 'no user namespaces',
  'user namespaces': 'no user namespaces',
  'cloud packages': 'missing system packages',
  'system packages': 'missing system packages',
}

const list = (words) => [...new Set(words)].join(', ')

/**
 * The stages that this user can't run.
 * @param {Stage[]} stages
 * @param {Record<Need, boolean>} has
 */
export const blockedOf = (stages, has) =>
  stages.flatMap((stage) => {
    const lacks = (stage.needs ?? []).filter((need) => !has[need])
    return lacks.length ? [{ lacks, stage }] : []
  })

/**
 * @param {Stage[]} stages
 * @param {object} machine
 * @param {Record<Need, boolean>} machine.has
 * @param {'ready' | 'asks' | keyof typeof NO_ROOT} [machine.sudo] not read if nothing is blocked
 * @param {boolean} [machine.everything] nothing may be left out
 * @returns {{ sudo: string } | { error: string } | { run: string[], leftOut?: string }} each text is one line for the user
 */
export function planStages(stages, { has, sudo, everything = false }) {
  const blocked = blockedOf(stages, has)
  const run = stages.filter((one) => !blocked.some(({ stage }) => stage === one)).map(({ name }) => name)
  if (!blocked.length) return { run }
  const names = (some) => list(some.map(({ stage }) => stage.name))
  const lacks = (some) => list(some.flatMap((one) => one.lacks).map((need) => LACKS[need]))
  if (sudo === 'ready' || sudo === 'asks')
    return { sudo: `The tests run as root, with sudo, for: ${names(blocked)} (${lacks(blocked)}).` }
  const [cause, nextStep] = NO_ROOT[sudo]
  const explain = (some) => `${names(some)} (${lacks(some)}, and ${cause}). ${nextStep}`
  const required = blocked.filter(({ stage }) => everything || stage.isNamed)
  if (required.length) return { error: `can't run: ${explain(required)}` }
  return { run, leftOut: `left out: ${explain(blocked)}` }
}
