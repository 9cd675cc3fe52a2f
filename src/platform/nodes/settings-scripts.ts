import * as z from 'zod'
import { defineScript, pythonProgram } from './define-script.ts'
import checkDropIns from './scripts/rke2/check-drop-ins.sh'
import chartSettingsBody from './scripts/upgrade/chart-settings.py'
import checkSettingsBody from './scripts/upgrade/check-settings.sh'

/** The settings that RKE2 has passed to its charts. Runs on a server. */
export const chartSettings = () =>
  defineScript({
    name: 'chart-settings',
    body: pythonProgram(chartSettingsBody),
    answer: z.object({
      /** The default ingress controller; empty without one. */
      ingress: z.string(),
      'cluster-domain': z.string().optional(),
      'cluster-dns': z.string().optional(),
    }),
  })

/** Names the files on a node that would override keys of `config`, a part of config.yaml. */
export const checkSettings = (config: string) =>
  defineScript({
    name: 'check-settings',
    body: `${checkDropIns}\n${checkSettingsBody}`,
    settings: { CONFIG: config },
    answer: z.object({ faults: z.array(z.string()) }),
  })
