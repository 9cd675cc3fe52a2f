import { EventEmitter } from 'node:events'
import { Readable } from 'node:stream'
import { current, type Response } from './current.ts'
import { ownError } from './own-error.ts'

/** `request` of node:http and node:https, without a socket. */
export function request(...args) {
  const { running } = current
  const respond = args.find((one) => typeof one === 'function')
  const url = typeof args[0] === 'string' ? new URL(args[0]) : undefined
  const { method = 'GET', headers = {}, ca, ...options } = args[url ? 1 : 0]
  const host = url?.hostname ?? options.host
  const path = url ? `${url.pathname}${url.search}` : options.path
  let isDestroyed = false
  const ifHeard =
    <T>(work: (value: T) => void) =>
    (value: T) => {
      if (!isDestroyed && !running.hasEnded) work(value)
      sent.emit('close')
    }
  const answer = ({ status, headers: own = {}, body = '' }: Response) => {
    const stream = Readable.from([Buffer.from(body)], { objectMode: false })
    respond(Object.assign(stream, { statusCode: status, headers: own, complete: true }))
  }
  const sent = Object.assign(new EventEmitter(), {
    destroy() {
      isDestroyed = true
    },
    setTimeout() {},
    end(body = '') {
      if (running.hasEnded) return
      running.serve({ method, host, path, headers, ca, body: Buffer.from(body) }).then(
        ifHeard(answer),
        ifHeard((error) => sent.emit('error', ownError(error))),
      )
    },
  })
  return sent
}
