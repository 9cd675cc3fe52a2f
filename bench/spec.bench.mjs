import { loadTypeScript } from '../bin/load-typescript.mjs'

export const title = 'settings of 7 servers and 1,000 agents in 20 groups, validated and rendered'

const RUNS = 15

export async function measure() {
  const { validateAndRender } = await loadTypeScript('bench/large-spec.ts')
  const first = validateAndRender()
  const target = 50
  return [
    {
      name: 'validated and rendered',
      unit: 'ms',
      values: Array.from({ length: RUNS }, validateAndRender),
      target,
    },
    { name: 'the first time in a process', unit: 'ms', values: [first] },
  ]
}
