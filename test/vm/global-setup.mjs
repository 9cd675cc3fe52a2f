import { setUpLocalCloud } from '../../bin/fetch-test-tools.mjs'
import { ensureVmImage } from '../../bin/machine-images.mjs'

/** The guest has no route out, so it gets kubectl and helm from this machine's cache. */
export default function setUp() {
  if (process.arch !== 'x64')
    throw new Error('the stage vm needs an x86-64 machine: its guest runs this Node.js')
  setUpLocalCloud()
  process.env.VM_IMAGE = ensureVmImage()
}
