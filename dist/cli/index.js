#!/usr/bin/env node
import { fileURLToPath } from 'node:url'
if (Number.parseInt(process.versions.node) < 24) {
  console.error('rke2-action needs Node.js 26 or newer; this is ' + process.version + '. See https://nodejs.org')
  process.exit(1)
}
const { cli } = await import('../index.js')
process.argv[1] = fileURLToPath(import.meta.url)
await cli()
