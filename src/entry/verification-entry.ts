import { endProcess } from '../runtime/end-process.ts'

/** Entry point of the verification in the background. The program is imported on demand, since every action loads this file. */
export async function verification(): Promise<void> {
  const { runVerificationProcess } = await import('../actions/verify-ha/start-verification.ts')
  await runVerificationProcess()
  await endProcess(0)
}
