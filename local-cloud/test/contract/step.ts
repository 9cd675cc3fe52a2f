/** A part of a test that builds on the parts before it. A failure has its name. */
export async function step(name: string, run: () => unknown): Promise<void> {
  try {
    await run()
  } catch (error) {
    throw new Error(`in the step "${name}":\n${error?.stack ?? error}`, { cause: error?.cause })
  }
}
