import * as z from 'zod'
import { defineScript } from './define-script.ts'
import launchSettingsBody from './scripts/rke2/launch-settings.sh'

/** What an EC2 instance was launched with. Empty if its user data does not say. */
export const launchSettings = () =>
  defineScript({
    name: 'launch-settings',
    body: launchSettingsBody,
    answer: z.object({ artifactsUrl: z.string() }),
  })
