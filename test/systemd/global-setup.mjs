import { setUpLocalCloud } from '../../bin/fetch-test-tools.mjs'
import { ensureSystemdImage } from '../../bin/machine-images.mjs'

const NEEDED = {
  REAL_RKE2: 'a directory with <version>/ of a real RKE2',
  REAL_SSM_AGENT: 'a directory with amazon-ssm-agent and its workers, from AWS’s package',
}

export default function setUp() {
  const missing = Object.entries(NEEDED).filter(([name]) => !process.env[name])
  if (missing.length)
    throw new Error(`the stage systemd needs ${missing.map(([name, what]) => `${name}: ${what}`).join('; ')}`)
  setUpLocalCloud()
  process.env.SYSTEMD_IMAGE = ensureSystemdImage()
}
