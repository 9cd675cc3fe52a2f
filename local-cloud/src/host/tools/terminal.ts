import { readFileSync } from 'node:fs'

/** Whether a process has a controlling terminal, and may read from it. */
export type Terminal = 'foreground' | 'background' | 'none'

/** @param stat the text of /proc/PID/stat (proc_pid_stat(5)) */
export function parseTerminal(stat: string): Terminal {
  // The process name before these fields, in brackets, may contain anything.
  const [, , group, , device, foreground] = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
  if (device === '0') return 'none'
  return group === foreground ? 'foreground' : 'background'
}

export const terminalOfProcess = (): Terminal => parseTerminal(readFileSync('/proc/self/stat', 'utf8'))
