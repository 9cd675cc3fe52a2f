import { existsSync } from 'node:fs'
import { copyFile, cp } from 'node:fs/promises'
import { dirname, join } from 'node:path'

/** Directory with the code that a bundled program shares with others; undefined when it is a single file. */
export function chunksOf(program: string): string | undefined {
  const chunks = join(dirname(program), 'chunks')
  return existsSync(chunks) ? chunks : undefined
}

/** Copies a bundled program, with the code that it shares with others. */
export async function copyProgram(program: string, target: string): Promise<void> {
  await copyFile(program, target)
  const chunks = chunksOf(program)
  if (chunks) await cp(chunks, join(dirname(target), 'chunks'), { recursive: true })
}
