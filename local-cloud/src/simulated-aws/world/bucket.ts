import type { Policy } from './policy.ts'

/** The body of one request: in memory, or in a file if it is large. */
export type Piece = Buffer | { readonly path: string; readonly length: number }

export interface Encryption {
  /** `AES256` or `aws:kms`. */
  readonly algorithm: string
  /** Undefined for a key that AWS manages. */
  readonly keyId?: string | undefined
}

export interface StoredObject {
  readonly body: Piece | readonly Piece[]
  readonly etag: string
  readonly modified: Date
  readonly encryption?: Encryption
}

/** An unfinished multipart upload. */
export interface Upload {
  readonly key: string
  /** As the first request named it; undefined for the bucket's default. */
  readonly encryption: Encryption | undefined
  /** By number. */
  readonly parts: Map<number, { readonly body: Piece; readonly etag: string }>
}

export interface Bucket {
  /** Milliseconds since the epoch. */
  readonly createdAt?: number
  readonly region: string
  readonly objects: Map<string, StoredObject>
  /** By upload id. */
  readonly uploads: Map<string, Upload>
  readonly tags?: Readonly<Record<string, string>>
  /** The fault `bucket-late`, in milliseconds since the epoch. */
  readonly missingUntil?: number
  /** Undefined for AES256. */
  readonly encryption?: Encryption
  readonly policy?: Policy
}
