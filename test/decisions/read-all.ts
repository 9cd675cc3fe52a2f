import { inputsOf } from '../../src/entry/inputs-of.ts'
import { readInputs } from '../../src/runtime/inputs.ts'
import { inputs } from '../../src/settings/table/inputs.ts'

const everyInput = inputsOf(inputs)

/** Reads inputs like an action that has all of them. @throws UserError */
export const readAll = (given: Readonly<Record<string, string>>, schema = everyInput) =>
  readInputs(
    schema,
    Object.fromEntries(
      Object.entries({ 'cluster-name': 'pr-42', ...given }).map(([name, value]) => [
        `INPUT_${name.toUpperCase()}`,
        value,
      ]),
    ),
  )

/** The errors of these inputs, one per line. */
export function faultsOf(given: Readonly<Record<string, string>>): string[] {
  try {
    readAll(given)
    return []
  } catch (error) {
    const [, ...lines] = (error as Error).message.split('\n')
    return lines.map((line) => line.trim())
  }
}
