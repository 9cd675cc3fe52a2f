import { expect, test } from '@jest/globals'

/** The outcome is a status, followed by the code if the verdict has one: `fail: quorum-lost`. */
type Row = [name: string, evaluate: () => object, outcome: string, detail?: RegExp]

export function cases(name: string, rows: readonly Row[]) {
  test.each(rows)(`${name}: %s`, (_name, evaluate, outcome, detail = /./) => {
    const [status, code] = outcome.split(': ')
    const verdict = evaluate()
    expect(verdict).toMatchObject({ status, ...(code && { code }), detail: expect.stringMatching(detail) })
    if (status === 'fail' || status === 'warn')
      expect(verdict).toHaveProperty('remedy', expect.stringMatching(/./))
  })
}
