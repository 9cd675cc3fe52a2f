import { expect, test } from '@jest/globals'
import { readParts, writeParts } from '../../src/platform/aws/parameter-parts.ts'
import { ONE, running } from './running.ts'

const PATH = '/rke2-action/settings.shop'

/** A Parameter Store whose writer dies after so many writes. */
function store(values = new Map<string, string>(), writes = Number.POSITIVE_INFINITY) {
  let left = writes
  const send = async ({ input: { Name, Value, Overwrite } }) => {
    if (Value === undefined) return { Parameter: { Value: values.get(Name) } }
    if (values.has(Name) && !Overwrite) throw Object.assign(new Error(), { name: 'ParameterAlreadyExists' })
    if (left-- <= 0) throw new Error('killed')
    values.set(Name, Value)
    return {}
  }
  return { send } as never
}

const write = (ssm, text: string) =>
  writeParts(ssm, PATH, { text, tags: {}, kmsKey: undefined }).then(
    () => true,
    () => false,
  )

const SIZES = [10, 4096, 5000, 9000, 13_000]
const pairs = SIZES.flatMap((one) => SIZES.map((other) => [one, other]))

test.each(pairs)(
  'wherever two writes in a row are killed, %i and then %i characters are read whole',
  async (first, second) => {
    const texts = ['a'.repeat(first), 'b'.repeat(second), 'c'.repeat(9000)]
    const read = async (values) => (await readParts(store(values), PATH))?.trim()
    for (let writes = 0; writes < 10; writes++)
      for (let more = 0; more < 8; more++) {
        const values = new Map()
        await write(store(values), texts[0])
        const isDone = await write(store(values, writes), texts[1])
        const between = await read(values)
        expect(between).toBe(isDone ? texts[1] : texts.find((text) => text === between))
        const isLastDone = await write(store(values, more), texts[2])
        expect(isLastDone ? [texts[2]] : [between, texts[2]]).toContain(await read(values))
      }
  },
)

const script = (letter: string) => `--node-setup 'echo ${letter.repeat(9000)}'`

test('torn settings stop neither list nor verify, and up takes new ones', async () => {
  const { call, ok, refused } = await running(`${ONE} ${script('a')}`)
  await call('ssm', 'PutParameter', {
    Name: `${PATH}/2`,
    Value: 'cut',
    Type: 'SecureString',
    Overwrite: true,
  })
  await ok('list')
  await ok('verify shop --checks api')
  await refused('backup shop --on-server', 'settings-missing', 'damaged')
  await ok(`up shop ${ONE}`)
  await ok('backup shop --on-server')
})
