/** How far a cluster has come. `replaced`: it had started and was lost, and the restore that takes its place is not finished. */
export type StartProgress = 'new' | 'started' | 'replaced'
