import { createReadStream } from 'node:fs'
import { stat } from 'node:fs/promises'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { join } from 'node:path'
import { pipeline } from 'node:stream/promises'

/** Host name of the mirror of RKE2's releases, as used by nodes. */
export const MIRROR_NAME = 'mirror.local-cloud.internal'

/** Host name of an S3 bucket with the same files, for machines without internet access. */
export const bucketName = (region: string) => `local-cloud.s3.${region}.amazonaws.com`

export interface MirrorOptions {
  /** Contains `<version>/<file>`. */
  directory: string
  /** Creates a version's directory on its first request. False for an unknown version. */
  provide: (version: string, file: string) => Promise<boolean>
}

/** Serves `/rke2/<version>/<file>`, as GitHub serves release downloads: `+` written as %2B, 404 for anything unknown. */
export function createMirror({ directory, provide }: MirrorOptions) {
  return async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const [, version, file] =
      decodeURIComponent(request.url ?? '').match(/^\/rke2\/(v[\w.+-]+)\/([\w.+-]+)$/) ?? []
    const path =
      version && file && (await provide(version, file)) ? join(directory, version, file) : undefined
    const size = path && (await stat(path).catch(() => undefined))?.size
    if (!path || size === undefined) return void response.writeHead(404).end('Not Found\n')
    response.writeHead(200, { 'Content-Type': 'application/octet-stream', 'Content-Length': size })
    if (request.method === 'HEAD') return void response.end()
    // Ignore a node that disconnects in the middle of a download.
    await pipeline(createReadStream(path, { highWaterMark: 1024 ** 2 }), response).catch(() =>
      response.destroy(),
    )
  }
}
