import { expect, test } from '@jest/globals'
import { withImages } from '../../../src/features/container-images/loaded-images.ts'

const build = (name: string, architecture: string, id: string) => ({
  name,
  platform: `linux/${architecture}`,
  id,
  bytes: 1,
})

test('a name that is loaded again loses its former builds on all platforms', () => {
  const [other, reloaded] = [build('db', 'arm64', 'a'), build('shop', 'amd64', 'b')]
  const list = [other, build('shop', 'amd64', 'c'), build('shop', 'arm64', 'd')]
  expect(withImages(list, [reloaded])).toEqual([other, reloaded])
})
