import { appendFileSync, writeFileSync } from 'node:fs'
import { basename } from 'node:path'

// Replaces one of our actions: records its inputs, sets the requested outputs, and fails on request.
const action = basename(import.meta.dirname)
const inputs = Object.fromEntries(
  Object.entries(process.env)
    .filter(([name, value]) => name.startsWith('INPUT_') && value)
    .map(([name, value]) => [name.slice('INPUT_'.length).toLowerCase(), value]),
)
const { RECORD_FILE, RECORD_OUTPUTS, RECORD_FAIL, GITHUB_OUTPUT, AWS_ACCESS_KEY_ID } = process.env

appendFileSync(
  RECORD_FILE,
  `${JSON.stringify({ action, inputs, credentials: Boolean(AWS_ACCESS_KEY_ID), node: process.version })}\n`,
)
for (const [name, value] of Object.entries(JSON.parse(RECORD_OUTPUTS)[action] ?? {}))
  appendFileSync(GITHUB_OUTPUT, `${name}=${value}\n`)
const page = inputs['html-path']
if (page) {
  writeFileSync(page, '<!doctype html>')
  appendFileSync(GITHUB_OUTPUT, `html-path=${page}\n`)
}
if (RECORD_FAIL.split(',').includes(action)) {
  console.log(`::error::${action} fails on request`)
  appendFileSync(GITHUB_OUTPUT, `failure=${action}: fails on request\n`)
  process.exitCode = 1
}
