import type { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'

/** An answer as the SDK reads it. It takes the body as a stream or as bytes. */
interface Response {
  readonly statusCode: number
  readonly headers: Readonly<Record<string, string>>
  body: unknown
}

export const WEB_PAGE = 'WebPage'

/**
 * A proxy that blocks a request, or a network that wants a login, answers with HTML. The SDK takes some pages for an empty answer of AWS: then
 * nothing would seem to exist.
 * @throws an error with the code WEB_PAGE
 */
export async function refuseWebPage(response: Response): Promise<void> {
  if (!response.headers['content-type']?.includes('html')) return
  // Some servers that stand in for AWS label their XML as HTML.
  const body = await buffer(response.body as Readable)
  response.body = body
  if (!/<(!doctype )?html\b/i.test(body.toString('latin1', 0, 2000))) return
  const { statusCode } = response
  const who = `${statusCode < 500 ? '' : 'AWS or '}something between this machine and AWS`
  throw Object.assign(new Error(`${who} responded with a web page (status ${statusCode})`), {
    name: WEB_PAGE,
    // The SDK repeats the call after a status that may be an outage.
    $metadata: { httpStatusCode: statusCode },
  })
}
