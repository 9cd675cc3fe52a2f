import { createWriteStream } from 'node:fs'
import { rename, rm, stat } from 'node:fs/promises'
import { type IncomingMessage, request as requestHttp } from 'node:http'
import { request as requestHttps } from 'node:https'
import { basename } from 'node:path'
import { text } from 'node:stream/consumers'
import { pipeline } from 'node:stream/promises'
import { messageOf, UserError } from '../../../../src/runtime/errors.ts'
import { explainTlsError } from '../../../../src/runtime/explain-tls-error.ts'
import { publicAgent } from '../../../../src/runtime/proxy-agent.ts'
import { assertAvailable, retryRequest } from '../../../../src/runtime/retry-request.ts'
import { shownUrl } from '../../../../src/runtime/shown-url.ts'
import { writeFault } from '../../../../src/runtime/write-fault.ts'
import { sha256Of } from './sha256-of.ts'

/** After this time without data, milliseconds, the rest is requested again. */
const SILENCE_MS = 30_000
/** Timeout for one file, milliseconds. */
const DEADLINE_MS = 30 * 60_000
const REDIRECTS = 5
const PROGRESS_MS = 5_000
/** Lets several pieces of a download share one system call. */
const WRITE_BYTES = 4 * 1024 ** 2

export interface Download {
  url: string
  /** Path of the complete file. Until then, `file.part` has the data received so far, which the next run continues. */
  file: string
  sha256: string
  log: (line: string) => void
}

/**
 * Downloads a file, and resumes an earlier attempt.
 * @throws UserError when the download fails, or the checksum doesn't match: then nothing is kept.
 */
export async function download({ url, file, sha256: expected, log }: Download): Promise<void> {
  const part = `${file}.part`
  const deadline = AbortSignal.timeout(DEADLINE_MS)
  let most = await sizeOf(part)
  const hasProgressed = async () => {
    const before = most
    most = Math.max(most, await sizeOf(part))
    return most > before
  }
  try {
    await retryRequest(shownUrl(url), () => fetchRest(url, part, deadline, log), {
      log,
      signal: deadline,
      hasProgressed,
    })
  } catch (cause) {
    if (cause instanceof UserError) throw cause
    const why = deadline.aborted ? `it took more than ${DEADLINE_MS / 60_000} minutes` : messageOf(cause)
    throw new UserError(`can't download ${shownUrl(url)}: ${why}`, {
      hint: `Run the command again to resume: ${megabytes(await sizeOf(part))} are already downloaded.`,
      cause,
    })
  }
  const found = await sha256Of(part)
  if (found !== expected) {
    await rm(part)
    throw new UserError(`the checksum of ${shownUrl(url)} is ${found}, expected ${expected}`, {
      hint: 'The file was deleted. Try again; if this happens again, do not use this mirror.',
    })
  }
  await rename(part, file)
}

async function fetchRest(
  url: string,
  part: string,
  deadline: AbortSignal,
  log: (line: string) => void,
): Promise<void> {
  const from = await sizeOf(part)
  const answer = await open(url, { signal: deadline, ...(from && { headers: { range: `bytes=${from}-` } }) })
  const status = answer.statusCode ?? 0
  // The file is complete already, or it has changed. The checksum will show which.
  if (status === 416) return void answer.destroy()
  checkStatus(answer, url)
  const start = status === 206 ? from : 0
  const total = start + Number(answer.headers['content-length'] ?? 0)
  const name = basename(part, '.part')
  log(
    start
      ? `downloading ${shownUrl(url)}, from ${megabytes(start)} of ${megabytes(total)}`
      : `downloading ${shownUrl(url)} (${megabytes(total)})`,
  )
  let done = start
  const progress = setInterval(() => log(`${name}: ${megabytes(done)} of ${megabytes(total)}`), PROGRESS_MS)
  answer.on('data', (piece: Buffer) => (done += piece.length))
  try {
    await pipeline(
      answer,
      createWriteStream(part, { flags: start ? 'a' : 'w', highWaterMark: WRITE_BYTES }),
      { signal: deadline },
    )
  } catch (error) {
    // A full disk is no reason to retry.
    throw writeFault(part, error)
  } finally {
    clearInterval(progress)
  }
}

/** Downloads a small text file. @throws UserError when that fails */
export const downloadText = (url: string, log: Download['log']): Promise<string> =>
  read(url, log, async () => {
    const answer = await open(url, {})
    checkStatus(answer, url)
    return text(answer)
  })

/** Size of a remote file in bytes; undefined for status 404. @throws UserError when the request fails */
export const remoteSize = (url: string, log: Download['log']): Promise<number | undefined> =>
  read(url, log, async () => {
    const answer = await open(url, { method: 'HEAD' })
    answer.destroy()
    if (answer.statusCode === 404) return undefined
    checkStatus(answer, url)
    return Number(answer.headers['content-length'] ?? 0)
  })

const read = <T>(url: string, log: Download['log'], attempt: () => Promise<T>): Promise<T> =>
  retryRequest(shownUrl(url), attempt, { log }).catch((cause: unknown) => {
    if (cause instanceof UserError) throw cause
    throw new UserError(`can't read ${shownUrl(url)}: ${messageOf(cause)}`, {
      hint: 'Check the connection and try again later, or download the release yourself and pass its directory.',
      cause,
    })
  })

function checkStatus(answer: IncomingMessage, url: string): void {
  const { statusCode = 500, headers } = answer
  if (statusCode < 400) return
  answer.destroy()
  assertAvailable(statusCode, headers['retry-after'])
  throw new UserError(`${shownUrl(url)} returned ${statusCode}`, {
    hint: 'Check the URL and the version, or download the release yourself and pass its directory.',
  })
}

interface Request {
  method?: string
  headers?: Record<string, string>
  signal?: AbortSignal
}

/** Sends a request, through the runner's proxy if there is one, and follows redirects, which GitHub uses for release files. */
async function open(url: string, request: Request, redirects = REDIRECTS): Promise<IncomingMessage> {
  const answer = await send(url, request)
  const { location } = answer.headers
  if (!location || (answer.statusCode ?? 0) < 300 || (answer.statusCode ?? 0) >= 400) return answer
  answer.destroy()
  if (redirects === 0) throw new UserError(`too many redirects for ${shownUrl(url)}`)
  return open(new URL(location, url).href, request, redirects - 1)
}

function send(url: string, { method = 'GET', headers = {}, signal }: Request): Promise<IncomingMessage> {
  const request = url.startsWith('https:') ? requestHttps : requestHttp
  return new Promise((resolve, reject) => {
    const settings = {
      method,
      agent: publicAgent(url),
      headers: { 'user-agent': 'rke2-action', ...headers },
      ...(signal && { signal }),
    }
    let answer: IncomingMessage | undefined
    const sent = request(url, settings, (response) => {
      answer = response
      resolve(response)
    })
    // The reader of a response only gets the error of the response.
    sent.setTimeout(SILENCE_MS, () =>
      (answer ?? sent).destroy(new Error(`no data for ${SILENCE_MS / 1000} s`)),
    )
    sent.on('error', (error) => reject(explainTlsError(error, new URL(url).host))).end()
  })
}

const sizeOf = (file: string): Promise<number> =>
  stat(file).then(
    ({ size }) => size,
    () => 0,
  )

const megabytes = (bytes: number) => `${Math.ceil(bytes / 1e6)} MB`
