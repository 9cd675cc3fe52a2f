/** Entry point of the heartbeat. The program is imported on demand, since every action loads this file. */
export async function heartbeat(): Promise<void> {
  const { runHeartbeat } = await import('./heartbeat.ts')
  await runHeartbeat()
}
