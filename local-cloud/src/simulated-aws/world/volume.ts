export interface Volume {
  id: string
  zone: string
  sizeGib: number
  type: string
  device: string
  encrypted: boolean
  deleteOnTermination: boolean
  /** Undefined while the volume is available. */
  instanceId: string | undefined
  /** Milliseconds since the epoch. */
  createdAt: number
}
