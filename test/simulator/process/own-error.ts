import { runInThisContext } from 'node:vm'

// jest gives a test file an Error of its own, and the program runs outside of that.
const ProgramError: ErrorConstructor = runInThisContext('Error')

/** The same error, as one that is `instanceof Error` for the program. */
export const ownError = (error: Error): Error => Object.assign(new ProgramError(error.message), error)
