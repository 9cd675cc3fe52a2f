import type { Client } from '@smithy/core/client'

type Answer = (operation: string, input: never) => unknown

/** Makes a client get its responses from this function instead of AWS. Its requests are still validated. */
export function answering<Asked extends Pick<Client<never, never, never, never>, 'middlewareStack'>>(
  client: Asked,
  answer: Answer,
): Asked {
  const middleware =
    (_: unknown, { commandName = '' }) =>
    async ({ input }: { input: never }) => ({
      response: {},
      output: await answer(commandName.replace(/Command$/, ''), input),
    })
  client.middlewareStack.add(middleware as never, { step: 'serialize', priority: 'high', name: 'answer' })
  return client
}
