import { expect, test } from '@jest/globals'
import { shorten, wrapLines } from '../../../../src/entry/cli/screen/wrap.ts'

test('long lines break between words, and keep their indentation', () => {
  expect(wrapLines('Invalid inputs:\n  servers: must be an odd number', 20)).toBe(
    'Invalid inputs:\n  servers: must be\n  an odd number',
  )
})

test.each(['rke2-action', 'npx rke2-action', 'node dist/cli/index.js'])(
  'a command of %s stays whole, so that it can be copied',
  (program) => {
    const command = `${program} down demo --aws-region eu-west-1`
    expect(wrapLines(`→ Run ${command} to delete the whole cluster.`, 20)).toBe(
      `→ Run\n${command}\nto delete the whole\ncluster.`,
    )
  },
)

test.each([
  ['another program', 'To create one: aws s3 mb s3://NAME', 'To create one:\naws s3 mb s3://NAME'],
  [
    'a quoted value',
    "Run rke2-action up a --tags 'b: c, d'. Then wait",
    "Run\nrke2-action up a --tags 'b: c, d'.\nThen wait",
  ],
  ['an option', 'Start it with --from gold', 'Start it with\n--from gold'],
  [
    'an indented command',
    '  aws ec2 describe-tags --query a, b and c',
    '  aws ec2 describe-tags --query a, b and c',
  ],
  ['prose', 'kubectl cannot reach the cluster', 'kubectl cannot reach\nthe cluster'],
])('line breaks respect %s', (_, text, wrapped) => expect(wrapLines(text, 20)).toBe(wrapped))

test('shortened text has only whole words', () => {
  expect(shorten('saved and read back: s3://acme', 22)).toEqual(['saved and read back: …'])
  expect(shorten('saved and read back: s3://acme', 20)).toEqual(['saved and read …'])
  expect(shorten('saved in s3://acme-backups/shop today', 12, 2)).toEqual(['saved in …', 'today'])
})
