import { readFileSync } from 'node:fs'

interface RecordedAnswer {
  moment: string
  port: number
  path: string
  as: string
  status: number
  type: string
  body: string
}

/** What a real RKE2 answered on its ports. */
export const recorded = JSON.parse(readFileSync('test/fixtures/rke2/http.json', 'utf8')) as RecordedAnswer[]
