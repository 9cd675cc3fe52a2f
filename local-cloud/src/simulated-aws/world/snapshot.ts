/** A snapshot owned by the account: of an image's disk, or added by a test. */
export interface Snapshot {
  id: string
  volumeId: string
  sizeGib: number
  /** Milliseconds since the epoch. */
  startedAt: number
  description?: string
  /** Default: completed. */
  state?: 'pending' | 'completed' | 'error'
}
