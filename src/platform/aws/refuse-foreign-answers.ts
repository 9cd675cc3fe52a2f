import type { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'

/** An answer as the SDK reads it. It takes the body as a stream or as bytes. */
interface Response {
  readonly statusCode: number
  readonly headers: Readonly<Record<string, string>>
  body: unknown
}

export const FOREIGN_ANSWER = 'ForeignAnswer'

const AWS_HEADERS = ['x-amzn-requestid', 'x-amzn-errortype']
// How the protocols of AWS name an error.
const AWS_ERROR = /__type|<Code>/

/**
 * A proxy that blocks a request, or a network that wants a login, answers in AWS's place. The SDK takes some pages for an empty answer, so
 * that nothing would seem to exist, and fails on others with an error of its parser.
 * @param proxy the one that the request went through
 * @throws an error with the code FOREIGN_ANSWER
 */
export async function refuseForeignAnswer(response: Response, proxy: string | undefined): Promise<void> {
  const { statusCode, headers } = response
  const isUnsignedError = statusCode >= 400 && !AWS_HEADERS.some((name) => name in headers)
  if (!(isUnsignedError || headers['content-type']?.includes('html'))) return
  // Some servers that stand in for AWS label their XML as HTML, and EC2's errors may lack those headers.
  const body = await buffer(response.body as Readable)
  response.body = body
  const start = body.toString('latin1', 0, 2000)
  const isPage = /<(!doctype )?html\b/i.test(start)
  if (!isPage && (!isUnsignedError || AWS_ERROR.test(start))) return
  const between = proxy ? `the proxy ${proxy}` : 'something between this machine and AWS'
  const who = `${statusCode < 500 || proxy ? '' : 'AWS or '}${between}`
  const what = isPage ? `a web page (status ${statusCode})` : `status ${statusCode}${quoteStart(start)}`
  throw Object.assign(new Error(`${who} responded with ${what}`), {
    name: FOREIGN_ANSWER,
    proxy,
    // The SDK repeats the call after a status that may be an outage.
    $metadata: { httpStatusCode: statusCode },
  })
}

function quoteStart(text: string): string {
  const [line = ''] = /^[ -~]{1,200}/.exec(text.trim()) ?? []
  return line && `: ${line}`
}
