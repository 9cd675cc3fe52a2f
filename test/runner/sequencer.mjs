import { createHash } from 'node:crypto'
import { relative } from 'node:path'
import Sequencer from '@jest/test-sequencer'

/** Jest's `--randomize` shuffles only the tests of each file. Files share modules here, so their order counts too. */
export default class ShufflingSequencer extends Sequencer {
  constructor(options) {
    super(options)
    this.config = options.globalConfig
  }

  sort(tests) {
    const { randomize, seed, rootDir } = this.config
    if (!randomize) return super.sort(tests)
    const rankOf = ({ path }) =>
      createHash('sha256')
        .update(`${seed} ${relative(rootDir, path)}`)
        .digest()
        .readUInt32BE()
    return tests.toSorted((a, b) => rankOf(a) - rankOf(b))
  }
}
