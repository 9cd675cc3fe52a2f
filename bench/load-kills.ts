import { join } from 'node:path'
import { dockerFiles, imageOf, writeArchive } from '../test/features/container-images/make-archive.ts'
import { type Interrupt, play } from '../test/sequences/play.ts'

const UP = 'up shop --servers 1 --agents 0 --balancer none --ttl 2h --wait-for nodes'

/** Kills `load` when AWS has carried out its nth call, reads included. Then the cluster is deleted, by name or when it has expired. */
export async function killLoad(call: number, cleanup: 'down' | 'sweep') {
  const { run, wait, world, directory, close } = await play()
  try {
    const archive = writeArchive(join(directory, 'a.tar'), dockerFiles({ 'shop:pr': imageOf(['a']) }))
    const created = await run(UP)
    if (created.exitCode) throw new Error(created.text)
    let count = 0
    const at = Object.assign(/./, { test: () => ++count === call })
    const { calls, interruptedAt } = await run(`load shop ${archive}`, {
      signal: 'SIGKILL',
      at,
    } satisfies Interrupt)
    const own = () => [...world.buckets].filter(([name]) => name.startsWith('rke2-'))
    const [hadBucket, hadUpload] = [own().length > 0, own().some(([, { uploads }]) => uploads.size)]
    if (cleanup === 'sweep') await wait('3h')
    const { exitCode, text } = await run(cleanup === 'down' ? 'down shop' : 'sweep')
    return {
      calls,
      interruptedAt,
      hadBucket,
      hadUpload,
      failure: exitCode || own().length ? text : undefined,
    }
  } finally {
    close()
  }
}
