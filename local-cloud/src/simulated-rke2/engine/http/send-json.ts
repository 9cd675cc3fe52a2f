import type { ServerResponse } from 'node:http'

export function sendJson(
  response: ServerResponse,
  code: number,
  content: unknown,
  contentType = 'application/json',
): void {
  const body = Buffer.from(`${JSON.stringify(content)}\n`)
  response.writeHead(code, {
    'content-type': contentType,
    'content-length': body.length,
    'cache-control': 'no-cache, private',
  })
  response.end(body)
}

export function sendText(response: ServerResponse, code: number, content: string): void {
  const body = Buffer.from(content)
  response.writeHead(code, {
    'content-type': 'text/plain; charset=utf-8',
    'content-length': body.length,
    'cache-control': 'no-cache, private',
    'x-content-type-options': 'nosniff',
  })
  response.end(body)
}
