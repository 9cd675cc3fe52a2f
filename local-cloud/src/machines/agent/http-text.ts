import { Agent, request } from 'node:http'

export interface HttpRequest {
  method: 'GET' | 'PUT' | 'POST'
  url: string
  headers?: Readonly<Record<string, string>>
  body?: string
  timeoutMs: number
}

export interface HttpAnswer {
  status: number
  text: string
}

/** Like the real SSM agent, this one takes its proxy from the environment. */
export const agent = new Agent({ keepAlive: true, proxyEnv: process.env })

/**
 * Sends a request over plain HTTP. `fetch` would add ten megabytes to this small process.
 * @throws Error when the request times out
 */
export function httpText(options: HttpRequest): Promise<HttpAnswer> {
  const { method, url, headers = {}, body = '', timeoutMs } = options
  return new Promise((resolve, reject) => {
    const length = body ? { 'content-length': String(Buffer.byteLength(body)) } : {}
    const call = request(url, { method, agent, headers: { ...headers, ...length } }, (response) => {
      let text = ''
      response.setEncoding('utf8')
      response.on('data', (chunk: string) => {
        text += chunk
      })
      response.on('error', reject)
      response.on('end', () => resolve({ status: response.statusCode ?? 0, text }))
    })
    call.setTimeout(timeoutMs, () =>
      call.destroy(new Error(`no response from ${url} within ${timeoutMs} ms`)),
    )
    call.on('error', (error: NodeJS.ErrnoException) => {
      // The server has closed an idle connection just as this request was sent.
      if (call.reusedSocket && error.code === 'ECONNRESET') resolve(httpText(options))
      else reject(error)
    })
    call.end(body)
  })
}
