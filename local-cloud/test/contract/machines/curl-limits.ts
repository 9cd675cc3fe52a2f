/** curl's limit for a request that gets an answer, also on a busy host. */
export const ANSWERED = '-m 60'

/** Only silence shows that packets are dropped. A busy host can't fail a test that expects it. */
export const DROPPED = '-m 0.3'
