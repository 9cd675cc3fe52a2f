// Tests outside this folder name a release by what its data lacks. Fixtures are named by the commit.

/** Its clusters have only hashes of their settings. */
export const HASHED_SETTINGS = '20440be9'
/** Its servers and agents share one token and one role, and its timers don't wait after a boot. */
export const SHARED_TOKEN = '2e1b13ca'
/** The stack of its `setup` has no budget. */
export const NO_BUDGET = 'c687163b'
/** Its `conformance: smoke` has five tests. */
export const SHORT_SMOKE = '5a10d0e6'

/** The releases that have a command line, oldest first. */
export const WITH_COMMAND_LINE = [
  '20440be9',
  '2e1b13ca',
  'c687163b',
  '2db64cd4',
  'ebf14cc4',
  '5a10d0e6',
  '6f61df20',
  '0e3db500',
]
