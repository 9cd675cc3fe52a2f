import { type SpawnOptions, spawn } from 'node:child_process'

/** A process that does nothing until it gets a signal, or until this one ends. */
export const startIdleProcess = (options: SpawnOptions = {}) =>
  spawn(process.execPath, ['-e', 'process.stdin.resume()'], options)
