import { attempt } from './attempt.ts'
/** The value of a JSON text; undefined if it is not valid. */
export const parseJson = (text: string): unknown => attempt(() => JSON.parse(text))
