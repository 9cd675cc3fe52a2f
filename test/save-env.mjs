/** @returns a function that gives process.env its present variables back, without replacing the object */
export function saveEnv() {
  const saved = { ...process.env }
  return () => {
    for (const name of Object.keys(process.env)) if (!(name in saved)) delete process.env[name]
    Object.assign(process.env, saved)
  }
}
