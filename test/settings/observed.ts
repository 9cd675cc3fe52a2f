import { viewOf } from '../../src/decisions/state/cluster-view.ts'
import { parseStored } from '../../src/settings/stored/kept-settings.ts'

/** What a run observes in an account without the cluster. */
export const observedNothing = (more = {}) => ({
  cluster: {
    stored: undefined,
    view: viewOf('shop', []),
    nodes: { servers: [], agents: [] },
    progress: 'new',
    mayHaveRun: false,
    applied: [],
  },
  exists: false,
  current: parseStored(),
  storage: 'never-stored',
  registries: '',
  setup: {},
  region: 'eu-west-1',
  isFreeCloud: false,
  now: Date.parse('2027-01-01T00:00:00Z'),
  ...more,
})
