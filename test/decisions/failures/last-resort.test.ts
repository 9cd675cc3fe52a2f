import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from '@jest/globals'
import { changeOf, KNOWN_MESSAGES } from '../../../src/decisions/failures/causes.ts'

// Whoever follows such advice on a guess loses a healthy cluster.
const DESTRUCTIVE =
  /--cluster-reset|kubectl delete node|delete (its|the|that|their) Nodes?\b|member remove|rke2-(uninstall|killall)|terminate (it|them|that|the)\b/
const ONLY = 'decisions/failures/last-resort.ts'

const sources = readdirSync('src', { recursive: true, encoding: 'utf8' }).filter((file) =>
  file.endsWith('.ts'),
)
const withoutComments = (text) => text.replace(/^\s*(\/\/|\/?\*).*$/gm, '')

test('only one file gives advice that gives up members, machines or data, and it asks for proof', () => {
  const found = sources.filter((file) =>
    DESTRUCTIVE.test(withoutComments(readFileSync(`src/${file}`, 'utf8'))),
  )
  expect(found).toEqual([ONLY])
})

test.each(KNOWN_MESSAGES.map((known) => [known.cause, changeOf(known)]))(
  'a line in a log is no proof that a cluster is lost: %s',
  (_, change) => expect(change).not.toMatch(/teardown|create (it|the cluster) again/),
)
