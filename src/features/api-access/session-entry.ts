import { endProcess } from '../../runtime/end-process.ts'

/** Entry point of the session process. The program is imported on demand, since every action loads this file. */
export async function session(): Promise<void> {
  const { runSession } = await import('./session-process.ts')
  await runSession()
  await endProcess(0)
}
