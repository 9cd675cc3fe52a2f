import { configureBalancer } from '../../../../src/features/own-machines/pair-scripts.ts'

export const FLOATING = '192.0.2.5'

/** The scripts that keepalived runs, as they are sent to a balancer. */
export const { CHECK_API, CHECK_SERVERS } = configureBalancer({
  nginx: '',
  keepalived: '',
  floating: FLOATING,
  ownAddress: '',
  identity: '',
}).settings
