import * as z from 'zod'
import { defineScript, end, pythonProgram } from '../../../../platform/nodes/define-script.ts'
import body from '../scripts/find-served-ports.py'

/** `service` is its namespace and name. */
const servedPort = z.object({ port: z.number(), service: z.string() })
export type ServedPort = z.output<typeof servedPort>

/** Runs on a server. */
export const servedPortsScript = (ports: readonly number[]) =>
  defineScript({
    name: 'check-served-ports',
    body: pythonProgram(body),
    settings: { PORTS: ports.join(' ') },
    answer: z.object({ served: z.array(servedPort), end }),
  })
