import type { Call, Handlers } from '../../../local-cloud/src/simulated-aws/wire/service.ts'

export type Around = (call: Call, input: Readonly<Record<string, unknown>>, work: () => unknown) => unknown

/** The same handlers, with `around` in the place of each. */
export const aroundHandlers = (handlers: Handlers, around: Around): Handlers =>
  Object.fromEntries(
    Object.entries(handlers).map(([service, operations]) => [
      service,
      Object.fromEntries(
        Object.entries(operations ?? {}).map(([operation, handle]) => [
          operation,
          (input, call: Call) => around(call, input, () => handle(input, call)),
        ]),
      ),
    ]),
  )

/** The same handlers, with `before` called first. What it throws is the error of the call. */
export const wrapHandlers = (handlers: Handlers, before: (input: unknown, call: Call) => void): Handlers =>
  aroundHandlers(handlers, (call, input, work) => {
    before(input, call)
    return work()
  })
