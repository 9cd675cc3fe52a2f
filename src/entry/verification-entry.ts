/** Entry point of the verification in the background. The program is imported on demand, since every action loads this file. */
export async function verification(): Promise<void> {
  const { runVerificationProcess } = await import('../verify/start-verification.ts')
  await runVerificationProcess()
  // Otherwise open sockets of the AWS clients would delay the exit for seconds.
  process.exit()
}
