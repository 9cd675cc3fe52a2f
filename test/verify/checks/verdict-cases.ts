import { expect, test } from '@jest/globals'

type Row = [string, () => { status: string; detail: string }, string, RegExp]

export function cases(name: string, rows: readonly Row[]) {
  test.each(rows)(`${name}: %s`, (_name, evaluate, status, detail) => {
    const verdict = evaluate()
    expect(verdict).toMatchObject({ status, detail: expect.stringMatching(detail) })
    if (status === 'fail' || status === 'warn')
      expect(verdict).toHaveProperty('remedy', expect.stringMatching(/./))
  })
}
