import { expect, test } from '@jest/globals'
import { usageMarkdown } from '../../src/operations/usage-markdown.ts'
import { specOf } from '../../src/settings/table/spec.ts'

const KEY = 'arn:aws:kms:eu-west-1:123456789012:key/1'

test.each([
  [{ 'kms-key': KEY }, 'teardown.json'],
  [{ 'images-bucket': 'acme' }, 'teardown.json, images-bucket.json'],
  // The list of its archives is encrypted.
  [{ 'images-bucket': 'acme', 'kms-key': KEY }, 'teardown.json, images-bucket.json, kms.json'],
])('the summary of a cluster with %j says that deleting it needs %s', (settings, policies) => {
  const markdown = usageMarkdown({ clusterName: 'shop', awsRegion: 'eu-west-1' }, specOf(settings), {
    expiresAt: 3_600_000,
    now: 0,
    isCharged: true,
  })
  expect(markdown.split('\n').find((line) => line.includes('down shop'))).toContain(`| ${policies} |`)
})
